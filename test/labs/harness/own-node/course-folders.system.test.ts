/** ann and ben run different solutions in their course folders, and cleo runs the reference. They follow the capstone. */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import {
  cleanUp,
  inProcess,
  launch,
  resultOf,
  ROOT,
  within,
  type Started,
} from '#test/support/command.ts';
import { copyOf, KIT, newCourse, npmDone } from '#test/support/installed.ts';
import { reviewOn, showing, signOn } from '#test/support/live-page.ts';
import { textOf } from '#test/support/text.ts';
import { VARIANT } from '#test/support/variants.ts';

const PLAYERS = ['ann', 'ben', 'cleo'];
/** ann has the plain solutions, and ben these. `two-facts` has another `helloText`. */
const WHEATS = {
  'lab-05-mini-ledger': 'classes',
  'lab-06-signed-record': 'two-facts',
  'lab-07-gossip-sync': 'by-hints',
  'lab-09-merge-quarantine': 'no-rival',
};
const LEDGER = 'lab-05-mini-ledger/ledger.ts';

const folders: Record<string, string> = {};
const nodes = new Map<string, Started>();

// --- The chapter --------------------------------------------------------------------------------------

const LESSON = textOf('modules/15-capstone.md')
  .split(/^## /m)
  .find((section) => section.startsWith('Found a Cooperative'))!;
const step = (title: string): string =>
  LESSON.split(/^### /m).find((section) => section.startsWith(title))!;
const commandsIn = (text: string): string[] => text.match(/(?<=^ {4}npm run node ).+/gm) ?? [];
const playerOf = (command: string): string => /data game\/([a-z]+)/.exec(command)![1];

/** The balances of ann, ben and cleo in a row of the step's table. */
const row = (title: string, name: string): number[] =>
  new RegExp(`^\\| ${name} +\\|(.+)\\|$`, 'm').exec(step(title))![1].split('|').map(Number);

// --- The players --------------------------------------------------------------------------------------

const typed = new Set<string>();

/** Starts a command without npm, so that SIGKILL reaches the node itself. */
const begin = (command: string): Started => {
  const cwd = folders[playerOf(command)];
  const program = join(cwd, 'node_modules', KIT, 'reference/start', `${KIT}.mjs`);
  return launch(process.execPath, [program, 'node', ...command.split(' ')], { cwd });
};

/** `values` take the places of `INVITATION`, `FINGERPRINT` and `ID`. A file that the command reads comes from the player who has it. */
const type = async (command: string, ...values: string[]): Promise<string> => {
  typed.add(command);
  const file = /^import (\S+)/.exec(command)?.[1];
  if (file) {
    const source = PLAYERS.map((player) => join(folders[player], file)).find(existsSync)!;
    const target = join(folders[playerOf(command)], file);
    if (source !== target) cpSync(source, target);
  }
  const ran = await within(
    command,
    begin(command.replace(/\b(?:INVITATION|FINGERPRINT|ID)\b/g, () => values.shift()!)).ended,
  );
  expect(ran.code, `${command}: ${ran.err}`).toBe(0);
  return ran.out;
};

/** Starts a player's node as in a network without multicast. The default is the player's command from the chapter. */
const start = async (
  player: string,
  command = commandsIn(LESSON).find(
    (each) => each.startsWith('start') && playerOf(each) === player,
  )!,
): Promise<Started> => {
  typed.add(command);
  const node = begin(`${command} alone host 127.0.0.1`);
  await node.said(/Ctrl-C/);
  nodes.set(player, node);
  if (player !== 'ann') await node.said(/linked with ann/);
  return node;
};

const kill = async (player: string): Promise<void> => {
  const node = nodes.get(player);
  nodes.delete(player);
  node?.child.kill('SIGKILL');
  await node?.ended;
};

const balancesOn = async (player: string): Promise<number[]> => {
  const home = join(folders[player], 'game', player);
  const { accounts } = resultOf<{ accounts: { name: string; balance: string }[] }>(
    await inProcess('balances', 'json', 'data', home),
  );
  return PLAYERS.map((each) => Number(accounts.find(({ name }) => name === each)?.balance ?? 0));
};

const expectBalances = async (balances: number[], players = PLAYERS): Promise<void> => {
  for (const player of players)
    await expect
      .poll(() => balancesOn(player), { interval: 100, message: player })
      .toEqual(balances);
};

/** Changes a file of ann for one test, and gives the place of the change as `FILE:LINE`. */
const edit = (file: string, pattern: RegExp, replacement: string): string => {
  const path = join(folders.ann, file);
  const text = readFileSync(path, 'utf8');
  expect(text).toMatch(pattern);
  writeFileSync(path, text.replace(pattern, replacement));
  onTestFinished(() => writeFileSync(path, text));
  return `${file}:${text.slice(0, text.search(pattern)).split('\n').length}`;
};

const copyPrograms = (from: string, to: string): void => {
  for (const name of readdirSync(from).filter((each) => each.endsWith('.ts')))
    cpSync(join(from, name), join(to, name));
};

beforeAll(async () => {
  folders.ann = folders.cleo = await newCourse();
  await npmDone(folders.ann, 'install', '--omit=dev');
  folders.ben = await copyOf(folders.ann);
  const courses = [folders.ann, folders.ben];
  for (const [lab, wheat] of Object.entries(WHEATS)) {
    for (const course of courses) copyPrograms(join(ROOT, 'solutions', lab), join(course, lab));
    copyPrograms(join(ROOT, 'solutions', lab, 'wheats', wheat), join(folders.ben, lab));
  }
  const numbers = Object.keys(WHEATS).map((lab) => lab.split('-')[1]);
  await Promise.all(courses.map((course) => npmDone(course, 'run', 'grade', ...numbers)));
});

afterEach(async () => {
  for (const player of PLAYERS) await kill(player);
  for (const player of PLAYERS)
    rmSync(join(folders[player], 'game'), { recursive: true, force: true });
});

afterAll(cleanUp);

const found = async (): Promise<void> => {
  typed.clear();
  const commands = commandsIn(step('Found it')).filter((each) => !each.startsWith('start'));
  const [init, invite, joinBen, joinCleo, waiting, propose] = commands;
  await type(init);
  // ann starts first, so that the invitation has her address on loopback.
  const ann = await start('ann');
  const invitation = (await type(invite)).trim();
  const fingerprints: string[] = [];
  for (const command of [joinBen, joinCleo]) {
    await type(command, invitation);
    const [, fingerprint] = await (await start(playerOf(command))).said(/fingerprint: (\w+)/);
    await ann.said(new RegExp(`${fingerprint} asks to join`));
    fingerprints.push(fingerprint);
  }
  expect(await type(waiting)).toContain(`${fingerprints[1]}  cleo`);
  await type(propose, ...fingerprints);
  for (const node of nodes.values())
    await node.said(new RegExp(/has printed `(.+?)`/.exec(step('Found it'))![1]));
};

/** By default, the players pay by command. */
const startTradeAndCut = async (
  pay = (from: string, to: string, amount: string): Promise<unknown> =>
    type(`pay ${to} ${amount} data game/${from}`),
): Promise<void> => {
  await found();
  const lesson = step('Trade, and cut');
  const [first, second] = lesson.matchAll(/(\w+) pays (\w+) (\d+) hours/g);
  await pay(first[1], first[2], first[3]);
  await expectBalances([-10, 10, 0], ['ben', 'cleo']);
  await type(commandsIn(lesson).at(-1)!);
  await pay(second[1], second[2], second[3]);
};

it('the nodes trade, are cut, are killed, and agree', VARIANT, async () => {
  await startTradeAndCut();
  for (const player of ['ann', 'ben']) {
    expect(await type(`status data game/${player}`)).toMatch(
      /^yours +ledger, records, gossip, quarantine\nreference +content, /m,
    );
  }
  expect(await type('status data game/cleo')).not.toMatch(/^yours/m);
  await type('pay cleo 3 hours data game/ben');
  await expectBalances([-10, 7, 3], ['ann', 'ben']);
  await expectBalances([-5, 10, -5], ['cleo']);

  await kill('ann');
  await type('pay ann 1 hours data game/ben');
  for (const player of PLAYERS) await kill(player);
  for (const player of PLAYERS) await start(player);
  await expectBalances([-4, 6, -2]);
  await type('pay cleo 4 hours data game/ann');
  await expectBalances([-8, 6, 2]);
  expect(nodes.get('ann')!.err()).not.toContain('warning');
});

it.skipIf(browserMissing)('the game of the capstone has the results shown', async () => {
  const pages: { [player: string]: Page } = {};
  await startTradeAndCut(async (from, to, amount) => {
    const page = await openPage((await type(`page data game/${from}`)).trim());
    onTestFinished(() => page.close());
    pages[from] = page;
    await reviewOn(page, to, amount);
    await signOn(page);
    await showing(page, '#step', 'Paid');
  });
  await showing(pages.ann, '.own-payments li', '−10.00 with peers');
  await showing(pages.cleo, '.own-payments li', '−5.00 only on this computer');
  for (const command of commandsIn(step('Spend twice'))) await type(command);
  for (const player of ['ann', 'cleo']) await expectBalances(row('Spend twice', player), [player]);

  const [heal, conflicts, history] = commandsIn(step('Heal'));
  await type(heal);
  for (const node of nodes.values())
    await node.said(new RegExp(/printed `(.+?)`/.exec(step('Heal'))![1]));
  await showing(pages.cleo, '.own-payments li', '−5.00 with peers');
  expect(await type(conflicts)).toMatch(/^ben in ledger:hours.*undecided/);
  const entries = await type(history);
  const [toAnn, toCleo] = [/to ann +(\w+)/, /to cleo +(\w+)/].map((id) => id.exec(entries)![1]);
  await expectBalances(row('Heal', `the payment to ${toAnn < toCleo ? 'ann' : 'cleo'}`), [
    'ann',
    'cleo',
  ]);
  await expectBalances(row('Heal', 'neither'), ['ben']);

  edit(
    'lab-09-merge-quarantine/forks.ts',
    /const standing = .*/,
    `$& ${/`(return .+?)`/.exec(step('Heal'))![1]}`,
  );
  await kill('ann');
  expect((await start('ann')).err()).toContain('another rule for forks');
  await expectBalances(row('Heal', 'both'), ['ann']);

  const [settle, ...repay] = commandsIn(step('Settle it'));
  await type(settle, toCleo);
  await expectBalances(row('Settle it', 'all three'));
  await showing(pages.cleo, '.own-payments li', '−5.00 final');
  for (const command of repay) await type(command);
  await expectBalances([35, -100, 65]);
  expect(typed).toEqual(new Set(commandsIn(LESSON)));
});

/** ann goes on with the reference. */
const expectWholeHome = async ([ann, ben, cleo]: number[]): Promise<void> => {
  for (const player of PLAYERS) await kill(player);
  await type('verify data game/ann');
  await start('ann', 'start data game/ann');
  for (const player of ['ben', 'cleo']) await start(player);
  await expectBalances([ann, ben, cleo]);
  await type('pay cleo 2 hours data game/ann');
  await expectBalances([ann - 2, ben, cleo + 2]);
};

it('a ledger with wrong balances is named, and leaves the home whole', VARIANT, async () => {
  const place = edit(LEDGER, /balancesOf\(accepted\)/, 'balancesOf([...accepted, ...accepted])');
  await startTradeAndCut();
  await expectBalances([-20, 20, 0], ['ann']);
  expect(await type('status data game/ann')).toContain(`${place} (balances)`);
  await expectWholeHome([-5, 10, -5]);
});

it('a ledger that throws is named with its line, and leaves the home whole', VARIANT, async () => {
  const place = edit(
    LEDGER,
    /waiting\.delete/,
    "if (accepted.length > 1) throw new Error('no room'); $&",
  );
  await startTradeAndCut();
  await type('pay ann 3 hours data game/ben');
  const { code, err } = await within('the end of ann', nodes.get('ann')!.ended);
  expect(code).toBe(1);
  expect(err).toMatch(/layer_failed: .*no room/);
  expect(err).toContain(place);
  await expectWholeHome([-2, 7, -5]);
});
