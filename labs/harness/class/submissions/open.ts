/** Opens what was handed in: a folder or a zip file. Nothing is unpacked, and no link is followed. */
import { lstatSync } from 'node:fs';
import path from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import type { Contents } from './contents.ts';
import { folderContents } from './folder.ts';
import { zipContents } from './zip.ts';

/** The same files, below a folder. */
const below = (folder: string, { files, notes, close }: Contents): Contents => ({
  files: files.map(({ path, read }) => ({ path: `${folder}/${path}`, read })),
  notes: notes.map((note) => `${folder}: ${note}`),
  close,
});

const joined = (all: readonly Contents[]): Contents => ({
  files: all.flatMap(({ files }) => files),
  notes: all.flatMap(({ notes }) => notes),
  close: () => all.forEach((each) => each.close()),
});

const zipIn = async (place: string): Promise<Contents> => {
  try {
    return await zipContents(place);
  } catch (error) {
    const name = path.basename(place);
    const reason = /\.zip$/i.test(name)
      ? `cannot be read: ${messageOf(error)}`
      : 'is neither a folder nor a zip file';
    return { files: [], notes: [`${name} ${reason}`], close() {} };
  }
};

/** A zip file in the folder counts as a folder: learning platforms put what a student uploads into one. */
const folderIn = async (place: string): Promise<Contents> => {
  const found = folderContents(place);
  const zips = found.files.map((file) => file.path).filter((name) => /^[^/]+\.zip$/i.test(name));
  const inside = zips.map(async (name) => below(name, await zipIn(path.join(place, name))));
  return joined([found, ...(await Promise.all(inside))]);
};

/** Opens one submission. If that is not possible, the notes say why. */
const openContents = (place: string): Promise<Contents> =>
  lstatSync(place).isDirectory() ? folderIn(place) : zipIn(place);

/** Several submissions of one student are one, with a folder for each. */
export const openAll = async (places: readonly string[]): Promise<Contents> => {
  const all = await Promise.all(places.map(openContents));
  if (all.length === 1) return all[0]!;
  return joined(all.map((each, index) => below(path.basename(places[index]!), each)));
};
