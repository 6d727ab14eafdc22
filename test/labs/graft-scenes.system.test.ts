/** The grafts of labs 01 to 06: each shows its own lab, and ends in that scene if the layer lacks its point. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import type { Edit } from '#labs/harness/grading/subject.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { mutantsOf, solutionOf } from '#labs/harness/matrix/subjects.ts';
import { launch, temporary, within } from '#test/support/command.ts';
import { itSampled } from '#test/support/variants.ts';

/** Grafts the solution with these edits. The text is one line, without the seconds and the next command. */
const graft = async (number: string, edits: readonly Edit[] = []) => {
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
  const words = ['reference/start/start.mjs', 'labs/cli.ts', number, 'graft', 'of', folder];
  const env = { MURMURATION_STATE: temporary() };
  const { code, out, err } = await within(
    'the graft',
    launch(process.execPath, words, { env }).ended,
  );
  const text = out
    .replaceAll(/^ *\d+\.\d\d s |^ +next .*/gm, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
  return { code, text, err };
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
};

itSampled([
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
])('lab %s fails with the layer %s', async (number, name, ending) => {
  const edits =
    EDITS[name] ?? (await mutantsOf(findLab(number)!)).find((each) => each.name === name)!.edits;
  expect(await graft(number, edits)).toEqual({
    code: 1,
    err: '',
    text: expect.stringMatching(ending),
  });
});
