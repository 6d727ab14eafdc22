/**
 * `npm run lab` as a learner has it: real child processes, a state and files of their own. What is said is
 * told word for word in feedback.test.ts; here it is who says it, when, and with which exit code.
 */
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { LABS } from '#labs/catalog.ts';
import type { Result } from '#labs/harness/grading/result.ts';
import {
  ROOT,
  cleanUp,
  launch,
  temporary,
  until,
  within,
  type Launch,
  type Ran,
  type Started,
} from '#test/support/command.ts';
import { envelopeIn } from '#test/support/envelope.ts';

const CLI = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts'] as const;
const LAB = 'lab-07-gossip-sync';

let home: string;
const folder = (): string => join(home, LAB);
const clock = (): string => join(folder(), 'clock.ts');

const start = (
  words: string,
  more: { readonly [name: string]: string } = {},
  options: Launch = {},
): Started =>
  launch(process.execPath, [...CLI, ...words.split(' ')], {
    env: { MURMURATION_STATE: join(home, 'state'), MURMURATION_LABS: home, ...more },
    ...options,
  });

const run = (
  words: string,
  more: { readonly [name: string]: string } = {},
  options: Launch = {},
): Promise<Ran> => within(`the end of ${words}`, start(words, more, options).ended);

const state = (): { readonly [name: string]: unknown } =>
  (
    JSON.parse(readFileSync(join(home, 'state', 'labs.json'), 'utf8')) as {
      readonly labs: { readonly [lab: string]: { readonly [name: string]: unknown } };
    }
  ).labs[LAB]!;

/** The learner's folder with the solution's files, or the stub's. */
const fill = (from: string): void => {
  rmSync(folder(), { recursive: true, force: true });
  cpSync(join(ROOT, from), folder(), { recursive: true });
};
const fillSolution = (): void => fill(`solutions/${LAB}`);
const NEXT = /^ {5}next {6}npm run lab/gm;

beforeAll(() => {
  home = temporary();
});
afterAll(cleanUp);

