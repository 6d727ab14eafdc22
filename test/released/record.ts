/**
 * Records `lists.json`, `exports.json` and `answers.json` in the folder of a release: those that the last words name.
 * It is run once for a release, on a clone of it in which `npm ci` was run:
 *
 *   npx tsx test/released/record.ts CLONE test/released/COMMIT lists exports answers
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript';
import { releasesWith, storedJson } from '#test/support/released.ts';
import { answerTo, scriptsOf } from './answers.ts';
import { lost } from './json-names.ts';
import type { Names } from './type-errors.ts';

const SEED = '01'.repeat(32);

/** Each form of each command once. The other subcommands of `node` are compared with the stored program itself. */
const TYPED = `
demo help
demo nonsense
sim help
sim seed 1 nodes 3 entries 4 json
sim seed 1 nodes 3 entries 4 canary mint envelope
sim history help
sim nonsense json
swarm help
swarm 100 seed 1 json
swarm 10 rule relayed-votes liars 4 anyway seed 1 json
swarm 100 groups 10 seed 1 envelope
swarm 100 world regions seed 1 json
swarm 4 algorithm pbft seed 1 json
swarm 4 compare seed 1 json
swarm 50 advise json
swarm 100 audit 7 seed 1 json
swarm nonsense json
lab help
lab json
lab 07 json
lab 01.1 of solution envelope
lab nonsense json
grade help
grade cohort help
grade handout help
grade gradescope help
grade exam help
grade 01 of solution result SCRATCH/grade.json json
grade nonsense json
node canon json < {"b":1,"a":2}
node hash < {"a":1}
node did < {"seed":"${SEED}"}
node sign < {"seed":"${SEED}","message":"00"}
node conflict < {}
`
  .trim()
  .split('\n');

const USAGE = 64;

const [clone = '', folder = ''] = process.argv.slice(2).map((path) => resolve(path));

const write = (name: string, value: object): void =>
  writeFileSync(join(folder, name), `${JSON.stringify(value)}\n`);

/** The release's answers to `TYPED`, without the commands and words that the release does not have. */
const answers = () => {
  const scratch = mkdtempSync(join(tmpdir(), 'murmuration-record-'));
  const known = TYPED.filter((typed) => Object.hasOwn(scriptsOf(clone), typed.split(' ', 1)[0]!))
    .map((typed) => [typed, answerTo(typed, clone, scratch)] as const)
    .filter(([typed, { code }]) => code !== USAGE || typed.includes('nonsense'));
  rmSync(scratch, { recursive: true });
  return Object.fromEntries(known);
};

/** The imports that a program or a lab may use, each with its file. */
const promisedImports = (): readonly (readonly [string, string])[] => {
  const namesBelow = (path: string): readonly string[] =>
    existsSync(join(clone, path)) ? readdirSync(join(clone, path)) : [];
  const { exports = {} } = JSON.parse(readFileSync(join(clone, 'package.json'), 'utf8'));
  const library = namesBelow('reference/library').filter(
    (name) => `./${name.slice(0, -3)}` in exports,
  );
  return [
    ['#checkpoint', 'labs/checkpoint.ts'],
    ['#given', 'labs/given.ts'],
    // Before `labs/given.ts` existed, each learner had a copy of the lab's `given.ts`.
    ...(namesBelow('labs').includes('given.ts') ? namesBelow('labs') : []).map((lab) => [
      `#given/${lab}`,
      `labs/${lab}/given.ts`,
    ]),
    ...namesBelow('reference/contracts').map((name) => [
      `#contracts/${name}`,
      `reference/contracts/${name}`,
    ]),
    ...library.map((name) => [`murmuration-kit/${name.slice(0, -3)}`, `reference/library/${name}`]),
  ]
    .map(([name, file]) => [name!, join(clone, file!)] as const)
    .filter(([, file]) => file.endsWith('.ts') && existsSync(file));
};

/** The names of the values and types that each of these imports has. */
const exported = () => {
  const imports = promisedImports();
  const program = ts.createProgram(
    imports.map(([, file]) => file),
    { module: ts.ModuleKind.NodeNext },
  );
  const checker = program.getTypeChecker();
  const namesOf = (file: string): readonly string[] =>
    checker
      .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!)
      .map(({ name }) => name);
  return Object.fromEntries(imports.map(([name, file]) => [name, namesOf(file)]));
};

/** Leaves out the names that are recorded for another release. */
const onlyNew = (modules: Names): Names => {
  const recorded = releasesWith('exports.json')
    .filter((version) => version !== basename(folder))
    .map((version) => storedJson<Names>(version, 'exports.json'));
  const added = Object.entries(modules).map(([path, names]) => {
    const known = recorded.flatMap((each) => each[path] ?? []);
    return [path, lost(names, known)] as const;
  });
  return Object.fromEntries(added.filter(([, names]) => names.length > 0));
};

/** The lists that the contracts export, such as those of statuses and events. */
const lists = async () => {
  const contracts = promisedImports().filter(([name]) => name.startsWith('#contracts/'));
  const modules = await Promise.all(contracts.map(([, file]) => import(pathToFileURL(file).href)));
  const values = modules.flatMap((module) => Object.entries(module));
  return Object.fromEntries(values.filter(([, value]) => Array.isArray(value)));
};

const wanted = process.argv.slice(4);
if (wanted.includes('lists')) write('lists.json', await lists());
if (wanted.includes('answers')) write('answers.json', answers());
if (wanted.includes('exports')) write('exports.json', onlyNew(exported()));
