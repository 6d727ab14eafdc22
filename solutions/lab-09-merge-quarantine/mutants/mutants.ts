/** Mutants of lab 09: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inForks = inFile('forks.ts');
const inInbox = inFile('inbox.ts');
const inMerge = inFile('merge.ts');
const inAnswers = inFile('answers.ts');

const WINNERS = 'new Set(forks.map((fork) => fork.toSorted()[0]))';
const COUNTS = '(entry) => !isAfterFork(entry) && (winners.has(entry.id) || !rivals.has(entry.id))';

const ADDED = 'slots = [...slots, { at: now, item }].slice(-itemsMax);';
const KNOWN = 'if (slots.some((slot) => slot.item.key === item.key)) return;';

export const mutants: readonly Mutant[] = [
  // Wrong forks and wrong rules: 09.1 to 09.4.
  {
    name: 'neighbours-only',
    misconception: 'Rivals come directly after each other.',
    edits: inForks(
      `  families(entries)
    .filter((family) => family.length > 1)
    .map((family) => family.map(({ id }) => id));`,
      `  entries.flatMap((entry, place) => {
    const next = entries[place + 1];
    const isFork = next?.author === entry.author && next.previous === entry.previous;
    return isFork && families([entry, next]).length === 1 ? [[entry.id, next.id]] : [];
  });`,
    ),
    killedBy: '09.1',
    diagnosis: 'fork-overlooked',
  },
  {
    name: 'null-is-an-entry',
    misconception: 'Entries with the same previous are rivals, and null is the same as null.',
    edits: inForks(
      'families(entries)',
      "families(entries.map((entry) => ({ ...entry, author: '' })))",
    ),
    killedBy: '09.1',
    diagnosis: 'fork-invented',
  },
  {
    name: 'a-fork-has-two',
    misconception: 'A fork has two branches.',
    edits: inForks('family.length > 1', 'family.length === 2'),
    killedBy: '09.1',
    diagnosis: 'fork-overlooked',
  },
  {
    name: 'a-first-entry-has-no-rival',
    misconception: 'A fork needs an entry before it.',
    edits: inForks('family.length > 1', 'family.length > 1 && family[0]!.previous !== null'),
    killedBy: '09.1',
    diagnosis: 'fork-overlooked',
  },
  {
    name: 'first-come',
    misconception: 'The entry that came first counts, because the second one is the fraud.',
    edits: inForks(WINNERS, 'new Set(forks.map((fork) => fork[0]))'),
    killedBy: '09.2',
    diagnosis: 'order-decides',
  },
  {
    name: 'last-come',
    misconception: 'The newest entry replaces the older one, as in a database.',
    edits: inForks(WINNERS, 'new Set(forks.map((fork) => fork.at(-1)))'),
    killedBy: '09.2',
    diagnosis: 'order-decides',
  },
  {
    name: 'keeps-its-word',
    misconception: 'A payment that counted once goes on counting.',
    edits: [
      ...inForks(
        'export const standing',
        'const decided = new Set<string>();\n\nexport const standing',
      ),
      ...inForks(
        WINNERS,
        `new Set(
    forks.map((fork) => fork.find((id) => decided.has(id)) ?? fork.toSorted()[0]),
  )`,
      ),
      ...inForks(
        '  return new Set(counting.map(({ id }) => id));',
        '  for (const { id } of counting) decided.add(id);\n  return new Set(counting.map(({ id }) => id));',
      ),
    ],
    killedBy: '09.2',
    diagnosis: 'order-decides',
  },
  {
    name: 'compares-two',
    misconception: 'A fork has two rivals, so the smaller one of the first two counts.',
    edits: inForks(WINNERS, 'new Set(forks.map((fork) => fork.slice(0, 2).toSorted()[0]))'),
    killedBy: '09.2',
    diagnosis: 'order-decides',
  },
  {
    name: 'reads-the-last-letter',
    misconception: 'Rivals differ in the last letter of their ids.',
    edits: inForks(
      WINNERS,
      `new Set(
    forks.map((fork) => fork.toSorted((left, right) => left.charCodeAt(left.length - 1) - right.charCodeAt(right.length - 1))[0]),
  )`,
    ),
    killedBy: '09.2',
    diagnosis: 'reads-ids',
  },
  {
    name: 'sorts-in-place',
    misconception: 'A list that a function gets belongs to this function.',
    edits: inForks(
      '  const forks = forksIn(entries);',
      `  (entries as Entry[]).sort((left, right) => (left.id < right.id ? -1 : 1));
  const forks = forksIn(entries);`,
    ),
    killedBy: '09.2',
    diagnosis: 'changes-the-list',
  },
  {
    name: 'reads-the-number',
    misconception: 'The id of an entry says which place it has in the chain.',
    edits: [
      ...inForks(
        '  const isAfterFork',
        `  const numberOf = (id: string): number => Number.parseInt(id.split('#')[1]!);
  const isAfterFork`,
      ),
      ...inForks(
        `({ previous }: Entry): boolean => {
    let id = previous;
    while (id !== null && !rivals.has(id)) id = previousOf.get(id)!;
    return id !== null;
  };`,
        `({ id, author }: Entry): boolean =>
    entries.some(
      (other) =>
        other.author === author &&
        rivals.has(other.id) &&
        previousOf.has(id) &&
        !(numberOf(id) <= numberOf(other.id)),
    );`,
      ),
    ],
    killedBy: '09.3',
    diagnosis: 'reads-ids',
  },
  {
    name: 'others-lose-too',
    misconception: 'An entry that was paid with a lost one is worth nothing either.',
    edits: inForks(
      COUNTS,
      `(entry) =>
      !isAfterFork(entry) &&
      (winners.has(entry.id) || !rivals.has(entry.id)) &&
      entry.parents.every((id) => winners.has(id) || !rivals.has(id))`,
    ),
    killedBy: '09.3',
    diagnosis: 'others-lose',
  },
  {
    name: 'bans-the-liar',
    misconception: 'Nothing that a liar has ever signed can be trusted.',
    edits: inForks(
      COUNTS,
      '({ author }) => !entries.some((other) => other.author === author && rivals.has(other.id))',
    ),
    killedBy: '09.3',
    diagnosis: 'earlier-entry-lost',
  },
  {
    name: 'winner-goes-on',
    misconception: 'The winner counts, so what comes after it counts too.',
    edits: inForks('!rivals.has(id)) id =', '(!rivals.has(id) || winners.has(id))) id ='),
    killedBy: '09.4',
    diagnosis: 'goes-on-after-a-fork',
  },
  {
    name: 'longest-branch',
    misconception: 'The longest branch counts, as in Bitcoin.',
    edits: [
      ...inForks(
        WINNERS,
        `new Set(
    forks.map((fork) => fork.toSorted().sort((left, right) => lengthOf(right) - lengthOf(left))[0]),
  )`,
      ),
      ...inForks(
        '  const winners',
        `  const lengthOf = (id: string): number =>
    1 + Math.max(0, ...entries.filter(({ previous }) => previous === id).map((next) => lengthOf(next.id)));
  const winners`,
      ),
    ],
    killedBy: '09.4',
    diagnosis: 'counts-again',
  },
  {
    name: 'most-people-have-seen-it',
    misconception: 'The rival counts that most people have seen, as in a vote.',
    edits: [
      ...inForks(
        WINNERS,
        `new Set(
    forks.map((fork) => fork.toSorted().sort((left, right) => votesOf(right) - votesOf(left))[0]),
  )`,
      ),
      ...inForks(
        '  const winners',
        `  const votesOf = (id: string): number =>
    entries.filter(({ parents }) => parents.includes(id)).length;
  const winners`,
      ),
    ],
    killedBy: '09.4',
    diagnosis: 'counts-again',
  },
  {
    name: 'stops-the-next-one-only',
    misconception: 'The entry directly after a rival does not count, and that is enough.',
    edits: inForks(
      'while (id !== null && !rivals.has(id)) id = previousOf.get(id)!;\n    return id !== null;',
      'return id !== null && rivals.has(id) && previousOf.has(id);',
    ),
    killedBy: '09.4',
    diagnosis: 'goes-on-after-a-fork',
  },

  // Wrong reports: 09.5.
  {
    name: 'looks-at-the-batch-only',
    misconception: 'A report about a batch is about the entries of this batch.',
    edits: inMerge('[...before].filter((id) => !after.has(id))', '[]'),
    killedBy: '09.5',
    diagnosis: 'not-displaced',
  },
  {
    name: 'judges-the-batch-alone',
    misconception: 'The older entries have been judged already.',
    edits: inMerge('standing([...held, ...fresh])', 'new Set([...before, ...standing(fresh)])'),
    killedBy: '09.5',
    diagnosis: 'not-displaced',
  },
  {
    name: 'copies-are-rivals',
    misconception: 'With the batch, a node has both lists, one after the other.',
    edits: inMerge('standing([...held, ...fresh])', 'standing([...held, ...batch])'),
    killedBy: '09.5',
    diagnosis: 'entry-twice',
  },
  {
    name: 'accepts-duplicates',
    misconception: 'An entry that counts is accepted, also if it came before.',
    edits: inMerge('accepted: ids', 'accepted: batch.map(({ id }) => id)'),
    killedBy: '09.5',
    diagnosis: 'in-two-lists',
  },
  {
    name: 'displaces-what-never-counted',
    misconception: 'Every older entry that does not count is displaced.',
    edits: inMerge('[...before].filter', '[...known].filter'),
    killedBy: '09.5',
    diagnosis: 'displaced-without-a-reason',
  },
  {
    name: 'says-nothing-of-copies',
    misconception: 'Nothing happens to an entry that was there, so there is nothing to report.',
    edits: inMerge('.filter((id) => known.has(id))', '.filter(() => false)'),
    killedBy: '09.5',
    diagnosis: 'in-no-list',
  },

  // Wrong inboxes: 09.6 to 09.8. The first ones are faults of the original system.
  {
    name: 'never-full',
    misconception: 'Items leave after seven days, so there are never many.',
    edits: inInbox('.slice(-itemsMax)', '.slice(-itemsMax * ttlMs)'),
    killedBy: '09.6',
    diagnosis: 'fuller-than-its-limit',
  },
  {
    name: 'keeps-the-old-ones',
    misconception: 'If there is no room, the new item cannot come in.',
    edits: inInbox('.slice(-itemsMax)', '.slice(0, itemsMax)'),
    killedBy: '09.6',
    diagnosis: 'wrong-item-left',
  },
  {
    name: 'sorts-by-time',
    misconception: 'The clock says which item is the oldest.',
    edits: inInbox(
      ADDED,
      'slots = [...slots, { at: now, item }].sort((left, right) => left.at - right.at).slice(-itemsMax);',
    ),
    killedBy: '09.6',
    diagnosis: 'clock-decides',
  },
  {
    name: 'oldest-first',
    misconception: 'A list is shown in the order in which it was made.',
    edits: inInbox(
      '        .map(({ item }) => item)\n        .reverse()',
      '.map(({ item }) => item)',
    ),
    killedBy: '09.6',
    diagnosis: 'other-order',
  },
  {
    name: 'one-inbox-for-all',
    misconception: 'There is one inbox, so its items can be outside.',
    edits: [
      ...inInbox(
        'export const createInbox',
        'let slots: readonly Slot[] = [];\n\nexport const createInbox',
      ),
      ...inInbox(
        '{ itemsMax, ttlMs }, saved = []) => {\n  let slots = saved;',
        '{ itemsMax, ttlMs }, saved) => {\n  if (saved !== undefined) slots = saved;',
      ),
    ],
    killedBy: '09.6',
    diagnosis: 'state-outside-create',
  },
  {
    name: 'seven-days-from-the-start',
    misconception: 'The time of an item begins when the program begins.',
    edits: inInbox(
      'const live = (now: number) => slots.filter(({ at }) => now < at + ttlMs);',
      `let beganAt: number | undefined;
  const live = (now: number) => {
    beganAt ??= now;
    const since = saved.length === 0 ? 0 : beganAt;
    return slots.filter(({ at }) => now < Math.max(at, since) + ttlMs);
  };`,
    ),
    killedBy: '09.7',
    diagnosis: 'stays-too-long',
  },
  {
    name: 'empty-after-a-restart',
    misconception: 'An inbox is in memory, and memory is empty after a restart.',
    edits: inInbox('let slots = saved;', 'let slots = saved.slice(0, 0);'),
    killedBy: '09.7',
    diagnosis: 'lost-by-a-restart',
  },
  {
    name: 'never-old',
    misconception: 'Old items leave when there are too many.',
    edits: inInbox('now < at + ttlMs', 'now + ttlMs > at'),
    killedBy: '09.7',
    diagnosis: 'stays-too-long',
  },
  {
    name: 'adds-up-the-time',
    misconception: 'Only the time that has really passed counts, whatever the clock shows.',
    edits: inInbox(
      'const live = (now: number) => slots.filter(({ at }) => now < at + ttlMs);',
      `let last = 0;
  const live = (now: number) => {
    const backMs = Math.max(0, last - now);
    last = now;
    slots = slots.map(({ at, item }) => ({ at: at - backMs, item }));
    return slots.filter(({ at }) => now < at + ttlMs);
  };`,
    ),
    killedBy: '09.7',
    diagnosis: 'leaves-too-early',
  },
  {
    name: 'only-the-head-leaves',
    misconception: 'The item that came first also expires first.',
    edits: inInbox(
      'const live = (now: number) => slots.filter(({ at }) => now < at + ttlMs);',
      `const live = (now: number) => {
    const rest = [...slots];
    while (rest[0] && now >= rest[0].at + ttlMs) rest.shift();
    return rest;
  };`,
    ),
    killedBy: '09.7',
    diagnosis: 'stays-too-long',
  },
  {
    name: 'saves-the-list',
    misconception: 'What the operator sees is what has to be saved.',
    edits: inInbox('save: () => slots', 'save: () => slots.toReversed()'),
    killedBy: '09.7',
    diagnosis: 'restart-forgets-the-order',
  },
  {
    name: 'stored-by-id',
    misconception: 'An id is the name of one entry, so there is one item for each id.',
    edits: inInbox('slot.item.key === item.key', 'slot.item.id === item.id'),
    killedBy: '09.8',
    diagnosis: 'forgery-replaces',
  },
  {
    name: 'every-copy-is-an-item',
    misconception: 'Each claim that comes is a new item.',
    edits: inInbox(KNOWN, ''),
    killedBy: '09.8',
    diagnosis: 'same-claim-twice',
  },
  {
    name: 'knows-it-already',
    misconception: 'A claim that was in the inbox once needs no second look.',
    edits: inInbox(`slots = live(now);\n      ${KNOWN}`, `${KNOWN}\n      slots = live(now);`),
    killedBy: '09.8',
    diagnosis: 'kept-out-for-ever',
  },
  {
    name: 'copies-start-again',
    misconception: 'The last time at which a claim came is the one that counts.',
    edits: inInbox(KNOWN, 'slots = slots.filter((slot) => slot.item.key !== item.key);'),
    killedBy: '09.8',
    diagnosis: 'copy-renews',
  },
  {
    name: 'makes-room-first',
    misconception: 'If the inbox is full, the oldest item leaves, whatever comes.',
    edits: inInbox(KNOWN, `if (slots.length === itemsMax) slots = slots.slice(1);\n      ${KNOWN}`),
    killedBy: '09.8',
    diagnosis: 'copy-pushes-out',
  },

  // Wrong answers: 09.9 and 09.10.
  {
    name: 'adds-everything-up',
    misconception: 'After they have met, all payments count.',
    edits: inAnswers('of countingIn(payments)', 'of payments'),
    killedBy: '09.9',
    diagnosis: 'trace-together',
  },
  {
    name: 'one-meeting-is-enough',
    misconception: 'Two nodes with other entries disagree, and that shows it.',
    edits: inAnswers('...meetings]', '...meetings.slice(0, 1)]'),
    killedBy: '09.10',
    diagnosis: 'witness-too-strong',
  },
  {
    name: 'gives-both-to-one-node',
    misconception: 'If two nodes count the same entry, they have the same entries.',
    edits: inAnswers('...meetings]', '`give ${rival} ${node}`, `give ${rival} ${third}`]'),
    killedBy: '09.10',
    diagnosis: 'witness-too-strong',
  },
  {
    name: 'the-wrong-one-first',
    misconception: 'It does not matter who gets which entry.',
    edits: [
      ...inAnswers('`give ${entry} ${node}`', '`give ${rival} ${node}`'),
      ...inAnswers('`give ${rival} ${second}`', '`give ${entry} ${second}`'),
    ],
    killedBy: '09.10',
    diagnosis: 'witness-of-another-harm',
  },
];