describe('a learner who begins', () => {
  it('gets the stub, is told where to begin, and exits with 3', async () => {
    const { code, out, err } = await run('7');
    expect({ code, err }).toEqual({ code: 3, err: '' });
    expect(out).toContain(`${LAB} created with the starter files`);
    expect(out).toContain('Not started');
    expect(out.match(NEXT)).toHaveLength(1);
    expect(readFileSync(clock())).toEqual(readFileSync(join(ROOT, 'labs', LAB, 'stub/clock.ts')));
  });

  it('sees the map, which grades nothing', async () => {
    expect(envelopeIn(await run('envelope')).result).toMatchObject({
      ok: true,
      labs: LABS.map(({ name }) => ({ lab: name, standing: 'stub' })),
      warmUp: { lab: 'lab-00-rumor', standing: 'stub' },
      next: 'npm run lab 00',
    });
  });

  it('can look at one check by itself, which the map does not take for the whole lab', async () => {
    const before = state();
    const { code, out } = await run('07 07.12');
    expect(out).toMatch(
      /, 0 of 5 points\n[^]*\n07\.12 +not written yet [^\n]+\n[^]*next {6}npm run lab 07 questions/,
    );
    expect(code).toBe(3);
    expect(state()).toEqual({ ...before, lastGrading: expect.anything() as unknown });
    expect((await run('07 07.99')).err).toContain('there is no check 07.99; the checks are 07.1, ');
  });

  it('sees of a case what one node did and was sent, and not what others did with its entries', async () => {
    const { out } = await run('07 case 07.14 ann');
    const events = out.match(/(?<=^ +t=\S+ s {2}).+/gm)!;
    expect(events).toContain('ann writes ann#1');
    const others = events.filter(
      (text) => !/\bann\b/.test(text.replace(/ann(?:#| \d|,|})\S*/g, '')),
    );
    expect(others).toEqual([]);
  });
});

describe('a lab that is done', () => {
  beforeAll(fillSolution);

  it('is the same result twice, as JSON or in an envelope, and nothing else', async () => {
    const [first, second] = [await run('07 json'), await run('07 json envelope')];
    expect(first.out).toBe(`${JSON.stringify(envelopeIn(second).result, undefined, 2)}\n`);
    expect(first.err + second.err).toBe('');
    expect((JSON.parse(first.out) as Result).schema).toBe('murmuration/result/1');
  });

  it('shows a row for each check only with the word all', async () => {
    const long = /\n07\.2 +pass [^]*\n {5}tested /;
    expect((await run('07 all')).out).toMatch(long);
    expect((await run('07')).out).not.toMatch(long);
  });

  it('takes other chance if it is told to', async () => {
    const { out } = await run('07 07.1 seed envelope json');
    expect((JSON.parse(out) as Result).seed).toBe('envelope');
  });
});

describe('a lab that fails', () => {
  it('shows the failure, then the type error, and replays from the token', async () => {
    fillSolution();
    const wrong = "export const wrong: VectorClocks['merge'] = () => new Map<string, number>();";
    appendFileSync(clock(), `\n${wrong}\n`);
    const broken = readFileSync(clock(), 'utf8').replace(
      /export const merge[^]*?\n\};\r?\n/,
      'export const merge = (left: unknown, _right: unknown) => {\n  console.log("merging");\n  return left as never;\n};\n',
    );
    writeFileSync(clock(), broken);
    const { code, out } = await run('07');
    expect(code).toBe(1);
    const { token } = JSON.parse((await run('07 07.1 json')).out).checks[0];
    expect(out).toMatch(
      /\n07\.1 FAIL {2}[^]*saw [^]*expected [^]*because [^]*printed {3}merging[^]*where /,
    );
    expect(out).toMatch(
      /\n {5}type error {2}\S*clock\.ts:\d+ +Type 'string' is not\s+assignable to type 'Did'\.\n {5}next [^\n]+\n$/,
    );
    const same = await run(`replay ${token}`);
    expect(same.code).toBe(1);
    expect(same.out).toMatch(/^07\.1 FAIL/);
    expect(same.out).not.toContain('the code has changed');
    expect(envelopeIn(await run(`replay ${token} envelope`))).toMatchObject({
      status: 'check_failed',
      reason: expect.stringMatching(/^check 07\.1: \w/),
      result: { check: '07.1', sameCode: true },
    });
    const other = await run(`replay ${token} of solution`);
    expect(other.code).toBe(0);
    expect(other.out).toContain('the code has changed');
  });

  it('says in a line why code cannot be loaded', async () => {
    fillSolution();
    appendFileSync(clock(), '\n}\n');
    const { code, out, err } = await run('07');
    expect({ code, err }).toEqual({ code: 1, err: '' });
    expect(out).toMatch(/\nFAIL {2}\S+clock\.ts:\d+ has a syntax error/);
    expect(out.match(NEXT)).toHaveLength(1);
    expect(out).not.toContain('type error');
  });
});

describe('somebody else', () => {
  it('is graded without a trace in the state or in files', async () => {
    fillSolution();
    rmSync(clock());
    const elsewhere = temporary();
    cpSync(join(ROOT, 'labs', LAB, 'stub'), elsewhere, { recursive: true });
    const before = readFileSync(join(home, 'state', 'labs.json'));
    expect((await run(`07 of ${elsewhere}`)).code).toBe(3);
    expect((await run('07 of reference')).code).toBe(0);
    expect((await run('07 of solution')).code).toBe(0);
    expect(readFileSync(join(home, 'state', 'labs.json'))).toEqual(before);
    expect(existsSync(clock())).toBe(false);
  });

  it('counts a path from where it was typed', async () => {
    const elsewhere = temporary();
    mkdirSync(join(elsewhere, 'ann'));
    const { code, out } = await run('07 of ann', {}, { cwd: elsewhere });
    expect(code).toBe(1);
    expect(out).toMatch(/the code in ann, .*\nFAIL {2}clock\.ts is not there/);
  });
});

describe('what is refused', () => {
  it.each([
    ['07 wach', {}, 'usage: unknown option "wach"; did you mean "watch"?'],
    ['99', {}, 'usage: this kit has no lab "99"; it has 00, 01'],
    ['07 of nowhere', {}, 'usage: of: expected a folder with clock.ts, log.ts'],
    ['replay xyz', {}, 'usage: "xyz" is not a replay token'],
    ['07 hint 07.99', {}, 'usage: there is no check 07.99'],
    [
      '07',
      { npm_config_watch: 'true' },
      'usage: npm took a flag for itself. Put -- before it, or type: npm run lab 07 watch',
    ],
  ])('%s', async (words, environment, message) => {
    const { code, out, err } = await run(words, environment);
    expect({ code, out }).toEqual({ code: 64, out: '' });
    expect(err.startsWith(message)).toBe(true);
    expect(err.match(/npm run/g)).toHaveLength(1);
    expect(err).not.toMatch(/\n\s+at /);
  });

  it('is JSON if the answer would have been', async () => {
    const { code, out, err } = await run('99 json');
    expect({ code, err }).toEqual({ code: 64, err: '' });
    expect(JSON.parse(out)).toMatchObject({ ok: false, status: 'usage' });
  });
});

describe('hints', () => {
  it('come one by one, are remembered, and end with what is left', async () => {
    const said: string[] = [];
    for (let count = 0; count < 4; count += 1) said.push((await run('07 hint 07.1')).out);
    expect(said.map((text) => text.match(/hint \d/g)?.join())).toEqual([
      'hint 1',
      'hint 2',
      'hint 3',
      'hint 1,hint 2,hint 3',
    ]);
    expect(said[1]).toMatch(/next {6}npm run lab 07\n$/);
    expect(said[2]).toMatch(/lab 07 give-up" opens[^]*next {6}npm run lab 07\n$/);
    await run('07 hint 07.2');
    expect(state()).toMatchObject({ hints: { '07.1': 3, '07.2': 1 } });
  });
});

/** The processes that a process has started. The list is empty if the system does not report them in /proc. */
const childrenOf = (pid: number): readonly number[] => {
  const tasks = `/proc/${pid}/task/${pid}/children`;
  return existsSync(tasks)
    ? readFileSync(tasks, 'utf8').trim().split(' ').filter(Boolean).map(Number)
    : [];
};
const isRunning = (pid: number): boolean => {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
};

it('what fails because of Ctrl-C is no defect: the signal is handled first', async () => {
  const program = `
    import { endOnSignals, signalsHandled } from '#labs/harness/context/signals.ts';
    endOnSignals();
    process.kill(process.pid, 'SIGINT');
    await signalsHandled();
    console.log('a defect');`;
  const words = ['--import', 'tsx', '--input-type=module', '--eval', program];
  const { ended } = launch(process.execPath, words, { cwd: ROOT });
  expect(await within('it', ended)).toEqual({ code: 130, out: '', err: '' });
});

/** Ctrl-C as a terminal does it: everybody who was started hears it, the bundler's process as well. */
const pressCtrlC = ({ child }: Started): void => void process.kill(-child.pid!, 'SIGINT');

describe('watch', () => {
  it('grades at every save, and ends with Ctrl-C and nothing left behind', async () => {
    fillSolution();
    const watching = start('07 watch', {}, { detached: true });
    await watching.said(/watching; Ctrl-C ends it[^]*PASS/);
    const whole = readFileSync(clock(), 'utf8');
    writeFileSync(clock(), `${whole}\n}\n`);
    await watching.said(/FAIL {2}\S+clock\.ts/);
    writeFileSync(clock(), whole);
    await watching.said(/PASS[^]*FAIL[^]*PASS/);
    writeFileSync(clock(), whole.replace('Math.max', 'Math.min'));
    await watching.said(/PASS[^]*FAIL[^]*PASS[^]*FAIL/);
    writeFileSync(clock(), whole);
    await watching.said(/Ctrl-C ends it\n07\.1 passes now .*\nlab 07 [^]*PASS/);
    const files = readdirSync(folder());
    const children = childrenOf(watching.child.pid!);
    pressCtrlC(watching);
    const { code, err } = await within('the end of watch', watching.ended);
    expect({ code, err }).toEqual({ code: 130, err: '' });
    await until('its children to end', () => !children.some(isRunning) || undefined);
    expect(readdirSync(folder())).toEqual(files);
    expect(readdirSync(join(home, 'state')).filter((name) => name.endsWith('.tmp'))).toEqual([]);
  });

  it('watches somebody else as well', async () => {
    const elsewhere = temporary();
    cpSync(join(ROOT, 'labs', LAB, 'stub'), elsewhere, { recursive: true });
    const watching = start(`07 watch of ${elsewhere}`);
    await watching.said(/Not started/);
    watching.child.kill('SIGINT');
    expect((await within('the end', watching.ended)).code).toBe(130);
  });
});
