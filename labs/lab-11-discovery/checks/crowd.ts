/** 11.5 and 11.6: a thousand peers that do not exist. */
import { check, type Check, type TraceLine } from '#checkpoint';
import { PEERS_MAX, type Claim, type Sighting, type Table } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { LONG_SECONDS } from './plays.ts';

const PLACE = { file: 'table.ts', symbol: 'take' };
const FAKES = 1_000;
const LIAR = '10.0.0.66';
const ANN = { did: 'ann', address: '10.0.0.1:7001' };

const fakeOf = (number: number, ttlSeconds = LONG_SECONDS): Sighting => ({
  did: `fake ${number}`,
  address: `${LIAR}:${number}`,
  ttlSeconds,
});

const peersIn = (table: Table, now: number): ReadonlySet<string> =>
  new Set(table.filter(({ untilMs }) => now < untilMs).map(({ did }) => did));

interface Crowd {
  /** How many fakes come before ann. */
  readonly before: number;
  /** ann is announced at a second address too, by the liar. */
  readonly isDoubled: boolean;
}

interface Crowded {
  readonly peersMax: number;
  /** The first fake after which there are too many peers. */
  readonly tooManyAt?: number;
  /** The first fake after which ann is gone. */
  readonly goneAt?: number;
  /** ann is announced again in the full table, and her claim does not last longer. */
  readonly isStale: boolean;
}

const crowdText = ({ before, isDoubled }: Crowd): string =>
  [
    before === 0
      ? `ann, then ${FAKES} fakes`
      : `${before} fakes, then ann, then ${FAKES - before} fakes`,
    isDoubled ? '; the liar announces ann too' : '',
  ].join('');

const crowdCheck: Check = check({
  id: '11.5',
  law: `A table has room for ${PEERS_MAX} peers, and a new peer evicts none`,
  points: 12,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly Crowd[] => [
    { before: 0, isDoubled: false },
    { before: random.integer(PEERS_MAX), isDoubled: false },
    { before: PEERS_MAX - 1, isDoubled: false },
    { before: random.integer(PEERS_MAX), isDoubled: true },
  ],
  observe(parts, { before, isDoubled }: Crowd): Crowded {
    const { take } = functionsOf(parts);
    let [table, now]: [Table, number] = [[], 0];
    const comes = (sighting: Sighting): ReadonlySet<string> => {
      now += 1;
      table = take(table, now, sighting);
      return peersIn(table, now);
    };
    let peersMax = 0;
    let tooManyAt: number | undefined;
    let goneAt: number | undefined;
    for (let number = 1; number <= FAKES; number++) {
      if (number === before + 1) {
        comes({ ...ANN, ttlSeconds: LONG_SECONDS });
        if (isDoubled) comes({ did: 'ann', address: `${LIAR}:7001`, ttlSeconds: LONG_SECONDS });
      }
      const peers = comes(fakeOf(number));
      peersMax = Math.max(peersMax, peers.size);
      if (peers.size > PEERS_MAX) tooManyAt ??= number;
      if (number > before && !peers.has('ann')) goneAt ??= number;
    }
    const endOf = (): number =>
      Math.max(0, ...table.filter(({ did }) => did === 'ann').map(({ untilMs }) => untilMs));
    const oldEnd = endOf();
    comes({ ...ANN, ttlSeconds: LONG_SECONDS });
    return {
      peersMax,
      ...(tooManyAt !== undefined && { tooManyAt }),
      ...(goneAt !== undefined && { goneAt }),
      isStale: endOf() <= oldEnd,
    };
  },
  judge(crowd, { peersMax, tooManyAt, goneAt, isStale }) {
    const input = crowdText(crowd);
    const lineOf = (number: number, text: string): readonly TraceLine[] => [
      ...(number > 1 ? [{ text: `fake ${number - 1} comes` }] : []),
      { text: `fake ${number} comes`, bad: true, mark: text },
    ];
    if (tooManyAt !== undefined) {
      return {
        diagnosis: 'no-bound',
        headline: `The table has ${peersMax} peers`,
        input,
        saw: `${peersMax} peers`,
        expected: `at most ${PEERS_MAX}`,
        because: 'one host can invent as many peers as it likes, and the node would dial them all',
        trace: lineOf(tooManyAt, `${PEERS_MAX + 1} peers`),
      };
    }
    if (goneAt !== undefined) {
      return {
        diagnosis: 'pushed-out',
        headline: `fake ${goneAt} comes, and ann is gone`,
        input,
        saw: 'ann is not in the table',
        expected: 'ann stays while her claim lasts',
        because: 'fakes cost nothing, so a liar would remove every peer in this way',
        trace: lineOf(goneAt, 'ann is gone'),
      };
    }
    if (peersMax < PEERS_MAX) {
      return {
        diagnosis: 'places-left-free',
        headline: `The table refuses peers, and has only ${peersMax}`,
        input,
        saw: `at most ${peersMax} peers`,
        expected: `${PEERS_MAX} peers`,
        because: `there is room for ${PEERS_MAX} peers, and a peer with two addresses is one peer`,
      };
    }
    if (!isStale) return undefined;
    return {
      diagnosis: 'full-for-everybody',
      headline: 'The table is full, and ann can no longer prolong her claim',
      input: `${input}; then ann is announced again`,
      saw: 'her claim ends when it would have ended before',
      expected: 'a later end',
      because: 'she is in the table already, so she needs no new place',
    };
  },
  inputText: crowdText,
  proves: () => `${FAKES} fakes, and ann among the first ${PEERS_MAX} peers`,
});

