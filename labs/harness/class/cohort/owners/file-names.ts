/**
 * Reads the sender of a submission from the name of its downloaded file or folder. Each learning platform has its own
 * pattern.
 */
import { allLabs } from '#labs/catalog.ts';
import { nameInDownload } from '#labs/harness/context/download-name.ts';
import { SEED_FILE } from '#labs/harness/context/seed.ts';

/** The person who sent a submission, as far as the download identifies them. */
export interface Sender {
  /** The platform whose pattern the file name follows. It is missing if the name follows no platform's pattern. */
  readonly platform?: 'Moodle' | 'Canvas' | 'Blackboard' | 'ILIAS' | 'Gradescope';
  /** A key that is equal for all files of one person. On a platform, two accounts are two people. */
  readonly account: string;
  /** The name that is used for the person if there is no class list. */
  readonly label: string;
  /** The number that the platform gives to the person or group. */
  readonly number?: string;
  /**
   * The possible logins, the most likely first. There can be several, because a login can contain the separator that
   * precedes it.
   */
  readonly logins: readonly string[];
  /** The person's name on the platform. It is missing under anonymous marking. */
  readonly name?: string;
  /**
   * Whether the label comes from a download of the workbench (the labs in a browser), which may have replaced
   * characters of the name that was typed.
   */
  readonly isOfWorkbench?: boolean;
}

export interface FileName {
  readonly sender: Sender;
  /** The name that the student gave to the file; '' if the platform made the file or folder. */
  readonly uploaded: string;
  readonly isLate?: boolean;
  /** A key that sorts the attempts of one student by time. */
  readonly attempt?: string;
}

type Reader = (name: string, isFolder: boolean) => FileName | undefined;

/** Moodle's word in place of a name, under anonymous marking and in its grading worksheet. */
export const PARTICIPANT = /^(?:part[ie]cipante?|teilnehmer(?:.?in)?|deelnemer|участник) ?(\d*)$/i;

/** Returns every suffix of the parts, joined by `sign`: `a_b_c`, `b_c` and `c`. */
const tailsOf = (parts: readonly string[], sign: string): readonly string[] =>
  parts.map((_, at) => parts.slice(at).join(sign));

/**
 * Reads a name such as `Anna Kovács_123_assignsubmission_file`. The name and the number are those of a student or of a
 * group. The default group has no number. In a download without folders, `_mine.zip` follows.
 */
const moodle: Reader = (file) => {
  const [, name, number, uploaded = ''] =
    /^(.+?)(?:_(\d+))?_assignsubmission_[^_]*_?(.*)$/.exec(file) ?? [];
  if (name === undefined) return undefined;
  const account = number ? `${name} ${number}` : name;
  const called = PARTICIPANT.test(name) ? { label: account } : { label: name, name };
  return {
    sender: { platform: 'Moodle', account, ...(number && { number }), logins: [], ...called },
    uploaded,
  };
};

/**
 * Replaces a UUID in a file name by a number. Canvas numbers a file that is uploaded again, and after a few times gives
 * it a UUID.
 */
const numbered = (uploaded: string): string =>
  uploaded.replace(/-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?=\.)/, '-1');

/**
 * Reads a name such as `kovacsanna_LATE_4711_90001_mine.zip`, with the numbers of the student and of the file. A text
 * entry has only the first number.
 */
const canvas: Reader = (file) => {
  const [, name, late, number = '', uploaded = ''] =
    /^(?!lab_)([^.\s]+?)([_-]late)?_([1-9]\d*)_(?:[1-9]\d*_(.+)|(?:text|link)\.html)$/i.exec(
      file,
    ) ?? [];
  if (name === undefined) return undefined;
  const account = `${name} ${number}`;
  return {
    sender: { platform: 'Canvas', account, label: name, number, logins: [], name },
    uploaded: numbered(uploaded),
    isLate: late !== undefined,
  };
};

/** Reads a name such as `LATE_anon_aB3xZ_90001_mine.zip`. */
const anonymousCanvas: Reader = (file) => {
  const [, late, account, uploaded = ''] =
    /^(late_)?(anon_[a-z\d]{5})_(?:\d+_(.+)|(?:text|link)\.html)$/i.exec(file) ?? [];
  if (account === undefined) return undefined;
  return {
    sender: { platform: 'Canvas', account, label: account, logins: [] },
    uploaded: numbered(uploaded),
    isLate: late !== undefined,
  };
};

