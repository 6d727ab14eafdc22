/** 09.5: the report about each batch of a delivery, however it is cut. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import type { Entry, Report, Rule } from '../given.ts';
import { functionsOf, idsIn } from '../parts.ts';
import {
  drawHistory,
  signs,
  smallerHistories,
  smallest,
  untouched,
  withoutLetters,
} from './histories.ts';

/** Rules that a learner might choose. They come with the check, so that it does not depend on the learner's own. */
const RULES = { 'the smallest id counts': smallest, 'no rival counts': untouched } as const;

interface Delivery {
  readonly rule: keyof typeof RULES;
  readonly batches: readonly (readonly Entry[])[];
}

const LISTS = ['accepted', 'quarantined', 'duplicates', 'displaced'] as const;

type Reported = { readonly [List in (typeof LISTS)[number]]: readonly string[] };

interface Observed {
  readonly report: Reported;
  /** An entry that the rule got twice in one call. */
  readonly twice: string | null;
}

/** What the node has before this batch. */
const heldBefore = ({ batches }: Delivery, place: number): readonly Entry[] => [
  ...new Map(
    batches
      .slice(0, place)
      .flat()
      .map((entry) => [entry.id, entry]),
  ).values(),
];

const rightReport = (held: readonly Entry[], batch: readonly Entry[], rule: Rule): Reported => {
  const known = new Set(held.map(({ id }) => id));
  const fresh = batch.filter(({ id }) => !known.has(id));
  const [before, after] = [rule(held), rule([...held, ...fresh])];
  const ids = fresh.map(({ id }) => id);
  return {
    accepted: ids.filter((id) => after.has(id)),
    quarantined: ids.filter((id) => !after.has(id)),
    duplicates: batch.map(({ id }) => id).filter((id) => known.has(id)),
    displaced: [...before].filter((id) => !after.has(id)),
  };
};

/** An entry of the batch is in one of these. It can be displaced too, if it came before. */
const FATES = ['accepted', 'quarantined', 'duplicates'] as const;

const WHY: { readonly [List in (typeof FATES)[number]]: string } = {
  accepted: 'it is new, and it counts after this batch',
  quarantined: 'it is new, and it does not count after this batch',
  duplicates: 'the node had it before this batch',
};

const wordsFor = (id: string, lists: readonly string[]): string =>
  `${id} is in ${lists.length === 0 ? 'no list' : lists.join(' and ')}`;

/** What the report says of an entry of the batch. */
const judgeFate = (id: string, right: Reported, found: Reported): Finding | undefined => {
  const fate = FATES.find((list) => right[list].includes(id))!;
  const lists = FATES.flatMap((list) => found[list].filter((each) => each === id).map(() => list));
  if (lists.length === 1 && lists[0] === fate) return undefined;
  const [diagnosis, words] =
    lists.length === 0
      ? ['in-no-list', 'the report is silent about it']
      : lists.length === 1
        ? ['wrong-list', 'it is in the wrong list']
        : ['in-two-lists', 'the report has it twice'];
  return {
    diagnosis,
    headline: `${id} came in this batch, and ${words}`,
    saw: wordsFor(id, lists),
    expected: wordsFor(id, [fate]),
    because: WHY[fate],
  };
};

/** What the report says of an entry that was there before. */
const judgeDisplaced = (id: string, right: Reported, found: Reported): Finding | undefined => {
  const [isDisplaced, isSaid] = [right, found].map(({ displaced }) => displaced.includes(id));
  if (isDisplaced === isSaid) return undefined;
  const [saw, expected] = [`${id} is in displaced`, `${id} is not in displaced`];
  return isDisplaced
    ? {
        diagnosis: 'not-displaced',
        headline: `${id} does not count any more, and the report is silent about it`,
        saw: expected,
        expected: saw,
        because: 'it counted before this batch, and somebody was paid with it',
      }
    : {
        diagnosis: 'displaced-without-a-reason',
        headline: `The report says that ${id} does not count any more, and that is wrong`,
        saw,
        expected,
        because:
          'only entries that counted before the batch, and do not count after it, are displaced',
      };
};

/** With two copies of an entry, a rule sees a fork where none is. That explains whatever is wrong in the report. */
const judgeCopies = (id: string): Finding => ({
  diagnosis: 'entry-twice',
  headline: `merge gives ${id} to standing twice, so the copies look like rivals`,
  saw: `standing gets ${id} and ${id}`,
  expected: 'standing gets each entry once',
  because: 'an entry that comes again is still one entry',
});

