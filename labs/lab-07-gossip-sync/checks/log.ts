/**
 * Check 07.4 of lab 07 (gossip sync), which tests the learner's log of a topic. An entry enters the log only through
 * `add`, and only after its parents.
 */
import {
  check,
  type Check,
  type Finding,
  type Parts,
  type Place,
  type Replaceable,
  type TraceLine,
} from '#checkpoint';
import type { RecordId } from '#contracts/identifiers.ts';
import type { CreateTopicLog } from '#contracts/knowledge.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { TOPIC, write } from '#labs/harness/gossip-world/entries.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { countersOf } from '#labs/harness/gossip-world/describe-message.ts';
import { clockText, listText } from '#labs/harness/gossip-world/describe-event.ts';
import { literalOf, valueText } from '#labs/harness/world/value-text.ts';
import {
  chainOfAnn,
  clockOf,
  drawHistories,
  heldAfter,
  linksOf,
  type History,
  type Plan,
} from './histories.ts';
import { CLOCKS } from './slips.ts';
import { A_VECTOR, describeNonVector } from './vectors.ts';

/**
 * The feedback for behaviour that is wrong whatever the log stores: a changed argument, or a result of the wrong type.
 */
const SLIPS = {
  'changes-the-entry': {
    headline: 'changed the entry that it was given',
    expected: 'the entry as it was',
    because: 'an entry is signed: after any change, its signature no longer fits',
  },
  'missing-no-list': {
    headline: 'must return a list of ids',
    expected: 'a list, [] if nothing is missing',
    because: 'gossip asks for what is on this list',
  },
  'add-no-answer': {
    headline: 'must return true or false',
    expected: 'true if the log has the entry now and did not have it before, otherwise false',
    because: 'gossip stores and passes on the entries for which add returns true',
  },
  'clock-no-map': {
    headline: 'must return a Map from author to counter',
    expected: A_VECTOR,
    because: 'a digest is made of it',
  },
} as const;

interface Slip {
  readonly slip: keyof typeof SLIPS;
  readonly by: 'missing' | 'add' | 'clock';
  readonly saw: string;
}

interface Answer {
  readonly missing: readonly string[];
  readonly added: boolean;
  readonly clock: { readonly [author: string]: number };
  /** The count as a literal. */
  readonly count: string;
  readonly held: readonly string[];
}

const at = (symbol: string): Place => ({ file: 'log.ts', symbol });

/** Whether another entry with the number of this one is held. */
const isRival = (plans: readonly Plan[], held: ReadonlySet<number>, plan: Plan): boolean =>
  [...held]
    .map((index) => plans[index]!)
    .some(
      (each) => each !== plan && each.author === plan.author && each.sequence === plan.sequence,
    );

const WRONG_LABEL = /^wrong (\S+) (\(.+\))$/;

/** The name of an entry in a sentence or a list. Only the finding that the log added it says why it is invalid. */
const nameOf = (label: string): string => label.replace(WRONG_LABEL, 'invalid $1');
const namesText = (labels: readonly string[]): string => listText(labels.map(nameOf));

/** The headline for a wrong result of `missing`. */
const missingText = (
  label: string,
  parents: readonly string[],
  missing: readonly string[],
): string => {
  const name = label.replace(WRONG_LABEL, '$1');
  const twice = missing.find(
    (each, place) => parents.includes(each) && missing.indexOf(each) < place,
  );
  if (twice === undefined) return `missing() returns the wrong ids for ${name}`;
  return parents.indexOf(twice) < parents.lastIndexOf(twice)
    ? `${name} lists ${twice} twice, and missing() returns it twice`
    : `missing() returns ${twice} more than once for ${name}`;
};

type Found = Omit<Finding, 'input' | 'trace'>;