/**
 * Reads a name such as `Lab 3_akovacs_attempt_2027-03-01-11-56-44_mine.zip`, or that of its receipt, which ends in
 * `.txt`. Blackboard translates the word `attempt`.
 */
const blackboard: Reader = (file) => {
  const [, account, attempt = '', uploaded = ''] =
    /^[^_]+_(.+?)_\p{L}+_(\d{4}(?:-\d\d){5})(?:_(.+)|\.txt)?$/u.exec(file) ?? [];
  if (account === undefined) return undefined;
  const logins = tailsOf(account.split('_'), '_');
  return { sender: { platform: 'Blackboard', account, label: account, logins }, uploaded, attempt };
};

/** Reads a folder name such as `Kovacs_Anna_akovacs_4711`. A letter that ILIAS cannot write in ASCII becomes `__`. */
const ilias: Reader = (account, isFolder) => {
  const parts = account.split('_');
  const number = parts.pop()!;
  if (!isFolder || parts.length < 3 || !/^\d+$/.test(number)) return undefined;
  const logins = tailsOf(parts.slice(2), '_');
  const name = parts.slice(0, -1).join(' ');
  const label = parts.join('_');
  return { sender: { platform: 'ILIAS', account, label, number, logins, name }, uploaded: '' };
};

/** The prefix that ILIAS adds to the name of a late file in that folder. */
export const LATE_IN_ILIAS = /^(?:Late Submission|Versp(?:ae|ä)tete Abgabe) - /i;

/** The suffix that a browser or Google Drive adds to a name that is taken: `Ben Müller (1).zip`. */
const COPY = / ?\(\d+\)$/;

/** Reads the name of a loose file from Google Drive: `Anna Kovács - seed.txt` or `seed - Anna Kovács.txt`. */
const drive: Reader = (file, isFolder) => {
  const [, left, right = '', ending] = /^(.+) - (.+)(\.ts|\.txt)$/.exec(file) ?? [];
  if (isFolder || left === undefined) return undefined;
  const isKnown = [SEED_FILE, ...allLabs().flatMap(({ files }) => files)].includes(right + ending);
  const [stem, person] = !isKnown && /^[a-z][\w-]*$/.test(left) ? [left, right] : [right, left];
  const label = person.replace(COPY, '');
  const account = label + (COPY.exec(right)?.[0] ?? '');
  return { sender: { account, label, logins: [] }, uploaded: stem + ending };
};

/** The name of a file or folder without its extension, and without the number of a copy. */
export const stemOf = (file: string, isFolder: boolean): string =>
  (isFolder ? file : file.replace(/(?:\.tar)?\.\w{2,5}$/i, '')).replace(COPY, '').trim() || file;

/** Reads any other name. It may be that of a repository from GitHub, which is called `ASSIGNMENT-LOGIN`. */
const plain = (file: string, isFolder: boolean): FileName => {
  const label = stemOf(file, isFolder);
  // GitHub adds a number to a name that is taken, and the branch to that of a zip file.
  const repositories = label.includes(' ')
    ? []
    : [label, label.replace(/-(?:\d|main|master)$/, '')];
  const logins = [...new Set(repositories)].flatMap((name) =>
    tailsOf(name.split('-').slice(1), '-'),
  );
  return { sender: { account: file, label, logins }, uploaded: file };
};

/**
 * Reads a name such as `murmuration-work-Anna Kovács.zip`. Google Drive adds ` - ` and the name of the account, which
 * then counts instead.
 */
const workbench: Reader = (file, isFolder) => {
  const name = nameInDownload(stemOf(file, isFolder))?.split(' - ').at(-1);
  if (name === undefined) return undefined;
  const { label, logins } = plain(name, true).sender;
  return {
    sender: { account: file, label, logins: [label, ...logins], isOfWorkbench: true },
    uploaded: file,
  };
};

/** Reads the name by the first pattern that fits. */
export const readFileName = (file: string, isFolder: boolean): FileName => {
  const name = file.normalize('NFC');
  const readers = [moodle, blackboard, workbench, anonymousCanvas, canvas, ilias, drive];
  return readers.map((read) => read(name, isFolder)).find(Boolean) ?? plain(name, isFolder);
};
