/** The workflows of GitHub, which nothing else tries before they are pushed. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { textOf } from '#test/support/text.ts';

interface Job {
  readonly if?: string;
  readonly needs?: string | readonly string[];
  readonly uses?: string;
  readonly 'runs-on'?: string;
  readonly strategy?: {
    readonly matrix: { readonly node?: readonly string[]; readonly system?: readonly string[] };
  };
  readonly steps?: readonly { readonly run?: string; readonly if?: string }[];
}
interface Workflow {
  readonly on: object;
  readonly jobs: { readonly [name: string]: Job };
}

const OWN = '.github/workflows';
const HANDOUT = 'labs/harness/class/handout/files';

const workflow = (name: string): Workflow => parse(textOf(`${OWN}/${name}`)) as Workflow;
const commandsOf = ({ steps = [] }: Job): string[] => steps.flatMap(({ run }) => run ?? []);

it('tests and checks each push and pull request, also on the oldest Node of the package', () => {
  const { engines } = JSON.parse(textOf('package.json')) as { engines: { node: string } };
  const { on, jobs } = workflow('test.yml');
  expect(Object.keys(on)).toEqual(['push', 'pull_request', 'workflow_call']);
  expect(commandsOf(jobs['test']!)).toEqual(expect.arrayContaining(['npm test', 'npm run check']));
  expect(jobs['test']!.strategy?.matrix.node).toContain(engines.node.replace('>=', ''));
});

it.each([
  ['test', 'npm test'],
  ['install', 'node .package/try-install.mjs'],
])('%s.yml runs "%s" on Linux, macOS and Windows', (name, command) => {
  const job = workflow(`${name}.yml`).jobs[name]!;
  expect(job['runs-on']).toBe('${{ matrix.system }}');
  expect(job.strategy?.matrix.system).toEqual(['ubuntu-latest', 'macos-latest', 'windows-latest']);
  const unconditional = job.steps?.filter((step) => step.if === undefined);
  expect(unconditional?.map(({ run }) => run)).toContain(command);
});

it('runs every shard of the system tests for a pull request', () => {
  const { on, jobs } = parse(textOf(`${OWN}/system.yml`));
  expect(Object.keys(on)).toEqual(['push', 'pull_request', 'workflow_call']);
  expect(commandsOf(jobs.system)).toContain('bash .ci/run full ${{ matrix.parts }}');
  const shards = jobs.system.strategy.matrix.parts.filter((part) => part.startsWith('system'));
  expect(shards.length).toBeGreaterThan(1);
  expect(shards).toEqual(shards.map((_, index) => `system ${index + 1}/${shards.length}`));
});

it('runs the system tests on the Node that grades a class, and every night with their variants', () => {
  const [, major] = /node-version: '(\d+)'/.exec(textOf(`${HANDOUT}/grade.yml`)) ?? [];
  expect(parse(textOf(`${OWN}/system.yml`)).jobs.system.container.image).toMatch(`node:${major}-`);
  const nightly = parse(textOf(`${OWN}/nightly.yml`)).jobs.ci;
  expect(nightly.container.image).toMatch(`node:${major}-`);
  expect(commandsOf(nightly)).toContain('bash .ci/run full');
});

it('runs the test of reftable clones, and fails with a git that would skip it', () => {
  const commands = commandsOf(workflow('system.yml').jobs['reftable']!);
  expect(commands[0]).toMatch(/^git init --ref-format=reftable /);
  expect(textOf(commands.at(-1)!.split(' ').at(-1)!)).toContain('--ref-format=reftable');
});

it("runs the autograder's setup, which checks its download", () => {
  const job = workflow('install.yml').jobs['autograder']!;
  expect(commandsOf(job)).toContain(`bash ${HANDOUT}/setup.sh`);
  expect(textOf(`${HANDOUT}/setup.sh`)).toContain('sha256sum --check');
});

it('publishes only after all tests and the installation have passed', () => {
  const { jobs } = workflow('publish.yml');
  const publishing = Object.values(jobs).filter((job) =>
    commandsOf(job).some((command) => /\bnpm (?:stage )?publish\b/.test(command)),
  );
  expect(publishing).toHaveLength(1);
  const { needs = [], if: condition } = publishing[0]!;
  expect([needs].flat().map((name) => jobs[name]?.uses)).toEqual(
    expect.arrayContaining(['test', 'system', 'install'].map((name) => `./${OWN}/${name}.yml`)),
  );
  // With a condition such as `always()`, a job runs although one that it needs has failed.
  expect(condition).toBeUndefined();
});

it('publishes the site of main, and gives the right for that to no job that runs a command', () => {
  const { on, jobs, permissions } = parse(textOf(`${OWN}/pages.yml`));
  expect(on.push.branches).toEqual(['main']);
  expect(commandsOf(jobs.build)).toContain('npm run docs');
  expect(jobs.build.steps.at(-1).with.path).toBe('site');
  expect({ ...permissions, ...jobs.build.permissions }).toEqual({ contents: 'read' });
  expect(jobs.deploy).toMatchObject({
    needs: 'build',
    permissions: { pages: 'write', 'id-token': 'write' },
  });
  expect(commandsOf(jobs.deploy)).toEqual([]);
});

it('pins each action to one commit, also in the handout', () => {
  const own = readdirSync(new URL(`../../${OWN}`, import.meta.url)).map((name) => `${OWN}/${name}`);
  const pins = new Set(
    [...own, `${HANDOUT}/grade.yml`].flatMap(
      (file) => textOf(file).match(/(?<=\buses: )(?!\.\/).+/g) ?? [],
    ),
  );
  expect(pins.size).toBeGreaterThan(0);
  for (const pin of pins) expect(pin).toMatch(/^[\w/-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
  const actions = [...pins].map((pin) => pin.split('@')[0]);
  expect(actions).toEqual([...new Set(actions)]);
});

it('grades a class on one major version of Node, which the tests run on', () => {
  const [, major] = /node-version: '(\d+)'/.exec(textOf(`${HANDOUT}/grade.yml`)) ?? [];
  expect(workflow('test.yml').jobs['test']!.strategy?.matrix.node).toContain(major);
  const onGradescope = textOf(`${HANDOUT}/setup.sh`).match(/(?<=\bv)\d+\.\d+\.\d+/g);
  expect([...new Set(onGradescope)]).toEqual([expect.stringMatching(`^${major}\\.`)]);
});
