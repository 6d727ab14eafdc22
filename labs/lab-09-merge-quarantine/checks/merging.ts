/**
 * Check 09.5 of lab 09 (merge and quarantine): `merge` must report correctly on each batch of entries, however a
 * history is cut into batches.
 */
import { check, type Check, type TraceLine } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { withoutLocation, type Located } from '#labs/harness/checks/located.ts';
import type { Random } from '#reference/sim/random.ts';
import { signs, type Entry, type Report, type Rule } from '../given.ts';
import { functionsOf, idsIn } from '../parts.ts';
import { changesTheList, disguised, inHashes } from './counting.ts';
import {
  drawHistory,
  namesText,
  notAfterRival,
  smallerHistories,
  smallest,
  untouched,
  withoutLetters,
} from './histories.ts';
import { LARGE, LONG } from './small-histories.ts';

/**
 * Fork choice rules that a learner might choose. The check passes them to `merge`, so that it does not depend on the
 * learner's own rule.
 */
export const RULES = {
  'the smallest id counts': smallest,
  'no conflicting entry counts': untouched,
  'all conflicting entries count': notAfterRival,
} as const;

export interface Delivery {
  readonly rule: keyof typeof RULES;
  readonly batches: readonly (readonly Entry[])[];
  readonly isHashed?: boolean;
  /** `held` is the same array for all batches. */
  readonly isGrowing?: boolean;
}

export const LISTS = ['accepted', 'quarantined', 'duplicates', 'displaced'] as const;

type Reported = { readonly [List in (typeof LISTS)[number]]: readonly string[] };

export interface Observed {
  readonly report: Reported;
  /** An entry that the rule got twice in one call. */
  readonly twice: string | null;
  readonly isListChanged: boolean;
}

