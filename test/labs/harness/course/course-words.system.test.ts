/**
 * Every word of `lab help` and every command of the package, typed in a course folder. Each trial goes on until the
 * program behind it has answered, so a program or a file that the package lacks fails here.
 */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { optionSpec } from '#labs/harness/commands/grammar.ts';
import { COMMANDS } from '#labs/harness/course/folder.ts';
import { sceneOf } from '#reference/daemon/serving/client.ts';
import { cleanUp, launch, until, within, type Started } from '#test/support/command.ts';
import { KIT, installedCourse, textsIn } from '#test/support/installed.ts';

let course: string;
let kit: string;
let installed: ReturnType<typeof textsIn>;

/** The learner has solved labs 01 and 07, but for one mistake in the vector clock, and one in the gossip. */
beforeAll(async () => {
  course = await installedCourse();
  kit = join(course, 'node_modules', KIT);
  installed = textsIn(kit);
  for (const lab of ['lab-01-content-address', 'lab-07-gossip-sync']) {
    cpSync(join(kit, 'labs', lab, 'stub'), join(course, lab), { recursive: true });
    cpSync(join(kit, 'solutions', lab), join(course, lab), { recursive: true });
  }
  const clock = join(course, 'lab-07-gossip-sync/clock.ts');
  writeFileSync(clock, readFileSync(clock, 'utf8').replace('Math.max(', 'Math.min('));
  const gossip = join(course, 'lab-07-gossip-sync/gossip.ts');
  writeFileSync(gossip, readFileSync(gossip, 'utf8').replace(', ...ask(lacking, from)]', ']'));
  const ofClass = { schema: 'murmuration/class/1', class: 'test', seed: '0'.repeat(32) };
  writeFileSync(join(course, 'class.json'), JSON.stringify(ofClass));
});
afterAll(cleanUp);

/** Waits for the answer of a command, and checks it. */
type Trial = (started: Started) => Promise<unknown>;

/** The command ends with this exit code, and has printed that. */
const ends =
  (code: number, printed: RegExp): Trial =>
  async ({ ended }) => {
    const ran = await within('its end', ended);
    expect(ran).toEqual({ code, out: expect.stringMatching(printed), err: ran.err });
  };

/** The command writes a whole page. */
const writes =
  (code: number, file: string): Trial =>
  async (started) => {
    await ends(code, /\.html/)(started);
    expect(readFileSync(join(course, file), 'utf8')).toContain('</html>');
  };

