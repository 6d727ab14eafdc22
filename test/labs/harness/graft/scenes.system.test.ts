/**
 * Each graft shows its own lab, and ends in that scene if the layer lacks its point. Lab 07 is in graft.system.test.ts,
 * and lab 15 in its own folder. every-graft.long.test.ts plays the solutions from lab 08 on.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import type { Edit } from '#labs/harness/grading/subject.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutantsOf, solutionOf } from '#labs/harness/matrix/subjects.ts';
import { launch, temporary, within } from '#test/support/command.ts';
import { itSampled, VARIANT } from '#test/support/variants.ts';

/** Types `npm run lab WORDS`. The text is one line, without the seconds and the next command. */
const type = async (...words: readonly string[]) => {
  const program = ['reference/start/start.mjs', 'labs/cli.ts', ...words];
  const env = { MURMURATION_STATE: temporary() };
  const { code, out, err } = await within(
    words.join(' '),
    launch(process.execPath, program, { env }).ended,
  );
  const text = out
    .replaceAll(/^ *\d+\.\d\d s |^ +next .*/gm, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
  return { code, text, err };
};

/** Grafts the solution with these edits. */
const graft = (number: string, edits: readonly Edit[] = []) => {
  const lab = findLab(number)!;
  const folder = temporary();
  for (const file of lab.files) {
    const text = edits
      .filter((edit) => edit.file === file)
      .reduce(
        (all, { find, replace }) => all.replace(find, () => replace),
        readFileSync(join(solutionOf(lab), file), 'utf8'),
      );
    writeFileSync(join(folder, file), text);
  }
  return type(number, 'graft', 'of', folder);
};

it.each([
  [
    '01',
    /ann reads \{"kind".* your node reads \{"topic".* the id (\w{16}) your node computes the id \1/,
  ],
  ['02', /returns 3 bodies .* gets 2 bytes, and returns 0 bodies .* stores a payment for "café"/],
  ['03', /accepts 33: .* 'full' to 17 callers.* 33 handled.* on ben -34.00/],
  ['04', /admits 2 and drops 498.* admits 1 and drops 499.* drops 0: ben's trust class is Partner/],
  ['05', /dora#1 over_limit .* decides nothing .* cleo#2 accepted, dora#4 accepted/],
  [
    '06',
    /id_mismatch .* signature_invalid .* accepts it .* replays it to your node your node refuses/,
  ],
])('the solution of lab %s passes its scenes', async (number, shown) => {
  const ran = await graft(number);
  expect(ran).toEqual({ code: 0, err: '', text: expect.stringMatching(shown) });
  expect(ran.text).toMatch(/all three agreed$/);
});

/** Wrong layers that are no mutants of their labs. */
const EDITS: { readonly [name: string]: readonly Edit[] } = {
  'believes-the-id': inFile('content.ts')(
    'const text = canonical(named);',
    'if (_id) return _id; const text = canonical(named);',
  ),
  'trusts-nobody': inFile('trust.ts')(
    "if (score >= 0.7) return 'Federated';",
    "return 'Isolated';",
  ),
  'forgets-the-past': inFile('past.ts')('if (counts) counting.push(entry);', ''),
  unbounded: inFile('mailbox.ts')("if (waiting.length >= capacity) return 'full';", ''),
  'loses-the-oldest': inFile('mailbox.ts')(
    'workMs = now - begunAt;',
    'if (waiting.length === capacity) waiting.shift();',
  ),
  'accepts-everything': inFile('ledger.ts')('return objection(entry) ??', "return 'accepted' ??"),
  // This quorum is right for the sizes of the swarms, and wrong for five stewards.
  'two-f-plus-one': inFile('quorum.ts')(
    'Math.floor((members + faultyMax) / 2) + 1',
    '2 * faultyMax + 1',
  ),
  'writes-nothing': inFile('store.ts')("disk.write('new', seal(text));", 'if (text) return;'),
};

/** Grafts a layer of `EDITS`, or a mutant of the lab. */
const graftWrong = async (number: string, name: string) =>
  graft(
    number,
    EDITS[name] ?? (await mutantsOf(findLab(number)!)).find((each) => each.name === name)!.edits,
  );

const WRONG_LAYERS: readonly [lab: string, layer: string, ending: RegExp][] = [
  [
    '01',
    'sorts-the-top',
    /two ids: your node writes \S+"memo".* expected: \S+"accounts".*content.ts:\d+ canonical$/,
  ],
  ['01', 'believes-the-id', /two different records have one id .*content.ts:\d+ nameOf$/],
  [
    '02',
    'length-in-one-piece',
    /length prefix your node misreads a chunk of 2 bytes: push gives .* reference \[\]$/,
  ],
  ['03', 'unbounded', /32 slots, and accepts 50 .* expected: 'full' .*mailbox.ts:\d+ post$/],
  [
    '03',
    'loses-the-oldest',
    /goes on the handler is idle, and 1 accepted message has no answer .*mailbox.ts:\d+ next$/,
  ],
  [
    '04',
    'a-second-at-once',
    /admits 10 of Zoe's 500 messages expected: 2, .*trust.ts:\d+ createLimiter$/,
  ],
  ['04', 'one-for-all', /of ben, and admits none .*trust.ts:\d+ createLimiter$/],
  ['04', 'trusts-nobody', /his class is Isolated.*trust.ts:\d+ classOf$/],
  [
    '05',
    'forgets-the-past',
    /dora#4 over_limit expected: .* balance in past.ts must give 5 \+ 3 h/,
  ],
  [
    '05',
    'accepts-everything',
    /dora#1 accepted expected: dora#1 over_limit.*ledger.ts:\d+ verdictOf$/,
  ],
  [
    '05',
    'one-arrival-one-decision',
    /expected: cleo#2 accepted, dora#4 accepted.*ledger.ts:\d+ add$/,
  ],
  ['06', 'id-is-enough', /accepts a forgery.* expected: signature_invalid.*record.ts:\d+ open$/],
  ['06', 'covers-both-dids', /a replay attack succeeds.*hello.ts:\d+ helloText$/],
  ['06', 'covers-both-nonces', /a man in the middle succeeds.*hello.ts:\d+ helloText$/],
  ['08', 'newest-only', /asks for ann (\d+)\.\.\1, .* expected: ann 2\.\..*clocks.ts:\d+ lacking$/],
  [
    '08',
    'bits-from-the-left',
    /finds only \d+ of your 363 ids in your Bloom filter.*filter.ts:\d+ fill$/,
  ],
  [
    '09',
    'first-come',
    /your balance is \+9.00 on your node, .* \+7.00 on ben .*forks.ts:\d+ standing$/,
  ],
  [
    '10',
    'writes-over-the-state',
    /killed at "write state", and after the next start the topic garden:1 is gone/,
  ],
  ['10', 'writes-nothing', /nothing changes on its disk .*store.ts:\d+ save$/],
  [
    '11',
    'newest-wins',
    /ann was at (\S+), and is back at (?!\1 )(\S+) your node has ann at \2 an attacker announces that ann is at (\S+) your node has ann at \3 your table lacks ann's true address \2, .*table.ts:\d+ places$/,
  ],
  [
    '11',
    'first-stays',
    /ann was at (\S+), and is back at (?!\1 )(\S+) your node has ann at \1 .* lacks ann's true address \2, /,
  ],
  [
    '12',
    'a-majority-is-a-majority',
    /10 agents, 3 equivocate: split: .* two states of one version$/,
  ],
  ['12', 'two-f-plus-one', /by your quorum, 3 of 5 stewards could decide/],
  [
    '13',
    'one-ambassador',
    /1 000 000 agents, .* only \d+ \d{3} of 900 000 agents ever get the update$/,
  ],
];

itSampled(WRONG_LAYERS, ([, name]) => ['sorts-the-top', 'newest-wins'].includes(name))(
  'lab %s fails with the layer %s',
  async (number, name, ending) => {
    expect(await graftWrong(number, name)).toEqual({
      code: 1,
      err: '',
      text: expect.stringMatching(ending),
    });
  },
);

it('lab 10 does not find a missing fsync, and says so', VARIANT, async () => {
  expect(await graftWrong('10', 'never-syncs')).toEqual({
    code: 0,
    err: '',
    text: expect.stringMatching(/agreed this run did not show the mistake that 10\.3 finds$/),
  });
});

itSampled([
  ['13 graft help', 'many agents in one process. It starts no node'],
  ['13 help', 'graft runs your layer in many agents in one process gate'],
  ['15 help', 'graft runs your layer in three real servers gate'],
  ['13 of solution', 'your functions in the reference'],
  ['13 graft of solution with mine', 'its checks run no other layer running the hierarchy layer'],
])('lab %s promises no node', async (words, said) => {
  const { code, text } = await type(...words.split(' '));
  expect({ code, text }).toEqual({ code: 0, text: expect.stringContaining(said) });
  expect(text).not.toContain('real node');
});
