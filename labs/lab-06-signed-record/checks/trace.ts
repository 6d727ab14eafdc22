/**
 * Question 06.8 of lab 06 (signed record): the learner predicts the verdicts of `open` for records of ann that ben
 * passes on and may have changed.
 */
import type { Check } from '#checkpoint';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import type { Deed, Verdict } from '../given.ts';
import { open } from '../reference/record.ts';
import { tools } from '../tools.ts';
import { drawDraft, drawPeople, idOf, recordText, sealed, signed } from '../people.ts';

const [HOURS, AUTHOR, ID, SIGNS] = [
  'changes the hours',
  'names himself as the author',
  'computes the id again',
  'signs the id',
] as const satisfies readonly Deed[];

/** The question has one record from each group. Within a group, the same mistake leads to the same wrong verdict. */
const GROUPS: readonly (readonly (readonly Deed[])[])[] = [
  [[]],
  [[HOURS], [AUTHOR]],
  [[AUTHOR, SIGNS]],
  [
    [HOURS, ID],
    [AUTHOR, ID],
  ],
  [[HOURS, ID, SIGNS], [SIGNS]],
  [
    [HOURS, AUTHOR, ID, SIGNS],
    [AUTHOR, ID, SIGNS],
  ],
];

const random = createRandom('06.8');
const people = drawPeople(random);
const draft = drawDraft(random, people);

/** The verdict of the reference. */
const verdictOf = (deeds: readonly Deed[]): Verdict => {
  let record = sealed(draft, people.ann);
  const change = (part: object): void => {
    record = { ...record, ...part };
  };
  for (const deed of deeds) {
    if (deed === HOURS) change({ body: { ...draft.body, accounts: [] } });
    if (deed === AUTHOR) change({ author: people.ben.did });
    if (deed === ID) change({ id: idOf(record) });
    if (deed === SIGNS) change({ signature: signed(people.ben, recordText(record.id)) });
  }
  return open(tools, record);
};

/** Feedback that says what to look at, without giving away the verdict. */
const WHY = {
  id: 'the id is checked first: is it the hash of the content as it is at the end?',
  author: 'look at who is named as the author at the end, and who has signed this id',
} as const;

const LETTERS = ['a', 'b', 'c', 'd', 'e', 'f'];

type Asked = { readonly [letter: string]: readonly Deed[] };

const drawAsked = (own: Random): Asked => {
  const chosen = own.shuffle(GROUPS.map((group) => own.pick(group)));
  return Object.fromEntries(LETTERS.map((letter, index) => [letter, chosen[index]!]));
};

const textOf = (deeds: readonly Deed[]): string =>
  deeds.length === 0 ? 'ben changes nothing' : `ben ${deeds.join(', then ')}`;

export const traceCheck: Check = comparing<Asked>({
  id: '06.8',
  verb: 'trace',
  law: 'You can say how a record is judged that somebody has changed on its way',
  points: 7,
  symbol: 'trace',
  form: { '*': 'string' },
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: (asked) => [asked],
  inputText: () => 'six records of ann, passed on by ben',
  partsOf: (asked, answer) =>
    LETTERS.map((letter): Part => {
      const deeds = asked[letter]!;
      const right = verdictOf(deeds);
      return {
        isRight: answer[letter] === right,
        diagnosis:
          right === 'signature_invalid' ? 'trace-signature_invalid' : 'trace-verdict-wrong',
        headline: `Wrong verdict for record ${letter}: ${textOf(deeds)}`,
        saw: answer[letter] === undefined ? 'nothing' : printed(answer[letter]),
        expected: 'another verdict',
        because: WHY[[right, answer[letter]].includes('id_mismatch') ? 'id' : 'author'],
      };
    }),
  question: (asked) => ({
    lines: [
      'ann has signed a record: she owes ben 5 hours. ben passes it on to you, but first he does something with it:',
      ...LETTERS.map((letter) => `  ${letter}  ${textOf(asked[letter]!)}`),
      'ben has his own key, and not the one of ann.',
      'What is the verdict about each: accepted, id_mismatch or signature_invalid? The id is checked first.',
    ],
  }),
  proves: 'six records, drawn for you',
});