interface Expired {
  /** The last fake is over so many milliseconds before ann comes. */
  readonly afterMs: number;
  readonly ttlSeconds: number;
}

interface Refused {
  /** ann is in the table, although she comes before the end of the fakes. */
  readonly isEarly: boolean;
  /** ann is in the table if she comes after the end of the fakes. */
  readonly isLate: boolean;
  /** A claim that is over is still in the table after ann was refused. */
  readonly keepsOver: boolean;
}

const expiredText = ({ afterMs, ttlSeconds }: Expired): string =>
  `${PEERS_MAX} fakes for ${ttlSeconds} s each; ann comes ${afterMs} ms after their end`;

const roomCheck: Check = check({
  id: '11.6',
  law: 'An expired address takes no slot',
  points: 10,
  place: PLACE,
  after: ['11.2'],
  inputs: ({ random }): readonly Expired[] => [
    { afterMs: 0, ttlSeconds: 10 },
    ...Array.from({ length: 5 }, () => ({
      afterMs: random.integer(1_000),
      ttlSeconds: 1 + random.integer(120),
    })),
  ],
  observe(parts, { afterMs, ttlSeconds }: Expired): Refused {
    const { take } = functionsOf(parts);
    let table: Table = [];
    for (let number = 1; number <= PEERS_MAX; number++) {
      table = take(table, 0, fakeOf(number, ttlSeconds));
    }
    const isThereAt = (now: number): boolean =>
      peersIn(take(table, now, { ...ANN, ttlSeconds }), now).has('ann');
    const endMs = ttlSeconds * 1_000;
    const over: Claim = { did: 'fake 1', address: `${LIAR}:7001`, untilMs: 0 };
    const refusing = take([...table, over], 0, { ...ANN, ttlSeconds });
    return {
      isEarly: isThereAt(0),
      isLate: isThereAt(endMs + afterMs),
      keepsOver: refusing.some(({ untilMs }) => untilMs <= 0),
    };
  },
  judge(expired, { isEarly, isLate, keepsOver }) {
    if (isEarly) {
      return {
        diagnosis: 'no-bound',
        headline: `The table is full, and takes peer ${PEERS_MAX + 1}`,
        input: `${PEERS_MAX} fakes, and then ann, while their claims last`,
        saw: 'ann is in the table',
        expected: `at most ${PEERS_MAX} peers`,
        because: 'only a table with a limit can show which claims take a place',
      };
    }
    if (isLate && keepsOver) {
      return {
        diagnosis: 'returns-ghosts',
        headline: 'The table is full, and take returns a claim that is over',
        input: `${PEERS_MAX} fakes, one of them with a second claim that is over, and then ann`,
        saw: 'the claim that is over is still in the table',
        expected: 'only claims that are not over',
        because: 'the node dials each address in the table',
      };
    }
    if (isLate) return undefined;
    return {
      diagnosis: 'refused-by-ghosts',
      headline: 'ann is refused, although every other claim is over',
      input: expiredText(expired),
      saw: 'ann is not in the table',
      expected: `ann gets one of ${PEERS_MAX} free places`,
      because: 'take can be called before anybody has removed the claims that are over',
    };
  },
  inputText: expiredText,
  proves: (count) => `${count} full tables in which every claim was over`,
});

export const crowdChecks: readonly Check[] = [crowdCheck, roomCheck];
