/** Runs a file of the project in this process, as a script that is built when something changed. */
import { pathToFileURL } from 'node:url';
import { wordsToRun } from './built.mjs';
import { INSTALL } from './typed-in-clone.mjs';
import { systemAdvice } from './system-errors.mjs';
import { areOtherVersions, namedFromRoot } from './needs.mjs';
import { endWithNpm } from './end-with-npm.mjs';
import { mapStacks } from './stacks.mjs';
import { enterWorkingFolder } from './working-folder.mjs';

const [named = '', ...typed] = process.argv.slice(2);
const file = namedFromRoot(named);
endWithNpm(file);

/** @param {unknown} error of a program that could not be built */
const report = (error) => {
  const advice = systemAdvice(error);
  if (advice !== undefined) return [advice];
  // An error that esbuild finds in the sources has the field `errors`. If the packages are the cause, esbuild does not
  // run at all, or finds a wrong version of one.
  const isOfFiles = error instanceof Error && 'errors' in error;
  if (isOfFiles && !areOtherVersions()) return undefined;
  return ['The installed packages do not fit this computer or this kit.', `Type: ${INSTALL}`];
};

const words = await wordsToRun(file).catch((error) => {
  const lines = report(error);
  console.error(lines?.join('\n') ?? `a defect of the kit: ${file} could not be built: ${error}`);
  process.exit(lines ? 4 : 5);
});
const script = words.at(-1) ?? '';
if (words[0] === '--import') {
  console.error('slower: .state/built cannot be written, so each start translates every file');
  await import(words[1] ?? '');
} else {
  mapStacks();
}
enterWorkingFolder();
process.argv.splice(1, Infinity, script, ...typed);
/** Node.js exits with this code if a top-level `await` never settles. */
const UNSETTLED = 13;
process.exitCode = UNSETTLED;
await import(pathToFileURL(script).href);
if (process.exitCode === UNSETTLED) process.exitCode = undefined;
