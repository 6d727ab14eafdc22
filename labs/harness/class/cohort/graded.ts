/** A class after grading: what the pages and tables of a teacher are made of. */
import { createHash } from 'node:crypto';
import type { Lab } from '#labs/catalog.ts';
import type { ClassFile } from '#labs/harness/context/class-file.ts';
import type { Grade } from '../document.ts';
import type { Taken } from '../submissions/submission.ts';

/** A row of the class list. */
export interface Student {
  readonly name: string;
  /** E-mail address, login or folder name: how platforms call this student. */
  readonly also: readonly string[];
  /** When the platform got the work, if the list says so: ISO 8601. */
  readonly handedIn?: string;
}

export interface GradedStudent extends Pick<Taken, 'folderOf' | 'reported'> {
  readonly student: Student;
  readonly grade: Grade;
  /** The `seed.txt` that was handed in for a lab: which questions the kit drew for this learner. */
  readonly seedOf?: (lab: Lab) => string | undefined;
}

export interface Cohort {
  /** The class file, if there is one. */
  readonly class?: ClassFile;
  readonly labs: readonly Lab[];
  /** In the order of the names. */
  readonly students: readonly GradedStudent[];
  /** Submissions that belong to nobody on the class list: names of files and folders. */
  readonly strays?: readonly string[];
  /** Tables with `;` between the columns, for spreadsheets in German, French and other languages. */
  readonly withSemicolon?: boolean;
}

/** Every system allows such a name for a folder, except the names of old devices of Windows. */
const ALLOWED = /^[\p{L}\p{N}](?:[\p{L}\p{M}\p{N} _.@+'-]{0,60}[\p{L}\p{M}\p{N}_])?$/u;
const DEVICE = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

/**
 * The folder of a student under `students/`: the name itself, if a folder can have it. Other names get other folders.
 */
export const folderNameOf = (name: string): string => {
  const composed = name.normalize('NFC').trim();
  if (ALLOWED.test(composed) && !DEVICE.test(composed)) return composed;
  const mark = createHash('sha256').update(composed).digest('hex').slice(0, 8);
  const letters = /^.{0,40}/u.exec(composed.replaceAll(/[^\p{L}\p{N}]+/gu, '-'))![0];
  return `_${letters}-${mark}`;
};
