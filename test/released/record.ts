/**
 * Records what the release answers and exports, as the files `NAME.json.gz` in its folder. Run it once, on a clone of
 * the release in which `npm ci` was run, after the folder has its program and its homes:
 *
 *   npx tsx test/released/record.ts CLONE
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { mock } from 'node:test';
import { gzipSync } from 'node:zlib';
import ts from '@typescript/typescript6';
import { cleanUp, inProcessOf, resultOf, temporary } from '#test/support/command.ts';
import {
  ownedHome,
  releasedCommands,
  startIn,
  stoppedAtMs,
} from '#test/support/released-commands.ts';
import { RELEASE, RELEASED } from '#test/support/released.ts';
import { answerTo } from './answers.ts';
import { factsOf, MEMBERS, summaryOfExport, type RecordedHomes } from './home-answers.ts';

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

/** Together these commands show everything that a data directory holds. */
const QUESTIONS = `
balances
balances eur
currencies
history alice
history bob
history charlie
history all currency eur
verify
topics
read garden:plans
read board:keys
invitations
trust
disputes
ledger merge-report
ledger conflicts
quarantine list
council status
council waiting
council verify
snapshot verify
`
  .trim()
  .split('\n');

const clone = resolve(process.argv[2]!);

const write = (name: string, value: object): void =>
  writeFileSync(join(RELEASED, RELEASE, `${name}.json.gz`), gzipSync(JSON.stringify(value)));

/** The release's answers to `TYPED`. */
const answers = () => {
  const scratch = temporary();
  return Object.fromEntries(TYPED.map((typed) => [typed, answerTo(typed, clone, scratch)]));
};

/** What the release finds in its data directories. A refused question, such as for a closed topic, is left out. */
const homes = async (): Promise<RecordedHomes> => {
  const program = await releasedCommands();
  const run = inProcessOf(program);
  mock.timers.enable({ apis: ['Date'], now: stoppedAtMs(RELEASE) });
  const recorded = {};
  for (const member of MEMBERS) {
    const home = await ownedHome(RELEASE, member);
    const daemon = await startIn(program, home);
    const results = {};
    for (const question of QUESTIONS) {
      const ran = await run(...question.split(' '), 'json', 'data', home);
      if (ran.code === 0) results[question] = factsOf(resultOf(ran));
    }
    const { out } = await run('export', 'data', home);
    recorded[member] = { results, exported: summaryOfExport(out) };
    await daemon.stop();
  }
  return recorded;
};

/** The imports that a program or a lab may use, each with its file. */
const promisedImports = (): readonly (readonly [string, string])[] => {
  const namesBelow = (path: string): readonly string[] => readdirSync(join(clone, path));
  const { exports } = JSON.parse(readFileSync(join(clone, 'package.json'), 'utf8'));
  const library = namesBelow('reference/library').filter(
    (name) => `./${name.slice(0, -3)}` in exports,
  );
  return [
    ['#checkpoint', 'labs/checkpoint.ts'],
    ['#given', 'labs/given.ts'],
    ...namesBelow('labs').map((lab) => [`#given/${lab}`, `labs/${lab}/given.ts`]),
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

write('answers', answers());
write('exports', exported());
write('homes', await homes());
cleanUp();
