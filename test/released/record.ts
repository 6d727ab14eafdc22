/**
 * Records what a release answers and exports, as `answers.json` and `exports.json` in its folder. It is run once for a
 * release, on a clone of it in which `npm ci` was run:
 *
 *   npx tsx test/released/record.ts CLONE test/released/COMMIT
 */
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import ts from 'typescript';
import { answerTo, scriptsOf } from './answers.ts';

const SEED = '01'.repeat(32);

/** Each form of each command once. The other subcommands of `node` are compared with the stored program itself. */
const TYPED = `
demo help
demo nonsense
sim help
sim seed 1 nodes 3 entries 4 json
sim seed 1 nodes 3 entries 4 canary mint envelope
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

/** Without the commands and words that the release does not have. */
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
  const library = namesBelow('reference/library').filter((name) => name.endsWith('.ts'));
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

write('answers.json', answers());
write('exports.json', exported());
