#!/usr/bin/env node
/**
 * The entry point of `murmuration-kit`, the command of the npm package. It starts the built program, or explains why
 * this computer cannot run it.
 */
import { existsSync, realpathSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { checkNode, kitVersion } from './version.mjs';

const SOURCE = 'labs/harness/course/command.ts';
const PROGRAM = 'dist/labs.harness.course.command.mjs';
const ROOT = resolve(fileURLToPath(new URL('../..', import.meta.url)));

/**
 * The advice is to pack a file, which works wherever the kit came from: no installer has to run git or a script for it.
 */
const NOT_BUILT = [
  'The programs of the kit are not built.',
  'To build them, type in a clone:',
  'npm ci',
  'npm pack --ignore-scripts=false',
  'This writes a FILE. Then type here:',
  'npm install FILE',
  'Or, to make a course folder:',
  'npx --package=FILE murmuration-kit new NAME',
];

/**
 * `npm link`, and `npm install` of a folder, lead to a clone. Only a clone has a lock file, because npm does not pack
 * it.
 */
const isClone = existsSync(join(ROOT, 'package-lock.json'));

/** In a clone, a learner's files are in another folder, and `npm run` starts the programs. */
const wayHere = relative(realpathSync(ROOT), realpathSync('.'));
const isInClone = isClone && !isAbsolute(wayHere) && !/^\.\.(?:[/\\]|$)/.test(wayHere);

const [command = 'lab', ...words] = process.argv.slice(process.argv[2] === '--' ? 3 : 2);

/** What keeps the command from running, and what to type; [] if nothing does. */
const problem = async () => {
  if (isInClone && ['demo', 'grade', 'lab', 'node', 'sim', 'swarm'].includes(command)) {
    const hasFlag = words[0] !== '--' && words.some((word) => word.startsWith('-'));
    const typed = [command, ...(hasFlag ? ['--'] : []), ...words].join(' ');
    return ['This folder is in a clone of the kit.', `Type: npm run ${typed}`];
  }
  const { INCLUDE } = await import('./typed-in-clone.mjs');
  const { areOtherVersions, isOlderThanSources, packagesProblem } = await import('./packages.mjs');
  const install = isClone ? `npm ci --prefix "${ROOT}"` : `npm install${INCLUDE}`;
  const lacking = packagesProblem(true, install);
  if (lacking.length > 0) return lacking;
  const isBuilt = existsSync(join(ROOT, PROGRAM));
  if (!isClone) return isBuilt ? [] : NOT_BUILT;
  if (areOtherVersions()) return ['The packages are older than the kit.', `Type: ${install}`];
  if (isBuilt && !isOlderThanSources(PROGRAM)) return [];
  return [
    'The programs of the kit are not built,',
    'or older than its sources.',
    `Type: npm run prepare --prefix "${ROOT}"`,
  ];
};

/**
 * Whether a clone can answer `--help` or `--version` from its sources, without a build. Such an argument may also be
 * the value of an option, and then the command would really run. Outside of the clone it must not, so there only the
 * first two arguments count, which come before any value.
 */
const isAnsweredBySources = () =>
  isClone &&
  existsSync(join(ROOT, SOURCE)) &&
  [command, ...(isInClone ? words : words.slice(0, 1))].some((word) =>
    ['-h', '--help', '--version'].includes(word),
  );

const start = async () => {
  const lines = await problem();
  if (lines.length > 0 && isAnsweredBySources()) {
    process.argv.splice(2, 0, SOURCE);
    await import('./start.mjs');
  } else if (lines.length > 0) {
    for (const line of lines) console.error(line);
    process.exitCode = 4;
  } else {
    const { cacheCompiledCode } = await import('./built.mjs');
    cacheCompiledCode();
    // Node.js exits with this code if a top-level `await` never settles.
    const UNSETTLED = 13;
    process.exitCode = UNSETTLED;
    await import(new URL(`../../${PROGRAM}`, import.meta.url).href);
    if (process.exitCode === UNSETTLED) process.exitCode = undefined;
  }
};

if (['-v', '--version'].includes(command)) console.log(kitVersion());
else if (checkNode()) void start();
