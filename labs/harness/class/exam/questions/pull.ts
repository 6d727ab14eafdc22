/** Lab 08 on paper: what a digest makes a node ask for, and a false positive of a Bloom filter. */
import type { Clock, Digest, Name, Tables } from '#given/lab-08-pull-protocol';
import { explainCheck } from '#labs/lab-08-pull-protocol/checks/explain.ts';
import { traceCheck } from '#labs/lab-08-pull-protocol/checks/trace.ts';
import { chip, numbered, table, timeline, type LabTemplates, type Template } from './template.ts';

const WRITERS = ['ann', 'ben'];

const digestText = (clock: Clock, hash: string): string =>
  `(${WRITERS.map((name) => clock[name]).join(', ')}), ${hash}`;

const trace: Template<Readonly<Record<string, Digest>>, Readonly<Record<string, string>>> = {
  check: traceCheck,
  pose(asked, answer) {
    const digests = Object.values(asked);
    const cases = numbered('case', digests.length);
    return {
      title: 'What a digest shows',
      minutes: 5,
      paragraphs: [
        'ann and ben each number their entries from 1. A node’s *version vector* (a, b) says that it stores the entries 1 to a of ann, and 1 to b of ben. Its *digest* is this vector, and a hash of the latest entries that it stores of both.',
        'A node that gets a peer’s digest requests exactly the entries that the two vectors prove it to lack.',
        'A dishonest writer can give two entries the same number: a *fork*. If the two digests prove that there is a fork, the node sends a *Bloom filter* of its entries, to find out which.',
        'If the digests prove neither, the node sends nothing. The five cases of the table are independent.',
      ],
      figure: table(
        ['case', 'own digest', 'peer’s digest'],
        digests.map(({ held, claimed, fingerprints: [own, peers] }, place) => [
          `${place + 1}`,
          digestText(held, own),
          digestText(claimed, peers),
        ]),
      ),
      parts: [
        {
          ask: 'What does the node send? Write “nothing”, “filter”, or for a request the writer and the first and last number.',
          points: 5,
          columns: cases,
          answer: [Object.keys(asked).map((letter) => answer[letter]!.replace('..', ' to '))],
          marking: '1 point for each right box.',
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

/** The lab calls the entries by their authors, whose initials are A to F. */
const letterOf = (name: string): string => name[0]!.toUpperCase();

const fault: Template<Tables, { readonly has: readonly Name[]; readonly lacks: Name }> = {
  check: explainCheck,
  pose({ first, second }, { has, lacks }) {
    const bitsOf = (names: readonly Name[]): readonly string[] =>
      [first, second].map((bits) =>
        [...new Set(names.flatMap((name) => bits[name].map(String)))].sort().join(', '),
      );
    return {
      title: 'A Bloom filter with a fixed salt',
      minutes: 7,
      paragraphs: [
        'A peer stores the entries A to F. A node stores some of them, and sends the peer a *Bloom filter* of 8 bits, numbered 0 to 7. All bits begin as 0, and each entry that the node stores sets two of them to 1. Which two depends on a *salt*, as the table shows.',
        'The peer sends back each entry for which at least one of the two bits is 0.',
        'A correct node changes the salt for each filter. This node has *a fault*: it always uses salt 1.',
      ],
      figure: table(
        ['entry', ...SALTS],
        (Object.keys(first) as Name[]).map((name) => [letterOf(name), ...bitsOf([name])]),
      ),
      parts: [
        {
          ask: 'Choose at most 3 entries that the node stores, and one that it lacks. *The peer must not send the lacking entry for the filter with salt 1, but must send it for the filter of the same entries with salt 2.*',
          points: 4,
          columns: ['the node stores', 'the lacking entry'],
          answer: [[has.map(letterOf).join(', '), letterOf(lacks)]],
          marking:
            'Other answers can be right: use the table on the sheet. 2 points if, with salt 1, both bits of the lacking entry are among those of the stored entries. Then 2 more if, with salt 2, at least one is not.',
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