const judgeOffer = (
  { plans }: History,
  index: number,
  held: ReadonlySet<number>,
  after: ReadonlySet<number>,
  answer: Answer,
): Found | undefined => {
  const plan = plans[index]!;
  const labels = (indexes: Iterable<number>): string[] =>
    [...indexes].map((each) => plans[each]!.label).sort();
  const links = linksOf(plan);
  const lacks = labels(new Set(links.filter((link) => !held.has(link))));
  if ([...answer.missing].sort().join() !== lacks.join()) {
    return {
      diagnosis: 'missing-is-wrong',
      headline: missingText(plan.label, labels(links), answer.missing),
      saw: namesText(answer.missing),
      expected: listText(lacks),
      because:
        'gossip requests exactly the parents that the log lacks, `previous` included, each once',
      place: at('missing'),
    };
  }
  const enters = after.has(index) && !held.has(index);
  if (answer.added !== enters) {
    const why = held.has(index)
      ? 'the log has it already'
      : lacks.length > 0
        ? `it depends on ${listText(lacks)}, which the log lacks`
        : isRival(plans, held, plan)
          ? `it fits its parents, and the log keeps both branches of a fork`
          : 'it is the next of its chain, and none of its parents is missing';
    const unfit = !enters && !held.has(index) && lacks.length === 0;
    return {
      diagnosis: enters
        ? 'refuses-the-next'
        : unfit
          ? 'takes-what-does-not-follow'
          : held.has(index)
            ? 'takes-twice'
            : 'takes-over-a-hole',
      headline: enters
        ? `The log refused ${plan.label}`
        : `The log added ${plan.label.replace(WRONG_LABEL, 'the invalid entry $1 $2')}`,
      saw: `add returns ${answer.added}`,
      expected: String(enters),
      because: unfit
        ? '`previous` is by the same author and has the number before, or is null for number 1; all `parents` are by others'
        : why,
      place: at('add'),
    };
  }
  const clock = clockOf(plans, after);
  if (clockText(answer.clock) !== clockText(clock)) {
    const over = Object.entries(answer.clock).some(([name, number]) => number > (clock[name] ?? 0));
    return {
      diagnosis: over ? 'clock-over-a-hole' : 'clock-behind',
      headline: over
        ? `After ${nameOf(plan.label)} the version vector counts more than the log has`
        : `After ${nameOf(plan.label)} the version vector counts less than the log has`,
      saw: clockText(answer.clock),
      expected: clockText(clock),
      because: [...after].some((each) => isRival(plans, after, plans[each]!))
        ? 'a counter is the highest number in the log; two entries with one number count once'
        : 'a counter of 5 says that 1 to 5 are all in the log, and no later one',
      place: at('clock'),
    };
  }
  if (answer.count === String(after.size) && answer.held.join() === labels(after).join())
    return undefined;
  return {
    diagnosis: 'held-is-wrong',
    headline: `After ${nameOf(plan.label)} the log has other entries than add accepted`,
    saw: `count is ${answer.count}, and has() finds ${namesText(answer.held)}`,
    expected: `count is ${after.size}, and has() finds ${listText(labels(after))}`,
    because: 'the log has exactly the entries for which add returned true',
    place: at('add'),
  };
};

const inputOf = ({ plans, offers }: History): string =>
  `offered in this order: ${namesText(offers.map((each) => plans[each]!.label))}`;

/** Describes an input with the fields of each entry, because these matter when the code throws. */
const fieldsText = ({ plans, offers }: History): string => {
  const labelOf = (index: number): string => plans[index]!.label;
  const texts = offers.map((each) => {
    const { label, previous, parents } = plans[each]!;
    const others = parents.length > 0 ? ` and parents ${listText(parents.map(labelOf))}` : '';
    return `${nameOf(label)} with previous ${previous === null ? 'null' : labelOf(previous)}${others}`;
  });
  return `offered in this order: ${texts.join(', ')}`;
};

/** Returns the name of the calls for one offer, which labels their console output. */
const callText = ({ plans, offers }: History, place: number): string =>
  `offer ${place + 1}, ${nameOf(plans[offers[place]!]!.label)}`;

const offerText = ({ plans, offers }: History, place: number, answer: Answer): string => {
  const plan = plans[offers[place]!]!;
  const parents = linksOf(plan).map((each) => plans[each]!.label);
  const names = parents.length > 0 ? `, which references ${listText(parents)}` : '';
  return `offered ${nameOf(plan.label)}${names}: ${answer.added ? 'added' : 'refused'}, vector ${clockText(answer.clock)}`;
};

const judge = (history: History, answers: readonly (Answer | Slip)[]): Finding | undefined => {
  const { plans, offers } = history;
  const trace: TraceLine[] = [];
  let held: ReadonlySet<number> = new Set();
  for (const [place, index] of offers.entries()) {
    const after = heldAfter(plans, held, index);
    const answer = answers[place]!;
    if ('slip' in answer) {
      const { slip, by, saw } = answer;
      const { headline, ...words } = SLIPS[slip];
      const text = `offered ${nameOf(plans[index]!.label)}: ${by}() ${headline}`;
      return {
        ...words,
        diagnosis: slip === 'changes-the-entry' ? 'changes-the-entry' : 'wrong-type',
        headline: `${by}() ${headline}`,
        input: inputOf(history),
        saw,
        trace: [...trace.slice(-7), { text, bad: true }],
        place: at(by),
        call: callText(history, place),
      };
    }
    const found = judgeOffer(history, index, held, after, answer);
    trace.push({ text: offerText(history, place, answer), ...(found && { bad: true }) });
    held = after;
    if (found) {
      return {
        ...found,
        input: inputOf(history),
        trace: trace.slice(-8),
        call: callText(history, place),
      };
    }
  }
  return undefined;
};

