/** Wrong programs for lab 18. All are slips, but for those that lack the idea of a type or fail in every run. */
import { inFile, slipsOf, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';

const [counter, set, answers] = [inFile('counter.ts'), inFile('set.ts'), inFile('answers.ts')];

const MERGE_PLUS = 'Math.max(ours.plus, theirs.plus)';
const MERGE_MINUS = 'Math.max(ours.minus, theirs.minus)';
const NEW_TAG = '`${host.self}.${++state.count}`';
const OBSERVED = 'liveTags().filter((tag) => state.added[tag] === item)';
const REMOVE = `state.removed.push(...${OBSERVED});`;
const MERGE_REMOVED = '[...new Set([...state.removed, ...theirs.removed])]';
const FIRST_TIMER = "  host.setTimer('gossip', GOSSIP_INTERVAL_MS);\n  return {";
const NEXT_TIMER = "      host.setTimer('gossip', GOSSIP_INTERVAL_MS);";
const storeThenAnswer = (state: string): string =>
  `host.store(${state});\n      answer('ok');\n      gossip();`;

const NO_SLIP = { isSlip: false };

/** The chapter's table of common mistakes has this one. */
const LISTED = { listedAs: [] };

const killedBy = slipsOf('wrong-read');

export const covers: readonly string[] = ['labs/lab-18-crdts'];

const inReplicas: readonly Mutant[] = [
  ...killedBy('18.1', [
    [
      'merges-by-adding',
      'To merge two counters, add them.',
      counter(MERGE_PLUS, 'name === host.self ? ours.plus : ours.plus + theirs.plus'),
      { ...NO_SLIP, ...LISTED },
    ],
    [
      'one-maximum-for-all',
      'The larger total has seen more.',
      counter('totalsOf(host.self)', "totalsOf('all')"),
      NO_SLIP,
    ],
    [
      'subtracts-from-a-growing-count',
      'One number for each replica is enough.',
      counter('own.minus -= operation.amount', 'own.plus += operation.amount'),
      LISTED,
    ],
    [
      'takes-what-arrives',
      "A replica's latest message has its latest totals.",
      [
        ...counter('receive(_, message)', 'receive(from, message)'),
        ...counter(MERGE_PLUS, 'name === from ? theirs.plus : ours.plus'),
        ...counter(MERGE_MINUS, 'name === from ? theirs.minus : ours.minus'),
      ],
      LISTED,
    ],
    [
      'stops-at-zero',
      'A count is never below zero.',
      counter('sum + each.plus - each.minus', 'Math.max(0, sum + each.plus - each.minus)'),
    ],
    [
      'waits-for-a-peer',
      'An update is safe when another replica has it.',
      [
        ...counter("answer('ok');", 'waiting.push(answer);'),
        ...counter('  const gossip', '  const waiting = [];\n  const gossip'),
        ...counter(
          'receive(_, message) {',
          "receive(_, message) {\nfor (const each of waiting.splice(0)) each('ok');",
        ),
      ],
      { diagnosis: 'waits', ...NO_SLIP },
    ],
    [
      'sums-in-32-bits',
      'Whole numbers are integers.',
      counter('sum + each.plus - each.minus', '(sum + each.plus - each.minus) | 0'),
    ],
  ]),
  ...killedBy('18.2', [
    [
      'remove-leaves-no-trace',
      'To remove an item, delete it.',
      set(REMOVE, `for (const tag of ${OBSERVED}) delete state.added[tag];`),
      { ...NO_SLIP, ...LISTED },
    ],
    ['removes-one-tag', 'An item has one tag.', set(OBSERVED, `${OBSERVED}.slice(0, 1)`), LISTED],
    [
      'merge-overwrites-removals',
      'The sender has the newer tombstones.',
      set(MERGE_REMOVED, 'theirs.removed'),
      NO_SLIP,
    ],
    [
      'longer-list-wins',
      'The longer list of tombstones is the newer one.',
      set(
        MERGE_REMOVED,
        'theirs.removed.length > state.removed.length ? theirs.removed : state.removed',
      ),
    ],
    [
      'removes-own-tags',
      'A replica may change only what it has written.',
      set('state.added[tag] === item', 'state.added[tag] === item && tag.startsWith(host.self)'),
      NO_SLIP,
    ],
    [
      'answers-with-text',
      'A read shows the items.',
      set(
        'answer([...new Set(liveTags().map((tag) => state.added[tag]!))])',
        'answer(liveTags().map((tag) => state.added[tag]).join())',
      ),
      { diagnosis: 'malformed-answer', ...NO_SLIP },
    ],
    [
      'items-as-keys',
      'An object is a set of words.',
      set(
        '[...new Set(liveTags().map((tag) => state.added[tag]!))]',
        'liveTags().map((tag) => state.added[tag]).filter(function (item) { return !this[item] && (this[item] = true); }, {})',
      ),
      { diagnosis: 'inherited-name' },
    ],
    [
      'keeps-last-tombstones',
      'No message is a hundred removes late.',
      set(
        `${MERGE_REMOVED};`,
        `${MERGE_REMOVED};\nfor (const tag of state.removed.splice(0, state.removed.length - 100)) delete state.added[tag];`,
      ),
    ],
  ]),
  ...killedBy('18.3', [
    ['item-is-its-own-tag', 'A tombstone names the item.', set(NEW_TAG, 'item'), LISTED],
    [
      'tag-without-a-name',
      'A count makes a tag unique.',
      set(NEW_TAG, '`t${++state.count}`'),
      LISTED,
    ],
    [
      'last-writer-wins',
      'The later of an add and a remove wins.',
      [
        ...set(NEW_TAG, '`${host.now()} ${++state.count} ${host.self}`'),
        ...set(REMOVE, 'state.removed.push(`${host.now()} ${++state.count} ${item}`);'),
        ...set(
          '!state.removed.includes(tag)',
          `!state.removed.some((removal) => {
            const [[addedMs, count], [removedMs, later, item]] = [tag.split(' '), removal.split(' ')];
            return item === state.added[tag] && (removedMs - addedMs || later - count) >= 0;
          })`,
        ),
      ],
      LISTED,
    ],
    [
      'no-tag-if-present',
      'Adding an item that is there changes nothing.',
      set(
        `if (kind === 'add') state.added[${NEW_TAG}] = item;`,
        `if (kind === 'add') { if (${OBSERVED}.length === 0) state.added[${NEW_TAG}] = item; }`,
      ),
      LISTED,
    ],
  ]),
  ...killedBy('18.4', [
    ['set-pushes-once', 'A message that is sent arrives.', set(FIRST_TIMER, '  return {'), LISTED],
    [
      'counter-pushes-once',
      'One message to each replica is enough.',
      counter(FIRST_TIMER, '  return {'),
    ],
    ['timer-runs-once', 'A timer repeats by itself.', set(NEXT_TIMER, '')],
    [
      'no-timer-after-restart',
      'A timer outlives a crash.',
      counter(FIRST_TIMER, `if (!host.stored) ${FIRST_TIMER}`),
    ],
    [
      'answers-before-storing',
      'The disk can wait until the answer has left.',
      set(storeThenAnswer('state'), "answer('ok');\nhost.store(state);\ngossip();"),
      LISTED,
    ],
    [
      'sends-before-storing',
      'Only the answer has to wait for the disk.',
      counter(storeThenAnswer('totals'), "gossip();\nhost.store(totals);\nanswer('ok');"),
    ],
    [
      'tags-begin-again',
      'After a crash, tags can begin at 1 again.',
      set('  const liveTags', '  state.count = 0;\n  const liveTags'),
      LISTED,
    ],
    ['no-disk', 'The others have a copy.', counter('host.stored ?? {}', '{}')],
    [
      'sends-own-before-storing',
      'An update without an answer does not count.',
      [
        ...counter(
          "'state', totals });",
          "'state', totals: { [host.self]: totalsOf(host.self) } });",
        ),
        ...counter(storeThenAnswer('totals'), "gossip();\nhost.store(totals);\nanswer('ok');"),
      ],
      { diagnosis: 'diverges' },
    ],
    [
      'stores-visible-changes',
      'An add of what is there needs no store.',
      set(
        storeThenAnswer('state'),
        `if (kind === 'remove' || ${OBSERVED}.length < 2) ${storeThenAnswer('state')}`,
      ),
    ],
  ]),
];

/** The checks see no message, so they cannot tell the handlers of a replica apart. */
export const mutants: readonly Mutant[] = [
  ...inReplicas.map((mutant) => ({
    ...mutant,
    place: { file: mutant.edits[0]!.file, symbol: 'replica' },
  })),
  ...killedBy('18.5', [
    [
      'merges-by-union',
      'A merge keeps every live tag.',
      answers('tag in other.live ||', 'true ||'),
      { diagnosis: 'trace-wrong' },
    ],
  ]),
  ...killedBy('18.6', [
    [
      'copies-too-early',
      'Any second arrival of an add shows it.',
      answers(
        '`ask ${keeper} remove milk`, `copy ${adder} ${keeper}`',
        '`copy ${adder} ${keeper}`, `ask ${keeper} remove milk`',
      ),
      { diagnosis: 'witness-too-weak' },
    ],
  ]),
];

export const pairs: readonly MutantPair[] = [
  { names: ['subtracts-from-a-growing-count', 'tags-begin-again'] },
  { names: ['removes-one-tag', 'counter-pushes-once'] },
  { names: ['no-tag-if-present', 'answers-before-storing'] },
];