const givesPicture: Trial = async (started) => {
  const [address] = await started.said(/http:\/\/127\S+(?=\s)/);
  const { origin, hash } = new URL(address);
  expect((await fetch(origin)).status).toBe(200);
  const answer = await fetch(`${origin}/play`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${hash.slice(1)}`,
      'content-type': 'application/json',
      origin,
    },
    body: JSON.stringify({ steps: [] }),
  });
  const played = await answer.json();
  expect(played).toHaveProperty('recording');
  expect(played).not.toHaveProperty('problem');
};

const staysWithPage: Trial = async (started) => {
  const [, address, token] = await started.said(/http:\/\/(\S+)\/#(\S+)\n/);
  expect(await (await fetch(`http://${address}`)).text()).toContain('Cut in two');
  const layers = await until('the node of the learner', async () => {
    const control = { address: address!, token: token!, pid: 0 };
    return (await sceneOf(control, {}).catch(() => undefined))?.nodes.at(-1)!.layers;
  });
  expect(layers.yours).toEqual(['content']);
  started.child.kill('SIGINT');
  await ends(0, /^PASS {2}capstone/m)(started);
  await started.said(/your canonical\(\)/);
};

/** A debugger that lets the program go on and leaves. */
const DEBUGGER = `
  const socket = new WebSocket(process.argv[1]);
  socket.onopen = () => socket.send('{ "id": 1, "method": "Runtime.runIfWaitingForDebugger" }');
  socket.onmessage = () => socket.close();`;

const passesUnderDebugger: Trial = async (started) => {
  const address = await until('the inspector', () => /ws:\S+(?=\s)/.exec(started.err())?.[0]);
  launch(process.execPath, ['--experimental-websocket', '--eval', DEBUGGER, address]);
  await ends(0, /^PASS/m)(started);
};

/** The replay token of the last failure that a command has printed. */
let token = '';

const namesToken: Trial = async (started) => {
  await ends(1, /"token"/)(started);
  token = /"token": ?"(.+?)"/.exec(started.out())![1]!;
};

/** What is typed after `npm run`, in this order. */
const TRIALS: readonly (readonly [string, Trial])[] = [
  ['lab', ends(0, /\b13\b/)],
  ['lab help', ends(0, /capstone/)],
  ['lab 01 json envelope', ends(0, /^\{"ok":true.*"points":100/)],
  ['lab 01 watch', (started) => started.said(/^PASS/m)],
  ['lab 01 test', ends(0, /✓/)],
  ['lab 01 test watch', (started) => started.said(/✓/)],
  ['lab 01 01.1 debug', passesUnderDebugger],
  ['lab 01 versus seed 1', ends(0, /no difference/)],
  ['lab 01 graft', ends(0, /agreed/)],
  ['lab 13 graft of solution', ends(0, /done/)],
  ['lab 07 07.1 with mine seed 1', ends(1, /clock\.ts/)],
  ['lab read', ends(0, /book\/index\.html/)],
  ['lab 07 hint', ends(0, /is behind one of its inputs.*\n +hint 1\/1/)],
  ['lab 07 hint all', ends(0, /1\/3/)],
  ['lab 07 questions', ends(0, /answers\.ts/)],
  ['lab 07 diff', ends(0, /^\+.*Math\.min/m)],
  ['lab 07 give-up', ends(0, /diff/)],
  ['lab 07 diff', ends(0, /^\+.*Math\.max/m)],
  ['lab 07 07.6 seed 1 json', namesToken],
  ['lab replay TOKEN text', ends(1, /\bann\b/)],
  ['lab replay TOKEN mermaid', ends(1, /sequenceDiagram/)],
  ['lab replay TOKEN html to run.html', writes(1, 'run.html')],
  ['lab 07 play', givesPicture],
  ['lab 07 reset', ends(0, /undo/)],
  ['lab 07 undo', ends(0, /lab 07/)],
  ['lab gate 1 of solution', ends(0, /^PASS/m)],
  ['lab capstone without gossip seed 1 stay', staysWithPage],
  ['lab name ann', ends(0, /\bann\b/)],
  ['lab 01 case as ben', ends(0, /answers\.ts/)],
  ['grade 01 of solution', ends(0, /100 of 100/)],
  ['demo', ends(0, /no payment was lost/)],
  ['node init network corner', ends(0, /did:key:/)],
  ['sim seed 1 html to sim.html', writes(0, 'sim.html')],
  ['swarm 100 lie forge liars 10 seed 1 page swarm.html', writes(0, 'swarm.html')],
];

it('has a trial for every command, and for every word of lab', () => {
  const lines = TRIALS.map(([line]) => line.split(' '));
  const commands = lines.map(([command]) => command);
  expect(Object.keys(COMMANDS).filter((name) => !commands.includes(name))).toEqual([]);
  const words = lines.filter(([command]) => command === 'lab').flat();
  expect(Object.keys(optionSpec).filter((word) => !words.includes(word))).toEqual([]);
});

it.each(TRIALS)('%s', async (line, trial) => {
  const words = line.replace('TOKEN', token).split(' ');
  const command = join(kit, 'reference/start/murmuration-kit.mjs');
  const started = launch(process.execPath, [command, ...words], { cwd: course });
  try {
    await trial(started);
    expect(started.err()).not.toMatch(/ENOENT|MODULE_NOT_FOUND/);
  } finally {
    started.child.kill();
    await within('its end', started.ended);
  }
});

it('has changed nothing in the package', () => {
  expect(textsIn(kit)).toEqual(installed);
});
