/**
 * Runs a source file of a clone in this process, after it has checked the packages. The first argument of start.mjs
 * says what to do:
 *
 *   reference/main.ts demo   runs this file; if npm started it in a fresh clone, the packages are installed first
 *   install [demo]           installs missing packages; for `demo`, those of a node are enough
 *   vitest [system]          checks that the kit's tests can run here
 *   (none)                   only checks the packages
 */
import { existsSync, lstatSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { cacheCompiledCode, ROOT } from './built.mjs';
import { endWithNpm, enterWorkingFolder } from './npm-script.mjs';
import { areOtherVersions, packagesProblem, vitestProblem } from './packages.mjs';
import { systemAdvice } from './system-errors.mjs';
import { INSTALL, isByNpm } from './typed-in-clone.mjs';

const [named = '', ...words] = process.argv.slice(2);
/** A service starts the kit from another folder, and names the file by its absolute path. */
const file =
  path.isAbsolute(named) && existsSync(named)
    ? path.relative(ROOT, realpathSync(named)).replaceAll('\\', '/')
    : named;
const isNode = file === 'reference/main.ts' || (file === 'install' && words[0] === 'demo');

/**
 * Prints why the command cannot run, and exits.
 *
 * @type {(lines: readonly string[]) => never}
 */
const refuse = (lines) => {
  console.error(lines.join('\n'));
  process.exit(4);
};

/**
 * A command installs by itself only in a clone without `node_modules`, and only if npm started it: `npm ci` would empty
 * that folder, and a service must not download anything. pnpm, Yarn and Bun set the same variables as npm.
 */
const mayInstall = () =>
  file === 'install' ||
  (file.endsWith('.ts') &&
    isByNpm(file) &&
    !/^(?:pnpm|yarn|bun)\//.test(process.env['npm_config_user_agent'] ?? '') &&
    !lstatSync(path.join(ROOT, 'node_modules'), { throwIfNoEntry: false }));

const providePackages = async () => {
  const problem = packagesProblem(isNode, INSTALL);
  if (problem.length === 0) return;
  const { install, isLocked, UNDER_WAY } = await import('./install.mjs');
  const lines = mayInstall() ? await install(isNode) : isLocked() ? UNDER_WAY : problem;
  if (lines.length > 0) refuse(lines);
};

/** vitest must load, and must be able to write files in `node_modules`. */
const checkTests = async () => {
  if (words[0] === 'system' && process.platform !== 'linux') {
    refuse(['The system tests need Linux.', 'For the quick tests, type: npm test']);
  }
  const { tryWriting } = await import('../host/try-writing.ts');
  try {
    tryWriting(path.join(ROOT, 'node_modules', '.vite-temp'));
  } catch (error) {
    refuse([systemAdvice(error) ?? `the kit cannot be written: ${String(error)}`]);
  }
  const problem = await vitestProblem();
  if (problem.length > 0) refuse(problem);
};

/** @param {unknown} error */
const isUnloadable = (error) =>
  error instanceof SyntaxError || Reflect.get(Object(error), 'code') === 'ERR_MODULE_NOT_FOUND';

const runFile = async () => {
  const source = path.join(ROOT, file);
  enterWorkingFolder();
  process.argv.splice(1, 2, source);
  try {
    await import(pathToFileURL(source).href);
  } catch (error) {
    const advice = systemAdvice(error);
    if (advice !== undefined) refuse([advice]);
    // Node.js shows the place of a syntax error only if it is not caught. Its exit code 1 would mean a failed verdict.
    if (isUnloadable(error)) process.once('exit', () => (process.exitCode = 5));
    throw error;
  }
};

// This comes before the installation, because otherwise a node could start after npm was ended, and never stop.
if (file.endsWith('.ts')) endWithNpm(file);
await providePackages();
if (file !== 'install' && areOtherVersions()) {
  console.error(`The packages are older than the kit.\nType: ${INSTALL}`);
}
cacheCompiledCode(path.join(ROOT, '.state', 'compiled'));
if (file === 'vitest') await checkTests();
else if (file !== '' && file !== 'install') await runFile();
