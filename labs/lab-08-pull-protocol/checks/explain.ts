/**
 * Check 08.10 of lab 08 (pull protocol) is a question. The learner chooses a small log and a missing entry that the
 * node never receives if all its Bloom filters have the same salt.
 */
import type { Check, Finding, TraceLine } from '#checkpoint';
import type { Name, Places, Tables } from '#given/lab-08-pull-protocol';
import { fields, printed, witnessing } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';

const NAMES = ['ann', 'ben', 'cleo', 'dora', 'eve', 'finn'] as const satisfies readonly Name[];
const BITS = 8;
const HELD_MAX = 3;
const ROUNDS = 4;

interface Witness {
  readonly has: readonly Name[];
  readonly lacks: Name;
}

/** Sorts bit positions in ascending order, and removes duplicates. */
const inOrder = (places: readonly number[]): number[] =>
  [...new Set(places)].sort((left, right) => left - right);

const isHidden = (places: Places, { has, lacks }: Witness): boolean => {
  const set = new Set(has.flatMap((name) => places[name]));
  return places[lacks].every((place) => set.has(place));
};

/** All correct answers with a log of two entries: the missing entry is a false positive with the first salt only. */
const witnessesIn = ({ first, second }: Tables): readonly Witness[] =>
  NAMES.flatMap((lacks) =>
    NAMES.flatMap((one, index) =>
      NAMES.slice(index + 1)
        .map((other): Witness => ({ has: [one, other], lacks }))
        .filter(({ has }) => !has.includes(lacks)),
    ),
  ).filter((witness) => isHidden(first, witness) && !isHidden(second, witness));

const drawPlaces = (own: Random): Places => {
  const all = Array.from({ length: BITS }, (_, place) => place);
  const draw = () => inOrder(own.shuffle(all).slice(0, 2));
  return Object.fromEntries(NAMES.map((name) => [name, draw()])) as unknown as Places;
};

/**
 * Draws bit positions for which 1 to 3 correct answers have a log of two entries. With the first salt, no two entries
 * have the same positions.
 */
const drawTables = (own: Random): Tables => {
  for (;;) {
    const tables = { first: drawPlaces(own), second: drawPlaces(own) };
    const apart = new Set(Object.values(tables.first).map(String)).size === NAMES.length;
    const { length } = witnessesIn(tables);
    if (apart && length >= 1 && length <= 3) return tables;
  }
};

const isName = (value: unknown): value is Name => NAMES.includes(value as Name);

const read = (_: Tables, answer: unknown): { readonly witness: Witness } | Finding => {
  const { has, lacks } = fields(answer);
  const isLog = Array.isArray(has) && has.length <= HELD_MAX && has.every(isName);
  if (isLog && isName(lacks) && !has.includes(lacks)) return { witness: { has, lacks } };
  return {
    diagnosis: 'witness-no-log',
    headline: `A log has at most ${HELD_MAX} of the six entries, and one other entry is missing`,
    input: 'the log of the node',
    saw: printed(answer),
    expected: "an answer such as { has: ['ann', 'ben'], lacks: 'cleo' }",
    because:
      isLog && isName(lacks)
        ? 'a node cannot lack an entry that it has'
        : `has is a list of up to ${HELD_MAX} names from the question, and lacks is one name`,
  };
};

/**
 * Simulates up to `ROUNDS` rounds, until the missing entry arrives. With a `fault`, every round uses the first salt.
 */
const play = ({ first, second }: Tables, witness: Witness, fault?: string) => {
  const events: TraceLine[] = [];
  for (let round = 1; round <= ROUNDS; round++) {
    const isFirst = fault !== undefined || round % 2 === 1;
    const places = isFirst ? first : second;
    const set = inOrder(witness.has.flatMap((name) => places[name]));
    const hides = isHidden(places, witness);
    const salt = isFirst ? 'first' : 'second';
    events.push({
      text: `round ${round}, ${salt} salt: bits ${set.join(' ') || 'none'} are 1; ${witness.lacks} has ${places[witness.lacks].join(' ')}: ${hides ? 'a false positive' : 'it comes'}`,
    });
    if (!hides) return { harms: [], outcome: `${witness.lacks} comes in round ${round}`, events };
  }
  return { harms: [`${witness.lacks} never comes`], outcome: '', events };
};

const harming = witnessing<Tables, Witness>({
  id: '08.10',
  verb: 'explain',
  law: 'You can show an entry that never comes if each filter has the same salt',
  points: 8,
  symbol: 'explain',
  form: { has: ['string'], lacks: 'string' },
  subjects: 'nodes',
  draw: ({ own }) => [drawTables(own)],
  argumentsOf: (tables) => [tables],
  read,
  faultsOf: () => ({ shown: 'one-salt', hidden: [] }),
  play(tables, witness, fault) {
    const { harms, outcome, events } = play(tables, witness, fault);
    return { harms, outcome, events, trace: events };
  },
  wish: () => ({ text: 'an entry that never comes', isMet: () => true }),
  question: ({ first, second }) => ({
    lines: [
      'Six authors have forks, so the version vector of your node is equal to that of its peer. Only a filter can help.',
      `Here is one entry of each fork. A filter has ${BITS} bits, and each entry has 2 positions in it:`,
      '  first salt | second salt | entry',
      ...NAMES.map((name) => {
        const places = [first, second].map((table) => table[name].join(' and '));
        return `  ${[...places, name].join(' | ')}`;
      }),
      'Your node uses the first salt for every filter. One entry never comes.',
      `Which entries does the node have (at most ${HELD_MAX}), and which one does it lack?`,
      'With the second salt, the filter must show that this entry is missing.',
    ],
  }),
  proves: 'a log, on a node with one salt and on a node that changes it',
});

export const explainCheck: Check = {
  ...harming,
  inputText: () => 'the positions of six entries, with two salts',
  judge(tables, answer) {
    const finding = harming.judge(tables, answer);
    if (finding?.diagnosis === 'witness-too-strong') {
      return {
        ...finding,
        headline: 'This entry is a false positive with both salts',
        expected: 'the entry comes when the node uses the second salt',
        because:
          'your answer must show that a new salt helps, so one bit of the entry must be 0 with the second salt',
      };
    }
    if (finding?.diagnosis !== 'witness-too-weak') return finding;
    return {
      ...finding,
      headline: 'This entry comes, although each filter has the first salt',
      because: 'one of its bits is 0 in the filter, so the peer sees that it is missing',
    };
  },
};
