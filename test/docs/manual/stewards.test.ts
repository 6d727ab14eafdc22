/** The pages on stewards agree with the code. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { NAMES_MAX, PROPOSAL_STATES, REPLACEMENT_STEPS } from '#contracts/certificates.ts';
import { wish } from '#reference/operations/council/decisions.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { until } from '#test/support/command.ts';
import { codesIn, hasTables, namesUnder, pageOf, rowsUnder, sectionOf, table } from './page.ts';
import { formulaOf, found, idIn, inOneLine, type Cooperative } from './worked.ts';

const PAGE = 'stewards';

const quorums = (): string => {
  const all = [1, 2, 3, 4, 5, 6, 7].map(quorumOf);
  return table(
    ['stewards', ...all.map(({ members }) => String(members))],
    [
      ['may lie', ...all.map(({ faultsMax }) => String(faultsMax))],
      ['quorum', ...all.map(({ votesMin }) => String(votesMin))],
    ],
  );
};

let coop: Cooperative;
let decision = '';

beforeAll(async () => {
  coop = await found('alice,bob,charlie');
  const nodes = [(await coop.start('alice')).node, (await coop.start('bob')).node];
  await until('a link', () => nodes.every((node) => node.peers().length === 1) || undefined);
  const bob = nodes[1]!.council;
  const id = idIn(await coop.show('alice', 'council propose grant charlie baseline 200'));
  await until('the vote of Alice', () => bob.view().open[0]?.voters[0]);
  await coop.show('bob', `council vote ${id}`);
  await until('the certificate', () => bob.view().accepted || undefined);
  // On a busy computer, the vote may return before its certificate. The simulator tests that it waits.
  decision = coop.block().replace(/it has enough votes.*/, 'it is certificate 1');
});
afterAll(() => coop.close());

hasTables(PAGE, { 'a decision': () => decision, quorums });

it('has every kind of decision', () => {
  const kinds = pageOf(PAGE).match(/(?<=npm run node council propose )\w+/g);
  // People type this kind as `member` without a name.
  expect(new Set([...kinds!, 'newcomers'])).toEqual(
    new Set(wish.options.map(({ shape }) => shape.kind.value)),
  );
});

it('spells each proposal as the command does', async () => {
  const { err } = await coop.run('alice', 'council propose');
  const shown = [...pageOf(PAGE).matchAll(/^ {4}npm run node council (propose .*)$/gm)];
  expect(shown).toHaveLength(7);
  for (const [, usage] of shown) expect(inOneLine(err)).toContain(`${usage} |`);
});

it.each(rowsUnder(PAGE, 'Grants'))('%s gives %s and %s', async (typed, baseline, cap) => {
  const fresh = await found();
  expect(await fresh.must('alice', `council propose ${codesIn(typed)[0]}`)).toContain(
    `bob may owe ${baseline}.00 hours, at most ${cap}.00`,
  );
});

it('only a temporary grant copies from a temporary grant', async () => {
  const text = inOneLine(sectionOf(PAGE, 'Temporary credit'));
  const copies = [...text.matchAll(/`(grant [^`]+)` gets (?:the cap )?(\d+)/g)];
  expect(copies).toHaveLength(2);
  for (const [, typed, cap] of copies) {
    const fresh = await found();
    await fresh.must('alice', `council propose ${/`(grant .+?)`/.exec(text)![1]}`);
    expect(await fresh.must('alice', `council propose ${typed}`)).toContain(`at most ${cap}.00`);
  }
});

it('has the formula of the quorum', () => {
  const [, liars = '', votes = ''] = /^ {4}f = (.*)\n {4}quorum = (.*)$/m.exec(pageOf(PAGE))!;
  const [liarsOf, votesOf] = [formulaOf(liars, 'n'), formulaOf(votes, 'n', 'f')];
  for (let members = 1; members <= 64; members++) {
    const faultsMax = liarsOf(members);
    expect({ members, faultsMax, votesMin: votesOf(members, faultsMax) }).toEqual(
      quorumOf(members),
    );
  }
});

it('explains every state of a proposal', () => {
  const states = [...PROPOSAL_STATES, 'accepted', 'refused'];
  expect(namesUnder(PAGE, 'Certificates').sort()).toEqual(states.sort());
});

it('has the steps of a replacement in their order', () => {
  expect(namesUnder(PAGE, 'A lost or stolen key')).toEqual(REPLACEMENT_STEPS);
});

it('says how much fits into one certificate', () => {
  expect(inOneLine(pageOf(PAGE))).toContain(`room for ${NAMES_MAX} names`);
});
