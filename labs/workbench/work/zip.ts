/**
 * Writes a learner's work in the workbench as the zip file that the commands `lab`, `grade` and `cohort` read, and
 * lists the files in any zip file.
 */
import { strToU8, unzipSync, zipSync, type UnzipFileInfo } from 'fflate';
import { SEED_FILE, seedText } from '../../harness/context/seed-rules.ts';
import type { LabEntry } from '../data.ts';
import type { Upload } from './import.ts';
import type { Learner } from './learner.ts';

const ZIP_MB_MAX = 100;

/** Returns a zip file with a folder for each of these labs, as a course folder has. */
export const zipOf = (learner: Learner, labs: readonly LabEntry[]): Uint8Array<ArrayBuffer> => {
  const entries = labs.flatMap((lab) => {
    const files = { ...learner.workOf(lab).files, [SEED_FILE]: seedText(learner.seedOf(lab)) };
    return Object.entries(files).map(
      ([name, text]) => [`${lab.name}/${name}`, strToU8(text)] as const,
    );
  });
  return new Uint8Array(zipSync(Object.fromEntries(entries)));
};

/** Returns the files in a zip file, or else the file itself. A file is inflated only when it is read. */
export const unpacked = async (upload: Upload): Promise<readonly Upload[]> => {
  if (!/\.zip$/i.test(upload.path)) return [upload];
  if (upload.bytes > ZIP_MB_MAX * 2 ** 20) {
    throw new Error(
      `${upload.path} has more than ${ZIP_MB_MAX} MB. Unpack it, and import the folder.`,
    );
  }
  const zip = await upload.read();
  const unzip = (filter: (file: UnzipFileInfo) => boolean): Uint8Array[] => {
    try {
      return Object.values(unzipSync(zip, { filter }));
    } catch (error) {
      throw new Error(`${upload.path} is damaged, or has a password.`, { cause: error });
    }
  };
  const files: Upload[] = [];
  unzip(({ name, originalSize }) => {
    const read = async (): Promise<Uint8Array> => unzip((each) => each.name === name)[0]!;
    const path = `${upload.path}/${name.replaceAll('\\', '/').replace(/^\.?\//, '')}`;
    if (!path.endsWith('/')) files.push({ path, bytes: originalSize, read });
    return false;
  });
  return files;
};
