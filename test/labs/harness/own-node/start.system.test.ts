/** `npm run node start with ...` in a clone: what a learner reads when a layer is missing, differs or fails. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { stubOf } from '#labs/harness/matrix/subjects.ts';
import { cleanUp, inProcess, resultOf, start, temporary } from '#test/support/command.ts';
import { foundCooperative } from '#test/support/cooperative.ts';
import { itSampled } from '#test/support/variants.ts';
import { folderWith } from '../capstone/capstone.ts';

afterAll(cleanUp);

const BEN = foundCooperative(1).members[0]!.signer.did;

/** A home of ann, and all solutions as her labs, with one edit. */
const learner = async (number = '05', file?: string, find = '', replace = '') => {
  const lab = findLab(number)!;
  const labs = folderWith(lab.name, file === undefined ? [] : [{ file, find, replace }]);
  const data = ['data', join(temporary(), 'home')];
  const type = (words: string) => inProcess(...words.split(' '), ...data);
  await type(`init network garden name ann members ben=${BEN}`);
  const env = { MURMURATION_LABS: labs, MURMURATION_STATE: temporary() };
  return {
    folder: join(labs, lab.name),
    type,
    start: (words = `with ${lab.layer}`) =>
      start(['node', 'start', ...words.split(' '), 'alone', 'host', '127.0.0.1', ...data], { env }),
    /** `ledger.ts:12`, for the first line with this text. */
    placeOf(text: string) {
      const lines = readFileSync(join(labs, lab.name, file!), 'utf8').split('\n');
      return `${lab.name}/${file}:${lines.findIndex((line) => line.includes(text)) + 1}`;
    },
  };
};

describe('the choice of layers', () => {
  it.each([
    ['mine', 3, 'layer_unfinished', 'none of the labs'],
    ['gosip', 64, 'usage', '"gosip" is no layer'],
    ['ledger,swarm', 64, 'usage', 'only the reference votes'],
    ['hierarchy', 64, 'usage', 'no layer of a node'],
  ])('refuses with %s', async (names, exit, status, words) => {
    const { code, out } = await (await learner()).start(`with ${names} json`).ended;
    expect(code).toBe(exit);
    expect(JSON.parse(out)).toEqual({ ok: false, status, reason: expect.stringContaining(words) });
  });

  it('runs exactly the named layers, and stops on a signal', async () => {
    const ann = await learner();
    const node = ann.start('with gossip,05');
    await node.said(/your layers: ledger, gossip\n/);
    expect(resultOf(await ann.type('status json'))).toMatchObject({
      layers: { yours: ['ledger', 'gossip'], warnings: [] },
    });
    expect((await ann.type('status')).out).toMatch(/^reference +content, .* swarm, council$/m);
    node.child.kill('SIGINT');
    expect(await node.ended).toMatchObject({ code: 0, out: expect.stringMatching(/stopped\n$/) });
  });

  it('names a task that is not written', async () => {
    const ann = await learner('01');
    cpSync(stubOf(findLab('01')!), ann.folder, { recursive: true });
    const node = ann.start();
    await Promise.race([
      node.ended,
      node.said(/Ctrl-C/).then(
        () => ann.type('pay ben 1'),
        () => {},
      ),
    ]);
    const err = expect.stringMatching(/lacks task 01\.\d.*\.ts:\d+/);
    expect(await node.ended).toMatchObject({ code: 3, err });
  });

  it('names a syntax error', async () => {
    const ann = await learner('05', 'ledger.ts', 'return decisions;', 'return decisions);');
    const err = expect.stringContaining(`${ann.placeOf('decisions);')} has a syntax error`);
    expect(await ann.start().ended).toMatchObject({ code: 1, err });
  });
});

const BEGIN = 'effects.push({ begin: current.message })';

