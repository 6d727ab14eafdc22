/** Recognises errors whose cause is the computer and not the kit, such as a full disk, and turns them into advice. */
import { INSTALL, PROJECT, REINSTALL } from './typed-in-clone.mjs';

/**
 * Matches an error about a missing package (`zod`, `@noble/hashes/sha2.js`), but not about a missing file of the kit.
 * esbuild writes `The package "..."`.
 */
const PACKAGE =
  /(?:Cannot find (?:package|module)|Could not resolve|The package) ['"]((?:@[\w.-]+\/)?\w[\w.-]*)/;

/** Matches the errors of operating systems, LevelDB and esbuild for a full disk or quota. */
export const DISK_FULL =
  /ENOSPC|EDQUOT|No space left|quota exceeded|not enough space on the disk|: (?:The disk is|Disk) full\./i;

/**
 * Whether this error text means that Windows has locked a file for another program.
 *
 * @param {string} text
 * @returns {boolean}
 */
export const isFileInUse = (text) =>
  process.platform === 'win32' &&
  /\bEBUSY\b|\bEPERM: [^,]*, rename |IO error: RenameFile |used by another process/.test(text);

/** @type {readonly { codes: RegExp, wordsFor: (place: string) => string }[]} */
const ADVICE = [
  {
    codes: DISK_FULL,
    wordsFor: (place) => `no room on the disk${place && ` of ${place}`}: make room, then try again`,
  },
  {
    codes: /\bspawn\b.*\b(?:EACCES|EPERM)\b/,
    wordsFor: () => `no program can be started from this folder: copy ${PROJECT} to another disk`,
  },
  {
    // Node.js reports "EACCES: permission denied, open" for a file, but "listen EACCES: permission denied" for a port.
    // On a read-only disk, `mkdir` fails with ENOENT.
    codes: /\b(?:EROFS|EACCES|EPERM): [^,]*, \w|\bENOENT\b.*, mkdir\b/,
    wordsFor: (place) =>
      `${place || 'a file'} cannot be written: copy ${PROJECT} to a folder that is yours, and work there`,
  },
  {
    // The packages came with the project from another computer, which esbuild notices.
    codes: /installed esbuild for another platform|does not match binary version/,
    wordsFor: () => `the installed packages do not fit this computer or this kit: ${REINSTALL}`,
  },
  {
    codes: /\b(?:EMFILE|ENFILE)\b/,
    wordsFor: () =>
      'too many files are open: close other programs, or type "ulimit -n 4096" in bash or zsh',
  },
  {
    codes: /\b(?:ENOMEM|EAGAIN)\b/,
    wordsFor: () => 'there is not enough memory: close other programs, then try again',
  },
];

/**
 * What the computer lacks, and what to do; undefined for any other error.
 *
 * @param {unknown} error
 */
export const systemAdvice = (error) => {
  if (!(error instanceof Error)) return undefined;
  const name = PACKAGE.exec(error.message)?.[1];
  if (name !== undefined) return `the package ${name} is not installed: type "${INSTALL}"`;
  const {
    code = '',
    path = '',
    dest = path,
  } = /** @type {NodeJS.ErrnoException & { dest?: string }} */ (error);
  const text = `${code} ${error.message}`;
  const advice = isFileInUse(text)
    ? `another program has ${dest || 'a file'} open: close it there, then try again`
    : ADVICE.find(({ codes }) => codes.test(text))?.wordsFor(dest);
  const cause = /\bE[A-Z]+\b/.exec(text)?.[0];
  // The code ENOENT ("no such file") would only confuse, because the advice is about a folder that cannot be made.
  return advice && (!cause || cause === 'ENOENT' ? advice : `${advice} (${cause})`);
};

/**
 * What to do on a system and a processor for which QUIC or the store has no native binary.
 *
 * @param {string} os as `process.platform` names it
 */
export const otherPlatformAdvice = (os) =>
  os === 'win32'
    ? `Install the x64 build of Node.js, which Windows on Arm runs too. Then ${REINSTALL}.`
    : 'There are binaries for Linux and macOS on x64 and arm64, and for Windows on x64.';
