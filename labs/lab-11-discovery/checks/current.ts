/**
 * Check 11.1 of lab 11 (discovery) tests that `current` drops each advertised address (a `Claim`) from the moment
 * `untilMs` on.
 */
import { check, type Check, type Finding } from '#checkpoint';
import { around, BEYOND, INHERITED_NAMES, WALL_CLOCK_MS } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { PEERS_MAX, type Claim, type Table } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { SLOTS_MAX } from './plays.ts';

interface Asked {
  readonly table: Table;
  readonly now: number;
  /** If set, `current` is first called with the same table and this time. */
  readonly earlierMs?: number;
}

const NAMES = ['ann', 'ben', 'cleo', 'dora', 'emil'];

const claimOf = (index: number, untilMs: number): Claim => ({
  did: NAMES[index]!,
  address: `10.0.0.${index + 1}:7001`,
  untilMs,
});

const textOf = ({ did, address, untilMs }: Claim): string =>
  `${did} at ${address} until ${literalOf(untilMs)} ms`;

const listText = (claims: readonly string[]): string =>
  claims.length > 8 ? `${claims.length} claims` : claims.join(', ') || 'an empty table';

const inputText = ({ table, now, earlierMs }: Asked): string =>
  `${listText(table.map(textOf))}; now is ${now}${earlierMs === undefined ? '' : `; the call before had the same table, and now was ${earlierMs}`}`;

/** Claims that expire at these moments. The fields of `shared` are the same in all of them. */
const endingAt = (ends: readonly number[], shared: Partial<Claim> = {}): Table =>
  ends.map((end, index) => ({ ...claimOf(index, end), ...shared }));

const FIXED: readonly Asked[] = [
  { table: endingAt([0, 1]), now: 0 },
  { table: endingAt([BEYOND.bits31, BEYOND.bits32]), now: 1_000 },
  { table: endingAt([...around(WALL_CLOCK_MS), 1_000]), now: WALL_CLOCK_MS },
  ...[{}, { address: '10.0.0.1:7001' }, { did: 'ann' }].flatMap((shared) => [
    { table: endingAt([900, 100, 200, 800], shared), now: 500 },
    { table: endingAt([100, 800, 86_400_500, 200], shared), now: 500 },
  ]),
  ...[999.5, 1_000.25, 1_000.5].map((now) => ({ table: endingAt([1_000, 1_000.5]), now })),
  { table: endingAt([1_000, 2_000]), now: 1_000, earlierMs: 999 },
  // This is the largest possible table.
  {
    table: Array.from({ length: PEERS_MAX * SLOTS_MAX }, (_, index) => ({
      did: `peer ${999 - (index % PEERS_MAX)}`,
      address: `10.0.0.${Math.floor(index / PEERS_MAX)}:7001`,
      untilMs: index === 1 ? 1_000 : 2_000,
    })),
    now: 1_000,
  },
];

const mistakeIn = ({ table, now }: Asked, kept: readonly string[]): Finding | undefined => {
  const right = table.filter(({ untilMs }) => now < untilMs).map(textOf);
  if (kept.toSorted().join() === right.toSorted().join()) return undefined;
  const late = table.find((claim) => claim.untilMs <= now && kept.includes(textOf(claim)));
  return {
    diagnosis: late ? 'believed-too-long' : 'other-claims',
    headline: late
      ? `An address of ${late.did} has expired, and is still there`
      : 'current drops, changes or repeats a claim',
    saw: listText(kept),
    expected: listText(right),
    because:
      'a claim stays as it is while now is before its untilMs, and has expired from that moment on',
  };
};

export const currentCheck: Check = check({
  id: '11.1',
  law: 'current returns a new table without the expired addresses',
  points: 8,
  place: { file: 'table.ts', symbol: 'current' },
  inputs: ({ random }): readonly Asked[] => [
    { table: [claimOf(0, 11_000)], now: 10_999 },
    { table: [claimOf(0, 11_000)], now: 11_000 },
    { table: [], now: 0 },
    ...Array.from({ length: 20 }, () => {
      const now = 1_000 + random.integer(100_000);
      const ends = NAMES.map(() => now + random.pick([-1_000, -1, 0, 1, 1_000]));
      return { table: ends.map((end, index) => claimOf(index, end)), now };
    }),
    ...FIXED,
  ],
  observe(parts, { table, now, earlierMs }: Asked) {
    const { current } = functionsOf(parts);
    const given = structuredClone(table);
    if (earlierMs !== undefined) named('the call before', () => current(given, earlierMs));
    const kept = current(given, now).map(textOf);
    return { kept, after: given.map(textOf) };
  },
  judge(asked, { kept, after }): Finding | undefined {
    const input = inputText(asked);
    if (after.join() !== asked.table.map(textOf).join()) {
      return {
        diagnosis: 'changes-the-old-table',
        headline: 'current changes the table that it gets',
        input,
        saw: `after the call, it is ${listText(after)}`,
        expected: 'a new table, and the old one as it was',
        because: 'the node compares the two tables to see which addresses have expired',
      };
    }
    const mistake = mistakeIn(asked, kept);
    return mistake && { ...mistake, input };
  },
  probes: [
    {
      name: 'inherited-name',
      inputs: () =>
        [...INHERITED_NAMES, ''].map((did) => ({
          table: endingAt([9_000, 1_000], { did }),
          now: 5_000,
        })),
      text: ({ table }: Asked) => `current fails for the DID "${table[0]!.did}"`,
    },
  ],
  smaller: ({ table, now }) =>
    table.length > NAMES.length
      ? []
      : table.map((claim) => ({ table: table.filter((each) => each !== claim), now })),
  inputText,
  proves: (count) => `${count} tables, also 1 ms before and after an address expires`,
});