itSampled(
  [
    [
      'throws Error: no',
      '05',
      'ledger.ts',
      'return decisions;',
      "throw new Error('no');",
      'throw new',
      0,
    ],
    [
      'may have returned a wrong value',
      '05',
      'ledger.ts',
      'return decisions;',
      '',
      '  add(entry)',
      0,
    ],
    [
      'may have returned a wrong value',
      '03',
      'mailbox.ts',
      'return decided;',
      '',
      '  next(now)',
      0,
    ],
    [
      'begins a message a second time',
      '03',
      'mailbox.ts',
      BEGIN,
      `${BEGIN}, ${BEGIN}`,
      '  next(now)',
      1,
    ],
    [
      'ends a message as failed',
      '03',
      'mailbox.ts',
      'end(current, as)',
      "end(current, 'failed')",
      '  next(now)',
      1,
    ],
    [
      'was still running after 20 s',
      '03',
      'mailbox.ts',
      'return decided;',
      'for (;;);',
      '  next(now)',
      0,
    ],
    [
      'answers a message with undefined',
      '03',
      'mailbox.ts',
      "return 'accepted';",
      '',
      '  post(now',
      0,
    ],
    [
      'does not return a Map from accounts',
      '05',
      'ledger.ts',
      'balancesOf(accepted)',
      'new Map([[undefined, 1n]])',
      '  balances:',
      0,
    ],
    [
      'was still running after 20 s',
      '07',
      'gossip.ts',
      'const id = claimedId(json);',
      'for (;;) records.open(json);',
      '  publish:',
      0,
    ],
  ],
  ([, number]) => number !== '03',
)('stops if a layer %s (lab %s)', async (words, number, file, find, replace, line, paid) => {
  const ann = await learner(number, file, find, replace);
  const node = ann.start('with mailbox,ledger,records,gossip,quarantine');
  await node.said(/Ctrl-C/);
  await ann.type('pay ben 1');
  const { code, err } = await node.ended;
  expect(code).not.toBe(0);
  expect(err).toContain(`layer_failed: Your ${findLab(number)!.layer} layer ${words}`);
  expect(err).toContain(`${ann.placeOf(line)} `);
  expect(resultOf(await ann.type('status json'))).toMatchObject({ records: paid });
  expect(await ann.type('verify')).toMatchObject({ code: 0, err: '' });
});

it('shows the progress of a slow start, and names the function', async () => {
  // Each call moves the clock by an hour, so the test needs no time.
  const slow = 'const now = performance.now() + 3.6e6; performance.now = () => now;';
  const ann = await learner('05', 'past.ts', 'const past = new', `${slow} const past = new`);
  for (const amount of [1, 2]) await ann.type(`pay ben ${amount}`);
  const node = ann.start();
  await node.said(/Ctrl-C/);
  node.child.kill('SIGKILL');
  const { err } = await node.ended;
  expect(err).toContain('starting: replayed 2 of 2 records');
  expect(err).toContain(`${ann.placeOf('balance(links')} (balance)`);
});

it('says at its start that its rule for forks differs', async () => {
  const ann = await learner('09', 'forks.ts', 'toSorted()[0]', 'toSorted().at(-1)');
  await ann.start().said(/Ctrl-C/);
  const { out } = await ann.type('status');
  expect(out).toContain('it counts ann#1b, and the reference counts ann#1a');
  expect(out).toContain(ann.placeOf('const standing'));
});

it.each([
  ["disk.rename('new', 'state');", 0],
  ['', 1],
])('keeps an opened topic for a plain start, if save has "%s"', async (rename, warnings) => {
  const ann = await learner('10', 'store.ts', "disk.rename('new', 'state');", rename);
  const node = ann.start();
  await node.said(/Ctrl-C/);
  await ann.type('open garden:plans');
  await ann.type('snapshot save');
  node.child.kill('SIGKILL');
  expect((await node.ended).err.match(/Your snapshot layer/g) ?? []).toHaveLength(warnings);
  expect((await ann.type('topics')).out).toContain('garden:plans');
});