const textOf = ({ rule, batches }: Delivery): string =>
  `${rule}; batches: ${batches.map((batch) => batch.map(({ id }) => id).join(' ')).join(' | ')}`;

const linesUpTo = ({ batches }: Delivery, place: number): readonly TraceLine[] =>
  batches.slice(0, place + 1).map((batch, index) => ({
    text: `batch ${index + 1}: ${batch.map(({ id, previous }) => (previous === null ? id : `${id} after ${previous}`)).join(', ')}`,
    ...(index === place && { bad: true, mark: 'its report is wrong' }),
  }));

/** Cuts a history into batches. Some entries come a second time. */
const drawDelivery = (random: Random, rule: keyof typeof RULES): Delivery => {
  const entries = drawHistory(random, 15);
  const batches: Entry[][] = [];
  for (let from = 0; from < entries.length;) {
    const to = from + 1 + random.integer(6);
    const again = entries.slice(0, from).filter(() => random.next() < 0.15);
    batches.push(random.shuffle([...entries.slice(from, to), ...again]));
    from = to;
  }
  return { rule, batches };
};

const smallerDeliveries = (delivery: Delivery): readonly Delivery[] => {
  const { batches } = delivery;
  const all = heldBefore(delivery, batches.length);
  const fewer = smallerHistories(all).map((entries) => {
    const plain = withoutLetters(entries);
    const kept = new Map(entries.map(({ id }, index) => [id, plain[index]!]));
    return batches
      .map((batch) => batch.flatMap(({ id }) => kept.get(id) ?? []))
      .filter(({ length }) => length > 0);
  });
  const shorter = batches.length > 1 ? [batches.slice(0, -1)] : [];
  return [...shorter, ...fewer].map((each) => ({ ...delivery, batches: each }));
};

const DELIVERIES = 12;
const FORK = [signs('ann#1'), signs('ann#2b', 'ann#1'), signs('ann#2a', 'ann#1')] as const;

export const mergeCheck: Check = check({
  id: '09.5',
  law: 'A report has each entry of its batch once, and each displaced entry',
  points: 12,
  place: { file: 'merge.ts', symbol: 'merge' },
  inputs: ({ random }): readonly Delivery[] => [
    { rule: 'the smallest id counts', batches: [[FORK[0]]] },
    { rule: 'the smallest id counts', batches: [[FORK[0]], [FORK[0], signs('ann#2', 'ann#1')]] },
    { rule: 'the smallest id counts', batches: [[...FORK]] },
    { rule: 'the smallest id counts', batches: [[FORK[0], FORK[1]], [FORK[2]]] },
    { rule: 'no rival counts', batches: [[FORK[0], FORK[2]], [FORK[1]]] },
    ...Array.from({ length: DELIVERIES }, (_, index) =>
      drawDelivery(random, index % 2 === 0 ? 'the smallest id counts' : 'no rival counts'),
    ),
  ],
  observe(parts, delivery): readonly Observed[] {
    return delivery.batches.map((batch, place) => {
      const held = [...heldBefore(delivery, place)];
      let twice: string | null = null;
      const rule: Rule = (entries) => {
        const ids = entries.map(({ id }) => id);
        twice ??= ids.find((id, index) => ids.indexOf(id) !== index) ?? null;
        return RULES[delivery.rule](entries);
      };
      const report = functionsOf(parts).merge(held, [...batch], rule) as Report;
      const listed = LISTS.map((list) => [list, idsIn(report?.[list]) ?? []]);
      return { report: Object.fromEntries(listed) as Reported, twice };
    });
  },
  judge(delivery, observed) {
    for (const [place, batch] of delivery.batches.entries()) {
      const held = heldBefore(delivery, place);
      const right = rightReport(held, batch, RULES[delivery.rule]);
      const { report, twice } = observed[place]!;
      const findings = [
        ...batch.map(({ id }) => judgeFate(id, right, report)),
        ...[...held, ...batch].map(({ id }) => judgeDisplaced(id, right, report)),
      ];
      const wrong = findings.find((each) => each !== undefined);
      if (!wrong) continue;
      const finding = twice === null ? wrong : judgeCopies(twice);
      return { ...finding, input: delivery.rule, trace: linesUpTo(delivery, place) };
    }
    return undefined;
  },
  inputText: textOf,
  smaller: smallerDeliveries,
  proves: () =>
    `${DELIVERIES} histories of 15 entries, cut into batches, with copies and by 2 rules`,
});
