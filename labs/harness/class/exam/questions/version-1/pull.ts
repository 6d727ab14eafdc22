/**
 * The questions of exam version 1 for lab 08 (the pull protocol): what a node requests when it receives a digest, and a
 * false positive of a Bloom filter.
 */
import type { Clock, Digest, Name, Tables } from '#given/lab-08-pull-protocol';
import { explainCheck } from '#labs/lab-08-pull-protocol/checks/explain.ts';
import { traceCheck } from '#labs/lab-08-pull-protocol/checks/trace.ts';
import { chip, numbered, table, timeline, type LabTemplates, type Template } from '../template.ts';

const WRITERS = ['ann', 'ben'];

const digestText = (clock: Clock, hash: string): string =>
  `(${WRITERS.map((name) => clock[name]).join(', ')}), ${hash}`;

const trace: Template<Readonly<Record<string, Digest>>, Readonly<Record<string, string>>> = {
  check: traceCheck,
  pose(asked, answer) {
    // The lab uses its few hashes again in other cases, which would look like collisions.
    const digests = Object.values(asked).map((digest, place) => ({
      ...digest,
      fingerprints: digest.fingerprints.map((hash) => `${hash}${place}`),
    }));
    const cases = numbered('case', digests.length);
    return {
      title: 'What a digest shows',
      minutes: 5,
      paragraphs: [
        'The entries of ann have the numbers 1, 2, 3 and so on, and so do those of ben. A node’s *version vector* (a, b) says that it stores the entries 1 to a of ann, and 1 to b of ben. Its *digest* is this vector, and one hash of two entries: the last that it stores of each writer.',
        'A node that gets a peer’s digest compares it with its own. If the vectors show that it lacks entries, it *requests* exactly these.',
        'A dishonest writer can give two entries the same number: a *fork*. If the two digests prove that there is a fork, the node sends a *Bloom filter* of its entries.',
        'In all other cases, the node sends nothing. The five rows of the table are independent.',
      ],
      figure: table(
        ['case', 'own digest', 'peer’s digest'],
        digests.map(({ held, claimed, fingerprints: [own, peers] }, place) => [
          `${place + 1}`,
          digestText(held, own!),
          digestText(claimed, peers!),
        ]),
      ),
      parts: [
        {
          ask: 'What does the node send? Write “nothing”, “filter”, or for a request the writer and the first and last number.',
          points: 5,
          columns: cases,
          answer: [Object.keys(asked).map((letter) => answer[letter]!.replace('..', ' to '))],
          marking: '1 point for each correct box.',
        },
      ],
      run: timeline(
        'The node’s values, then the peer’s. Different hashes prove a fork only if the vectors are equal.',
        [...WRITERS, 'hash'],
        digests.map(({ held, claimed, fingerprints }, place) => ({
          text: cases[place]!,
          states: [
            ...WRITERS.map((name) =>
              chip(`${held[name]}, ${claimed[name]}`, claimed[name]! > held[name]!),
            ),
            chip(fingerprints.join(', ')),
          ],
        })),
      ),
    };
  },
};

const SALTS = numbered('salt', 2);

/** The lab names the entries after their authors, whose initials are A to F. */
const letterOf = (name: string): string => name[0]!.toUpperCase();

/** The number of right answers with two stored entries. The more there are, the sooner a student finds one. */
const rightPairs = (tables: Tables): number => {
  const names = Object.keys(tables.first);
  const pairs = names.flatMap((one, place) => names.slice(place + 1).map((other) => [one, other]));
  return pairs.flatMap((has) =>
    names.filter((lacks) => !explainCheck.judge(tables, { has, lacks })),
  ).length;
};

const fault: Template<Tables, { readonly has: readonly Name[]; readonly lacks: Name }> = {
  check: explainCheck,
  suits: (tables) => rightPairs(tables) === 2,
  pose({ first, second }, { has, lacks }) {
    const bitsOf = (names: readonly Name[]): readonly string[] =>
      [first, second].map((bits) =>
        [...new Set(names.flatMap((name) => bits[name].map(String)))].sort().join(', '),
      );
    return {
      title: 'A Bloom filter with a fixed salt',
      minutes: 7,
      paragraphs: [
        'A peer stores the entries A to F. A node stores some of them, and sends the peer a *Bloom filter* of 8 bits, numbered 0 to 7. All bits begin as 0, and each entry that the node stores sets two of them to 1. The table shows these two bits for two values of a *salt*.',
        'The peer sends back each entry for which at least one of the two bits is 0.',
        'A correct node changes the salt for each filter. This node has *a fault*: it always uses salt 1.',
      ],
      figure: table(
        ['entry', ...SALTS],
        (Object.keys(first) as Name[]).map((name) => [letterOf(name), ...bitsOf([name])]),
      ),
      parts: [
        {
          ask: 'Choose the node’s stored entries (at most 3), and one other entry that it is missing. *With salt 1 the peer must not send this missing entry, but with salt 2 it must.*',
          points: 4,
          columns: ['the node stores', 'the missing entry'],
          answer: [[has.map(letterOf).join(', '), letterOf(lacks)]],
          marking:
            'Other answers can be right: use the table on the sheet. No points if more than 3 entries are stored, or the missing one is among them. 2 points if, with salt 1, both bits of the missing entry are among those of the stored entries. Then 2 more if, with salt 2, at least one is not.',
        },
        {
          ask: 'Which bits are 1 in the filter of your stored entries?',
          points: 2,
          columns: SALTS,
          answer: [bitsOf(has)],
          marking: '1 point for each box with exactly the bits of the student’s stored entries.',
        },
      ],
      run: timeline('The bits that are 1, and then the bits that the peer tests.', SALTS, [
        ...has.map((name, place) => ({
          text: `the node adds ${letterOf(name)}`,
          states: bitsOf(has.slice(0, place + 1)).map((bits) => chip(bits)),
        })),
        {
          text: `the peer tests ${letterOf(lacks)}`,
          states: bitsOf([lacks]).map((bits, salt) =>
            chip(`${bits}: ${salt === 0 ? 'a false positive' : 'sent'}`, salt === 0),
          ),
        },
      ]),
    };
  },
};

export const pull: LabTemplates = { trace, faults: [fault] };
