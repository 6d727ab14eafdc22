/** The word `envelope` of `sim`, `swarm`, `lab` and `grade`: one line in the shape of `node`, however they end. */
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { cleanUp, launch, MAIN, temporary, within, type Ran } from '#test/support/command.ts';
import { envelopeIn } from '#test/support/envelope.ts';

afterAll(cleanUp);

const [START] = MAIN;
const PROGRAMS: { readonly [name: string]: readonly string[] } = {
  lab: [START, 'labs/cli.ts'],
  grade: [START, 'labs/harness/class/cli.ts'],
};
const folder = temporary();
const env = { MURMURATION_LABS: join(folder, 'mine'), MURMURATION_STATE: join(folder, 'state') };

const run = (typed: string, options: readonly string[] = []): Promise<Ran> => {
  const [name = '', ...words] = typed.split(' ');
  const program = PROGRAMS[name] ?? [...MAIN, name];
  return within(typed, launch(process.execPath, [...options, ...program, ...words], { env }).ended);
};

const SMALL = 'nodes 2 partitions 0 crashes 0';

describe('the result', () => {
  it('is what json prints, and a value that is called envelope stays a value', async () => {
    const words = `sim seed envelope entries 4 ${SMALL} json`;
    const [bare, wrapped] = await Promise.all([run(words), run(`${words} envelope`)]);
    expect(JSON.parse(bare.out)).toMatchObject({ seed: 'envelope', verdict: 'held' });
    expect(wrapped).toEqual({ code: 0, out: `{"ok":true,"result":${bare.out.trim()}}\n`, err: '' });
  });

  it.each([
    [`sim entries 0 ${SMALL}`, 2, 'inconclusive', /nothing was tested/, { verdict: 'unknown' }],
    [`sim entries 0 ${SMALL} canary mint`, 1, 'canary_missed', /mint/, { canary: 'mint' }],
    ['swarm 10 seed 1 rule version-votes', 6, 'stalled', /1 of 10/, { verdict: 'partial' }],
    ['swarm 10 seed 1 rule highest-version lie forge liars 1', 1, 'law_broken', /SAFETY/, {}],
    ['lab capstone', 3, 'unfinished', /at least one lab/, { stages: [] }],
  ])('of %s comes with a status and a reason', async (words, code, status, reason, result) => {
    const ran = await run(`${words} envelope`);
    expect(ran.code).toBe(code);
    expect(envelopeIn(ran)).toMatchObject({
      status,
      reason: expect.stringMatching(reason),
      result,
    });
  });

  it.runIf(process.platform === 'linux')('stays if the disk is full after the run', async () => {
    const ran = await run('swarm 10 seed 1 svg /dev/full envelope');
    expect(ran.code).toBe(4);
    expect(envelopeIn(ran)).toMatchObject({
      status: 'store_failed',
      reason: expect.stringMatching(/The disk is full/),
      result: { ok: true },
    });
  });
});

it.each(['sim trace', 'swarm 10 fanot 3', 'lab 01 watch', 'grade 77'])(
  '%s is refused in an envelope',
  async (words) => {
    const ran = await run(`${words} envelope`);
    expect(ran).toMatchObject({ code: 64, err: '' });
    expect(envelopeIn(ran)).toEqual({ ok: false, status: 'usage', reason: expect.any(String) });
  },
);

describe.skipIf(process.platform === 'win32')('Ctrl-C', () => {
  /** Options of Node.js with which a process gets SIGINT as soon as it has so many listeners for it. */
  const interruptAt = (listeners: number): readonly string[] => [
    '--import',
    `data:text/javascript,process.on('newListener', (event) => {
      if (event === 'SIGINT' && process.listenerCount(event) === ${listeners - 1})
        process.nextTick(() => process.kill(process.pid, event));
    })`,
  ];

  it.each([
    ['sim nodes 50 entries 5000', 1, undefined],
    ['sim many 50 workers 1', 2, expect.any(Array)],
    ['swarm 100000', 2, expect.objectContaining({ verdict: 'interrupted' })],
    ['lab 01', 2, undefined],
    ['grade 01', 2, undefined],
  ])('ends %s with what it has', async (words, listeners, result: unknown) => {
    const ran = await run(`${words} envelope`, interruptAt(listeners));
    expect(ran.code).toBe(130);
    const reason = expect.any(String);
    expect(envelopeIn(ran)).toEqual({ ok: false, status: 'interrupted', reason, result });
  });
});
