/** The changes of the labs that have no program for them, worked by hand in states that tell any two of them apart. */
import { expect, test } from 'vitest';
import { forkFlaws } from '#labs/harness/class/exam/questions/flaws/forks.ts';
import { gossipFlaws } from '#labs/harness/class/exam/questions/flaws/gossip.ts';
import { ledgerFlaws } from '#labs/harness/class/exam/questions/flaws/ledger.ts';
import { pullFlaws } from '#labs/harness/class/exam/questions/flaws/pull.ts';
import { quorumFlaws } from '#labs/harness/class/exam/questions/flaws/quorums.ts';

const answersIn = ({ changes, harms }, state) =>
  Object.fromEntries(
    Object.keys(changes).map((name) => [
      name,
      harms(state, changes[name]).map(({ answer }) => answer.join(': ')),
    ]),
  );

test('ann can pay 4 only if a concurrent payment to her counts', () => {
  const entries = [
    { number: 1, payer: 'ann', payee: 'cleo', hours: 4, history: [] },
    { number: 2, payer: 'ben', payee: 'ann', hours: 3, history: [] },
    { number: 3, payer: 'ben', payee: 'ann', hours: 8, history: [2] },
  ];
  const state = { balances: { ann: -8, ben: -1, cleo: 9 }, entries };
  expect(answersIn(ledgerFlaws, state)).toEqual({
    large: [],
    small: ['1: −5 and −8'],
    trusted: ['1: −5 and −8'],
    first: ['1: −5 and −8'],
    optimistic: ['1: 0 and −8'],
    refused: [],
  });
  const richer = { entries, balances: { ann: -6, ben: -1, cleo: 7 } };
  expect(ledgerFlaws.harms(richer, ledgerFlaws.changes['small']!)).toEqual([]);
  expect(ledgerFlaws.whyHarmless(richer, ledgerFlaws.changes['small']!)).toMatch(
    /only for entry 1 \(balance −6 or −3\).* 1 is accepted, 2 is accepted and 3 is refused/,
  );
});

test('two payments to ann differ in amount, payer and history', () => {
  const entries = [
    { number: 1, payer: 'ann', payee: 'cleo', hours: 4, history: [] },
    { number: 2, payer: 'cleo', payee: 'ann', hours: 5, history: [] },
    { number: 3, payer: 'ben', payee: 'ann', hours: 6, history: [2] },
  ];
  expect(answersIn(ledgerFlaws, { balances: { ann: -8, ben: 9, cleo: -1 }, entries })).toEqual({
    large: ['1: −2 and −8'],
    small: [],
    trusted: ['1: −2 and −8'],
    first: ['1: −3 and −8'],
    optimistic: [],
    refused: [],
  });
});

test('a node with the vector (3, 1, 0) gets four entries', () => {
  const entries = [
    { writer: 1, timestamp: [2, 2, 0] },
    { writer: 1, timestamp: [2, 3, 0] },
    { writer: 2, timestamp: [0, 2, 1] },
    { writer: 0, timestamp: [4, 3, 0] },
  ];
  const [gap, other, far] = ['ben#3: ben#2', 'cleo#1: ben#2', 'ann#4: ben#2, ben#3'];
  expect(answersIn(gossipFlaws, { stored: [3, 1, 0], entries })).toEqual({
    fifo: [other, far],
    gaps: [gap],
    offByOne: [other],
    sum: [gap, other],
    largest: [gap, other],
    anyCounter: [],
  });
  const large = { stored: [3, 1, 0], entries: [{ writer: 0, timestamp: [4, 0, 1] }] };
  expect(answersIn(gossipFlaws, large)).toMatchObject({ sum: ['ann#4: cleo#1'], largest: [] });
});

test('the filters of one stored entry have the bits 0 1, and 2 3', () => {
  const state = ['A 01 23', 'B 01 45', 'C 06 27', 'D 01 01', 'E 45 67', 'F 45 23', 'G 01 12'].map(
    (line, place) => {
      const [letter, ...pairs] = line.split(' ');
      return { letter, isStored: place === 0, bits: pairs.map((pair) => Array.from(pair, Number)) };
    },
  );
  expect(answersIn(pullFlaws, state)).toEqual({
    oneSalt: ['B, D, G'],
    bothFilters: ['B, D, F, G'],
    bothBits: ['C, G'],
    lowerBit: ['C'],
    notCleared: ['D, G'],
    leftOut: [],
  });
});

test('A and B tie in their amount, and B and C in their time', () => {
  const [a, b, c] = [
    { letter: 'A', amount: 9, time: 10 },
    { letter: 'B', amount: 9, time: 11 },
    { letter: 'C', amount: 3, time: 11 },
  ];
  const nodes = { ann: [a, b], ben: [b, a], cleo: [c], dan: [c] };
  expect(answersIn(forkFlaws, { entries: [a, b, c], nodes })).toEqual({
    largest: ['ann A, ben B'],
    smallest: ['ann B, ben A'],
    earliest: [],
    latest: ['ann C, cleo B', 'ann C, dan B', 'ben C, cleo B', 'ben C, dan B'],
    both: [],
    letter: [],
  });
});

test('all entries tie in their time, and A and B also in their amount', () => {
  const [a, b, c] = [9, 9, 3].map((amount, at) => ({ letter: 'ABC'[at], amount, time: 10 }));
  const nodes = { ann: [a, b], ben: [b, a], cleo: [c], dan: [c] };
  expect(answersIn(forkFlaws, { entries: [a, b, c], nodes })).toMatchObject({
    earliest: ['ann A, ben B', 'ann A, cleo C', 'ann A, dan C', 'ben B, cleo C', 'ben B, dan C'],
    both: ['ann A, ben B'],
    letter: [],
  });
});

test('16 members, of whom 2 are Byzantine, and 10 have not voted', () => {
  expect(answersIn(quorumFlaws, { n: 16, f: 2, a: 3, b: 1 })).toMatchObject({
    textbook: ['0: 2'],
    halfway: ['4: 6'],
    threeFifths: [],
  });
});

test('14 members, of whom 4 are Byzantine, and 7 have not voted', () => {
  expect(answersIn(quorumFlaws, { n: 14, f: 4, a: 2, b: 1 })).toEqual({
    majority: ['2: 3'],
    textbook: ['3: 4'],
    halfway: ['3: 4'],
    threeFifths: ['3: 4'],
    countedTwice: ['0: 1'],
    forgotten: ['4: 3'],
    twoThirds: [],
  });
});