/** The entries that the node has before the batch with the index `place`. */
export const heldBefore = ({ batches }: Delivery, place: number): readonly Entry[] => [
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

/** Each entry of the batch belongs in one of these lists. A duplicate can also be displaced. */
const FATES = ['accepted', 'quarantined', 'duplicates'] as const;

const WHY: { readonly [List in (typeof FATES)[number]]: string } = {
  accepted: 'it is new, and it counts after this batch',
  quarantined: 'it is new, and it does not count after this batch',
  duplicates: 'the node had it before this batch',
};

const wordsFor = (id: string, lists: readonly string[]): string =>
  `${id} is in ${lists.length === 0 ? 'no list' : lists.join(' and ')}`;

/** Checks that the report has an entry of the batch in the right list, and only there. */
const judgeFate = (id: string, right: Reported, found: Reported): Located | undefined => {
  const fate = FATES.find((list) => right[list].includes(id))!;
  const lists = FATES.flatMap((list) => found[list].filter((each) => each === id).map(() => list));
  if (lists.length === 1 && lists[0] === fate) return undefined;
  const words =
    ['the report does not list it', 'it is in the wrong list'][lists.length] ??
    'the report has it twice';
  return {
    entry: id,
    diagnosis:
      lists.length === 0 ? 'in-no-list' : lists.length === 1 ? 'wrong-list' : 'in-two-lists',
    headline: `${id} came in this batch, and ${words}`,
    saw: wordsFor(id, lists),
    expected: wordsFor(id, [fate]),
    because: WHY[fate],
  };
};

/** Checks that the report lists an entry as displaced exactly if it is displaced. */
const judgeDisplaced = (id: string, right: Reported, found: Reported): Located | undefined => {
  const [isDisplaced, isSaid] = [right, found].map(({ displaced }) => displaced.includes(id));
  if (isDisplaced === isSaid) return undefined;
  const [saw, expected] = [`${id} is in displaced`, `${id} is not in displaced`];
  return isDisplaced
    ? {
        entry: id,
        diagnosis: 'not-displaced',
        headline: `${id} does not count any more, and is missing from displaced`,
        saw: expected,
        expected: saw,
        because: 'it counted before this batch, and somebody was paid with it',
      }
    : {
        entry: id,
        diagnosis: 'displaced-without-a-reason',
        headline: `The report says that ${id} does not count any more, and that is wrong`,
        saw,
        expected,
        because:
          'only entries that counted before the batch, and do not count after it, are displaced',
      };
};

/** Finds an id that is in a list twice, or that does not belong in it. */
const judgeRest = (right: Reported, found: Reported): Located | undefined => {
  for (const list of LISTS) {
    const id = found[list].find(
      (each, index) => !right[list].includes(each) || found[list].indexOf(each) < index,
    );
    if (id === undefined) continue;
    return {
      entry: id,
      diagnosis: 'one-id-too-many',
      headline: right[list].includes(id)
        ? `${id} is in ${list} twice`
        : `${id.slice(0, 20)} is in ${list}, and did not come in this batch`,
      saw: `${list}: ${found[list].join(', ')}`,
      expected: `${list}: ${right[list].join(', ') || 'empty'}`,
      because: 'a list has each id once, and only displaced is about entries outside the batch',
    };
  }
  return undefined;
};

/**
 * The finding for an entry that the rule got twice. The copies look like a fork, which explains any mistake in the
 * report.
 */
const judgeCopies = (id: string): Located => ({
  entry: id,
  diagnosis: 'entry-twice',
  headline: `merge gives ${id} to standing twice, so the copies look like a fork`,
  saw: `standing gets ${id} and ${id}`,
  expected: 'standing gets each entry once',
  because: 'an entry that comes again is still one entry',
});

const textOf = ({ rule, batches }: Delivery): string =>
  `${rule}; batches: ${batches.map((batch) => namesText(batch)).join(' | ')}`;

const batchText = (batch: readonly Entry[], index: number): string =>
  `batch ${index + 1}: ${namesText(batch.map(({ id, previous }) => ({ id: previous === null ? id : `${id} after ${previous}` })))}`;

/** Each batch, and the lists of its report that are not empty. */
const describe = ({ batches }: Delivery, observed: readonly Observed[]): readonly TraceLine[] =>
  observed.flatMap(({ report }, index) => [
    { text: batchText(batches[index]!, index) },
    ...LISTS.filter((list) => report[list].length > 0).map((list) => ({
      text: `  ${list}: ${namesText(report[list].map((id) => ({ id })))}`,
    })),
  ]);

const linesUpTo = ({ batches }: Delivery, place: number): readonly TraceLine[] =>
  batches.slice(0, place + 1).map((batch, index) => ({
    text: batchText(batch, index),
    ...(index === place && { bad: true, mark: 'its report is wrong' }),
  }));

export const judgeReports = (
  delivery: Delivery,
  observed: readonly Observed[],
): Located | undefined => {
  for (const [place, batch] of delivery.batches.entries()) {
    const held = heldBefore(delivery, place);
    const right = rightReport(held, batch, RULES[delivery.rule]);
    const { report, twice } = observed[place]!;
    const findings = [
      ...batch.map(({ id }) => judgeFate(id, right, report)),
      ...[...held, ...batch].map(({ id }) => judgeDisplaced(id, right, report)),
    ];
    const wrong = findings.find((each) => each !== undefined) ?? judgeRest(right, report);
    if (!wrong) continue;
    const finding = twice === null ? wrong : judgeCopies(twice);
    const shown = {
      step: place,
      input: `the rule that merge gets: ${delivery.rule}${delivery.isGrowing ? '; held is the same array in each call, and has grown in between' : ''}`,
      trace: linesUpTo(delivery, place),
      call: `batch ${place + 1}`,
    };
    return inHashes(
      { ...finding, ...shown },
      { ...delivery, entries: [...held, ...batch] },
      'merge',
    );
  }
  return undefined;
};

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

const [FIRST, B, A] = FORK;
const AFTER_B = [signs('ann#3', 'ann#2b'), signs('ann#4', 'ann#3')];

const AWKWARD_BATCHES: readonly Delivery['batches'][] = [
  [[], [FIRST], [], [FIRST]],
  // A duplicate is displaced by its own batch; later it is a duplicate that does not count.
  [
    [FIRST, B],
    [B, A],
    [B, A],
  ],
  // A whole branch is displaced; later more comes that never counts.
  [[FIRST, B, ...AFTER_B], [A], [signs('ann#2c', 'ann#1')], [signs('ann#5', 'ann#4')]],
  [
    [FIRST, A],
    [...AFTER_B.toReversed(), B],
  ],
  // More entries begin to count than stop counting, and the batch ends with an entry of an author without a fork.
  [
    [FIRST, B, AFTER_B[0]!],
    [A, signs('ben#1'), signs('ben#2', 'ben#1', ['ann#2b', 'ann#1']), signs('cleo#1')],
  ],
  // Two authors lose entries by one batch, in which a third one signs a fork.
  [
    [FIRST, B, signs('ben#1b'), signs('ben#2', 'ben#1b')],
    [signs('ben#1a'), signs('cleo#1b'), A, signs('cleo#1a')],
    [],
  ],
];

const bySmallest = (batches: Delivery['batches']): Delivery => ({
  rule: 'the smallest id counts',
  batches,
});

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
    { rule: 'no conflicting entry counts', batches: [[FORK[0], FORK[2]], [FORK[1]]] },
    ...Array.from({ length: DELIVERIES }, (_, index) =>
      drawDelivery(
        random,
        index % 2 === 0 ? 'the smallest id counts' : 'no conflicting entry counts',
      ),
    ),
    ...(Object.keys(RULES) as Delivery['rule'][]).flatMap((rule) =>
      AWKWARD_BATCHES.map((batches) => ({ rule, batches })),
    ),
    { rule: 'no conflicting entry counts', batches: AWKWARD_BATCHES[2]!, isHashed: true },
    {
      rule: 'no conflicting entry counts',
      batches: [LONG[0]!.slice(0, -1), [...LONG[0]!.slice(0, -1), signs('ann#1b')]],
    },
    { rule: 'the smallest id counts', batches: [LARGE[2]!.slice(0, 160)] },
  ],
  probes: [
    {
      name: 'changed-batch',
      inputs: () => AWKWARD_BATCHES.slice(1).map(bySmallest),
      text: () => 'merge changes held or batch',
      judge: (_, observed: readonly Observed[]) =>
        observed.some(({ isListChanged }) => isListChanged) ? changesTheList('merge') : undefined,
    },
    {
      name: 'reused-held',
      inputs: () => [{ ...bySmallest(AWKWARD_BATCHES[2]!), isGrowing: true }],
      text: () => 'merge fails if held is the same array in each call',
    },
    {
      name: 'prefix-of-an-id',
      inputs: () => [
        bySmallest([
          [signs('ann#10')],
          [signs('ben#1'), signs('ann#1', 'ann#10')],
          [signs('ben#10', 'ben#1')],
        ]),
      ],
      text: () => 'merge confuses ids such as "ann#1" and "ann#10"',
    },
  ],
  observe(parts, delivery: Delivery): readonly Observed[] {
    const growing: Entry[] = [];
    let twice: string | null;
    const rule: Rule = (entries) => {
      const ids = new Set<string>();
      for (const { id } of entries) {
        if (ids.has(id)) twice ??= id;
        ids.add(id);
      }
      return RULES[delivery.rule](entries);
    };
    return delivery.batches.map((batch, place) => {
      const before = heldBefore(delivery, place);
      const { list, nameOf } = disguised({ ...delivery, entries: [...before, ...batch] });
      const held = delivery.isGrowing ? growing : [];
      held.splice(0, held.length, ...list.slice(0, before.length));
      const given = [held, list.slice(before.length)] as const;
      const text = JSON.stringify(given);
      twice = null;
      const report = named(`batch ${place + 1}`, () =>
        functionsOf(parts).merge(...given, rule),
      ) as Report;
      const listed = LISTS.map((name) => [name, idsIn(report?.[name])?.map(nameOf) ?? []]);
      return {
        report: Object.fromEntries(listed) as Reported,
        twice,
        isListChanged: JSON.stringify(given) !== text,
      };
    });
  },
  judge: (delivery, observed) => withoutLocation(judgeReports(delivery, observed)),
  describe,
  inputText: textOf,
  smaller: smallerDeliveries,
  proves: () =>
    `${DELIVERIES} histories of 15 entries, cut into batches, with copies and by ${Object.keys(RULES).length} rules`,
});