const withRecords = (plans: readonly Plan[]): SignedRecord[] => {
  const records: SignedRecord[] = [];
  for (const { author, sequence, previous, parents, label } of plans) {
    records.push(
      write(author, {
        sequence,
        previous: previous === null ? null : records[previous]!.id,
        parents: parents.map((index) => records[index]!.id),
        memo: label,
      }),
    );
  }
  return records;
};

/** Offers the entries one by one, and stops at the first of the mistakes in `SLIPS`. */
const observeLog = (parts: Parts, history: History): readonly (Answer | Slip)[] => {
  const { plans, offers } = history;
  const { create } = parts['log'] as { create: CreateTopicLog };
  const log = create(TOPIC);
  const records = withRecords(plans);
  const labelOf = (id: RecordId): string =>
    plans[records.findIndex((record) => record.id === id)]?.label ??
    (typeof id === 'string' ? 'something else' : valueText(id));

  const offer = (record: SignedRecord): Answer | Slip => {
    const text = JSON.stringify(record);
    const change = (by: Slip['by']): Slip | undefined => {
      const links = [record.previous, ...record.parents].filter((id) => id !== null).map(labelOf);
      const saw = `afterwards it references ${listText(links)}`;
      return JSON.stringify(record) === text ? undefined : { slip: 'changes-the-entry', by, saw };
    };
    const missing: unknown = log.missing(record);
    if (!Array.isArray(missing))
      return { slip: 'missing-no-list', by: 'missing', saw: valueText(missing) };
    const changed = change('missing');
    if (changed) return changed;
    const added: unknown = log.add(record);
    if (typeof added !== 'boolean')
      return { slip: 'add-no-answer', by: 'add', saw: valueText(added) };
    const clock = log.clock();
    const saw = describeNonVector(clock);
    if (saw !== undefined) return { slip: 'clock-no-map', by: 'clock', saw };
    const held = records.filter(({ id }) => log.has(id)).map(({ id }) => labelOf(id));
    return (
      change('add') ?? {
        missing: missing.map(labelOf),
        added,
        clock: countersOf(clock),
        count: literalOf(log.count),
        held: held.sort(),
      }
    );
  };

  const answers: (Answer | Slip)[] = [];
  for (const [place, index] of offers.entries()) {
    const answer = named(callText(history, place), () => offer(records[index]!));
    answers.push(answer);
    if ('slip' in answer) break;
  }
  return answers;
};

/** Later checks may replace a faulty log with the reference's, if it at least accepts and stores a simple chain. */
export const LOG: Replaceable = {
  file: 'log.ts',
  symbols: ['create'],
  checks: ['07.4'],
  hasTheIdea(parts) {
    const log = (parts['log'] as { create: CreateTopicLog }).create(TOPIC);
    return withRecords(chainOfAnn(3)).every(
      (record) => !log.has(record.id) && log.add(record) && log.has(record.id),
    );
  },
};

export const logChecks: readonly Check[] = [
  check({
    id: '07.4',
    law: 'An entry enters only after its parents; a gap does not advance the vector',
    points: 7,
    place: at('add'),
    uses: CLOCKS,
    inputs: ({ random }) => drawHistories(random),
    // Each input gets a fresh copy of the code, because state outside `create` is judged by 07.8.
    observe: (parts, history: History, _, load) =>
      observeLog(load ? quietly(load) : parts, history),
    judge,
    inputText: fieldsText,
    describe: (history, answers) =>
      answers.flatMap((answer, place) =>
        'slip' in answer ? [] : [{ text: offerText(history, place, answer) }],
      ),
    smaller: (history) =>
      history.offers.map((_, place) => ({
        ...history,
        offers: history.offers.filter((__, each) => each !== place),
      })),
    proves: (tried) =>
      `${tried} histories of 3 authors in any order, with forks and every kind of invalid entry`,
  }),
];
