/** A learner types each printed command as it stands, from the capstone to a node that runs their layer. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findLab, LABS } from '#labs/catalog.ts';
import { keepCommand } from '#labs/harness/capstone/keep.ts';
import { homeAt, type Home } from '#reference/daemon/home/home.ts';
import { cleanUp, launch, ROOT, temporary, within, type Started } from '#test/support/command.ts';
import { folderWith } from '../capstone/capstone.ts';

afterAll(cleanUp);

/** No simulated node has this layer, so the simulation takes no time. */
const SNAPSHOT = findLab('10')!;
const env = { MURMURATION_LABS: folderWith(SNAPSHOT.name, []), MURMURATION_STATE: temporary() };

const begin = (cwd: string, command: string): Started => {
  const [script = '', ...words] = command.replace('npm run ', '').split(' ');
  const program = script === 'lab' ? ['labs/cli.ts'] : ['reference/main.ts', script];
  return launch(process.execPath, [join(ROOT, 'reference/start/start.mjs'), ...program, ...words], {
    cwd,
    env,
  });
};

/** Types a command, and returns the one that it advises. */
const follow = async (
  cwd: string,
  command: string,
  advice = /^next: .*(npm run .*)/m,
): Promise<string> => {
  const { out, err } = await within(command, begin(cwd, command).ended);
  expect(out + err).toMatch(advice);
  return advice.exec(out + err)![1]!;
};

const expectOwnNode = async (cwd: string, command: string): Promise<void> => {
  const node = begin(cwd, `${command} alone host 127.0.0.1`);
  await node.said(/Ctrl-C/);
  expect(node.out()).toContain('your layers: snapshot\n');
  node.child.kill('SIGINT');
  await node.ended;
};

const homeIn = (folder: string): Home => homeAt(join(folder, '.murmuration'));

beforeAll(() => within('the grading', begin(ROOT, 'npm run lab 10').ended));

// capstone/capstone.long.test.ts plays all solutions together.
it('a solution passes the capstone, which tells its day, and "keep it" leads to a node', async () => {
  const here = temporary();
  const { code, out } = await begin(here, 'npm run lab capstone seed a').ended;
  expect(out.match(/^PASS {2}[1-4] /gm)).toHaveLength(4);
  expect(out).toContain(`\nPASS  capstone, with your code in 1 of ${LABS.length} layers\n`);
  expect(out.match(/(?<=your )\w+(?=\(\))/g)).toEqual(['save', 'load']);
  expect(out).toContain('in the middle of your next save, at "sync new"');
  expect(out).toContain('your node shows: ann -9.00, ben +3.00, dan -1.00, yours +7.00');
  expect(code).toBe(0);

  const keep = /keep it +(.*)/.exec(out)![1]!;
  await expectOwnNode(here, await follow(here, keep));
  expect(keepCommand([SNAPSHOT], true, homeIn(here))).toBe('npm run node start with mine');
});

it('a key that waits for its network stays free to join, and the way there keeps the layers', async () => {
  const here = temporary();
  expect(await follow(here, 'npm run node init with mine')).toContain('init with mine');
  const keep = keepCommand([SNAPSHOT], true, homeIn(here))!;
  const start = await follow(here, keep);
  expect(await follow(here, keep)).toBe(start);
  expect(existsSync(homeIn(here).networkPath)).toBe(false);

  const joining = await follow(
    here,
    'npm run node start with mine alone host 127.0.0.1',
    /Join one with "(.*?)"/,
  );
  await expectOwnNode(
    here,
    await follow(
      here,
      joining.replace('INVITATION', 'practice/network.json').replace('NAME', 'ben'),
    ),
  );
});

it('"keep it" names chosen layers, and none that a node refuses', () => {
  const [swarm, home] = [findLab('12')!, homeIn(temporary())];
  expect(keepCommand([SNAPSHOT, swarm], false, home)).toMatch(/ with snapshot$/);
  expect(keepCommand([swarm], true, home)).toBeUndefined();
});
