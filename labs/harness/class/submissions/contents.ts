/** The types of the files in a student's submission, and the limits on reading them. */
import { messageOf } from '#contracts/faults.ts';
import { printable } from '#reference/terminal/text.ts';

export interface File {
  /** The path from the root of the submission, with `/` between folders. An archive counts as a folder. */
  readonly path: string;
  /** Its path on this computer, unless it is in an archive. */
  readonly place?: string;
  /** Its hash in git, if it comes from a commit. */
  readonly blob?: string;
  /** The outermost archive around it. */
  readonly archive?: Entry;
  /** Why it is not opened, if that is known before reading: a link, a locked folder, a damaged archive. */
  readonly refusal?: string;
  /** @throws Error with the reason, also if it is longer than FILE_BYTES_MAX. */
  read(): Promise<Buffer>;
}

/** A file as its folder or archive lists it. It may be an archive itself. */
export interface Entry extends Omit<File, 'read'> {
  /** Its length, if it is in an archive or a commit. */
  readonly bytes?: number;
  /** Whether the entry is a folder. Only an archive lists its folders. */
  readonly isFolder?: boolean;
  /** Reads the file. If it is longer than `bytesMax`, only `bytesMax + 1` bytes are returned. */
  read(bytesMax: number): Promise<Buffer>;
}

/** A file is graded up to this size. The longest solution has 20 000 bytes. */
export const FILE_BYTES_MAX = 1_048_576;

/** A limit on a resource, such as files or bytes, for a whole submission. */
export interface Quota {
  left(): number;
  /** @throws Error if less than this is left. */
  use(amount: number): void;
}

export const quota = (max: number, unit: string, subject = 'the submission'): Quota => {
  let used = 0;
  return {
    left: () => Math.max(0, max - used),
    use(amount) {
      used += amount;
      if (used > max) throw new Error(`${subject} has more than ${max} ${unit}`);
    },
  };
};

/** Matches packages, histories, the kit's own state, and files that macOS adds. */
const IGNORED =
  /(?:^|[/\\])(?:node_modules|\.yarn|\.git|\.history|\.state|__MACOSX|\.DS_Store|\._[^/\\]*)(?:[/\\]|$)/;

/** Whether a file or folder holds nothing that is graded. */
export const isIgnored = (path: string): boolean => IGNORED.test(path);

export const refused = (path: string, refusal: string): Entry & File => ({
  path,
  refusal,
  read: () => Promise.reject(new Error(refusal)),
});

export const LINK_REFUSAL = 'it is a link';

/** The path that a name in an archive means, whichever system wrote it. */
export const pathOf = (name: string): string =>
  name
    .split(/[/\\]/)
    .filter((part) => part !== '' && part !== '.')
    .join('/');

/** A file of an archive, or a folder if the name ends with a slash. */
export const archived = (name: string, isLink: boolean, read: Entry['read']): Entry => {
  const path = pathOf(name);
  if (/[/\\]$/.test(name)) return { path, read, isFolder: true };
  if (path.split('/').includes('..')) return refused(path, 'its name leads out of the archive');
  return isLink ? refused(path, LINK_REFUSAL) : { path, read };
};

export const NAME_DAMAGED =
  'unpacking has damaged its name, so give the command the zip file itself in place of the folder';

/** File systems allow 255 characters in the name of one file or folder. */
const TOO_LONG = /[^/\\]{256}/;

/** Why something failed. The system's own message would name a path of this computer. */
export const reasonOf = (error: unknown): string => {
  const { code, path } = error as NodeJS.ErrnoException;
  if (code === undefined) return messageOf(error);
  // Node.js lists a name that is not UTF-8 with replacement characters, and then cannot find it.
  if (code === 'ENOENT' && path?.includes('\uFFFD')) return NAME_DAMAGED;
  // Windows reports such a name as missing or invalid.
  if (code === 'ENAMETOOLONG' || TOO_LONG.test(path ?? '')) return 'its name is too long';
  return code.startsWith('Z_') ? 'it is damaged' : `the system reports ${code}`;
};

const NAME_MAX = 100;

/** A path as a note shows it: on one line, and only the end of a long one. */
export const shown = (path: string): string => {
  const text = printable(path.replaceAll(/\s/g, ' '));
  return text.length > NAME_MAX ? `...${text.slice(-NAME_MAX)}` : text;
};

export const unreadable = ({ path }: File, reason: string): string =>
  `${shown(path)} cannot be read: ${reason}`;
