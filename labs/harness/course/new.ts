/** `murmuration-kit new my-course`: makes a course folder, and never changes a file that exists. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Fault, messageOf } from '#contracts/faults.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { typedPath } from '#reference/terminal/path.ts';
import { printLine } from '#reference/terminal/print.ts';
import { quoted } from '#reference/terminal/text.ts';
import { discardFolder } from '#start/busy-files.mjs';
import { DISK_FULL } from '#start/system-errors.mjs';
import { print } from '../naming.ts';
import { KIT } from '../context/manifest.ts';
import { addressOf, type Address } from './address.ts';
import { filesOf } from './folder.ts';

/** A folder with only these entries counts as empty: a git repository, and a file that macOS writes by itself. */
const UNSEEN = ['.git', '.DS_Store'];

const OTHER = `choose another name: npx ${KIT} new NAME`;

/** Throws Fault `usage` if the path is a file, or a folder that is not empty. */
const refuseUsed = (folder: string, typed: string): void => {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) throw new Fault('usage', `${typed} is a file; ${OTHER}`);
  const [first] = readdirSync(folder).filter((name) => !UNSEEN.includes(name));
  if (first !== undefined) {
    throw new Fault('usage', `${typed} is not empty, because it has ${first}; ${OTHER}`);
  }
};

/** The error as a Fault, if another name for the folder can solve it. */
const refusal = (error: unknown, typed: string): unknown => {
  const message = messageOf(error);
  if (DISK_FULL.test(message)) return error;
  const isClosed = /EACCES|EPERM|EROFS/.test(message);
  const reason = isClosed ? 'you may not write there' : message;
  return new Fault('usage', `${typed} cannot be made: ${reason}; ${OTHER}`);
};

/** Writes all files or none. */
const write = (folder: string, typed: string): Address => {
  const address = addressOf();
  const written: string[] = [];
  try {
    const made = mkdirSync(folder, { recursive: true });
    if (made !== undefined) written.push(made);
    for (const [name, text] of Object.entries(filesOf(address.text))) {
      const file = path.join(folder, name);
      const parent = mkdirSync(path.dirname(file), { recursive: true });
      if (parent !== undefined) written.push(parent);
      writeFileSync(file, text, { flag: 'wx' });
      written.push(file);
    }
    if (address.file !== undefined) {
      const copy = path.join(folder, address.text.slice('file:'.length));
      written.push(copy);
      copyFileSync(address.file, copy);
    }
  } catch (error) {
    for (const each of written) discardFolder(each);
    throw refusal(error, typed);
  }
  return address;
};

/** In cmd.exe, `cd` stays on the current drive. PowerShell and bash know `pushd` too. */
const enterCommand = (folder: string): string =>
  path.isAbsolute(path.relative('.', folder)) ? 'pushd' : 'cd';

/** The commands to type next, one for each line. `npm run lab` works once the learner is in the new folder. */
const commandsFor = (folder: string, typed: string): string[] => [
  ...(path.relative(folder, '.') === '' ? [] : [`${enterCommand(folder)} ${quoted(typed)}`]),
  'npm install',
  'npm run lab',
];

/** Makes the folder that was typed; gives the exit code. */
export const newCourse = (words: readonly string[]): number => {
  const [typed = '', ...more] = words;
  if (typed.trim() === '') {
    throw new Fault('usage', `new: type a name for your course folder: npx ${KIT} new my-course`);
  }
  if (more.length > 0) {
    throw new Fault(
      'usage',
      `new: expected one name. A name with spaces stands in quotes: npx ${KIT} new ${quoted(words.join(' '))}`,
    );
  }
  if (typed.startsWith('-')) {
    throw new Fault('usage', `new: a name cannot begin with a dash: npx ${KIT} new my-course`);
  }
  const name = path.normalize(typedPath(typed));
  const folder = path.resolve(name);
  refuseUsed(folder, typed);
  const { text, isGuess } = write(folder, typed);
  printLine(`${path.basename(folder)} is your course folder.`);
  if (isGuess) {
    printLine(
      `npm will look for ${KIT} ${text} in its registry. If you have the kit as a file, type "npm install FILE" in place of "npm install".`,
    );
  }
  print('Next, type:');
  print(...commandsFor(folder, name).map((command) => `    ${command}`));
  return EXIT.ok;
};
