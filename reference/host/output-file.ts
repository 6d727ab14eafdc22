/**
 * Writes the output files of commands, such as reports. It replaces only an earlier output of the same kind.
 *
 * Any other file may be the only copy of a key or of somebody's work. The kind is recognised by the first bytes of the
 * file, because its name proves nothing. The calls are synchronous, because grading writes reports between two checks.
 */
import { randomBytes } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Fault, type FaultCode } from '#contracts/faults.ts';
import { removeFile, renameSync } from '#start/busy-files.mjs';
import { fileAdvice } from './disk-advice.ts';
import { whyUnwritable } from './file-reason.ts';
import { decodeText } from './text-encoding.ts';

export interface OutputKind {
  /** Completes the sentence "FILE exists and is not ...". */
  readonly name: string;
  /** Whether a file with these first bytes is such an output, of this version or of a released one. */
  readonly matches: (begin: Buffer) => boolean;
  /** The status if the system cannot write the file. The default is `store_failed`. */
  readonly failure?: FaultCode;
}

/** A kind of text. The pattern sees no byte-order mark and no carriage returns, which git or an editor may add. */
export const textKind = (name: string, pattern: RegExp): OutputKind => ({
  name,
  matches: (begin) => pattern.test(decodeText(begin).replaceAll('\r', '')),
});

/** The most bytes of a file that `matches` receives. */
const BEGIN_BYTES = 16_384;
/** Permission bits of a new file, before the umask. */
const NEW_FILE_MODE = 0o666;
/** Permission bits of a temporary file, until it has those of the file that it replaces. */
const PRIVATE_MODE = 0o600;

const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? '';

/** What to throw if the system cannot write an output. A Fault stays as it is. */
export const notWritten = (file: string, kind: OutputKind, cause: unknown): Fault => {
  if (cause instanceof Fault) return cause;
  const message = `${file} cannot be written: ${whyUnwritable(cause)}. ${fileAdvice(cause)}`;
  return new Fault(kind.failure ?? 'store_failed', message, { cause });
};

const statOf = (file: string): fs.Stats | undefined => fs.statSync(file, { throwIfNoEntry: false });

/** The shell may have redirected these to a file. Opening that file again would erase what was printed before. */
const standardStream = (file: string): NodeJS.WriteStream | undefined => {
  if (file === '/dev/stdout') return process.stdout;
  return file === '/dev/stderr' ? process.stderr : undefined;
};

/** The path behind all symbolic links, also if no file is there yet. */
const followLinks = (file: string): string => {
  if (!fs.lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink()) return file;
  return followLinks(resolve(fs.realpathSync.native(dirname(file)), fs.readlinkSync(file)));
};

const readBegin = (file: string): Buffer => {
  const descriptor = fs.openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(BEGIN_BYTES);
    return bytes.subarray(0, fs.readSync(descriptor, bytes));
  } finally {
    fs.closeSync(descriptor);
  }
};

/**
 * Checks that an output may be written to `file`, and writes nothing. Call it before work that takes long.
 *
 * @returns the path of the regular file behind all links; undefined for a device, a pipe or a standard stream.
 * @throws Fault `usage` for a file with other content, or the `failure` of the kind.
 */
export const checkOutput = (file: string, kind: OutputKind): string | undefined => {
  if (standardStream(file)) return undefined;
  try {
    const found = statOf(file);
    if (found?.isDirectory()) throw Object.assign(new Error(file), { code: 'EISDIR' });
    // Reading a pipe would take the bytes that its reader waits for.
    if (found && !found.isFile()) return undefined;
    if (found && found.size > 0 && !kind.matches(readBegin(file))) {
      throw new Fault(
        'usage',
        `${file} exists and is not ${kind.name}: choose another name, or move that file away`,
      );
    }
    const path = followLinks(file);
    if (!found && !fs.statSync(dirname(path)).isDirectory()) {
      throw Object.assign(new Error(file), { code: 'ENOTDIR' });
    }
    fs.accessSync(found ? path : dirname(path), fs.constants.W_OK);
    return path;
  } catch (error) {
    throw notWritten(file, kind, error);
  }
};

/** A file may be writable but not replaceable: its folder is another user's, or it is mounted into a container. */
const NOT_REPLACEABLE: readonly string[] = ['EACCES', 'EPERM', 'EROFS', 'EBUSY'];

const succeeds = (call: () => void): boolean => {
  try {
    call();
    return true;
  } catch {
    return false;
  }
};

/**
 * Gives an open file the owner, group and mode of an earlier one, as far as the system allows. Returns whether group and
 * mode are the same now: with another group, the same mode would let other people read.
 */
const inherit = (descriptor: number, { uid, gid, mode }: fs.Stats): boolean => {
  // Only root may give a file to another user.
  if (!succeeds(() => fs.fchownSync(descriptor, uid, gid))) {
    succeeds(() => fs.fchownSync(descriptor, -1, gid));
  }
  succeeds(() => fs.fchmodSync(descriptor, mode));
  const now = fs.fstatSync(descriptor);
  return now.gid === gid && now.mode === mode;
};

/** Writes a new file. Returns whether it can take the place of the `earlier` one. */
const writeNew = (path: string, content: string | Uint8Array, earlier?: fs.Stats): boolean => {
  const descriptor = fs.openSync(path, 'wx', earlier ? PRIVATE_MODE : NEW_FILE_MODE);
  try {
    fs.writeFileSync(descriptor, content);
    const fits = earlier === undefined || inherit(descriptor, earlier);
    fs.fsyncSync(descriptor);
    return fits;
  } finally {
    fs.closeSync(descriptor);
  }
};

/** Writes a temporary file and renames it, so that a full disk or a crash leaves the earlier output whole. */
const replace = (path: string, content: string | Uint8Array): void => {
  const temporary = `${path}.${randomBytes(6).toString('hex')}.tmp`;
  try {
    if (writeNew(temporary, content, statOf(path))) return renameSync(temporary, path);
  } catch (error) {
    if (!NOT_REPLACEABLE.includes(codeOf(error))) throw error;
  } finally {
    if (fs.existsSync(temporary)) removeFile(temporary);
  }
  fs.writeFileSync(path, content);
};

/** Whether the file at a path from `checkOutput` is there and is not empty. A command reports it if it replaces such a file. */
export const hasContent = (path: string): boolean => (statOf(path)?.size ?? 0) > 0;

/**
 * Writes an output, if `checkOutput` allows it. A link stays a link, and a file keeps its mode and group. Throws as
 * `checkOutput` does.
 *
 * @returns whether it has replaced a file that was not empty.
 */
export const writeOutput = (
  file: string,
  kind: OutputKind,
  content: string | Uint8Array,
): boolean => {
  const path = checkOutput(file, kind);
  const stream = standardStream(file);
  try {
    const isReplacing = path !== undefined && hasContent(path);
    if (stream) stream.write(content);
    else if (path === undefined) fs.writeFileSync(file, content);
    else replace(path, content);
    return isReplacing;
  } catch (error) {
    throw notWritten(file, kind, error);
  }
};
