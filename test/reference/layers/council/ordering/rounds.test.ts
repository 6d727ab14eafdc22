/** The rounds of ordering, alone: one value is decided, whatever liars sign and whenever ballots arrive. */
import { describe, expect, test } from 'vitest';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import {
  decisionIn,
  nextMove,
  type Ballot,
  type Ballots,
  type Voter,
} from '#reference/layers/council/ordering/rounds.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { createRandom } from '#reference/sim/random.ts';

const VALUES = ['x', 'y', 'z'] as RecordId[];
const [x, y] = VALUES as [RecordId, RecordId];
const namesOf = (count: number) => Array.from({ length: count }, (_, at) => `s${at}` as Did);

describe('a steward among four', () => {
  const stewards = namesOf(4);
  /** `'xx y'`: in round 0, stewards 0 and 1 are for x, and steward 3 is for y. */
  const ballotsOf = (rounds: readonly string[]): Ballot[] =>
    rounds.flatMap((values, round) =>
      values
        .split('')
        .flatMap((value, at) =>
          value === ' ' ? [] : { steward: stewards[at]!, round, value: value as RecordId },
        ),
    );
  const moveOf = (prevotes: string[], precommits: string[], voter: Partial<Voter> = {}) =>
    nextMove(
      { stewards, quorum: 3, prevotes: ballotsOf(prevotes), precommits: ballotsOf(precommits) },
      { self: stewards[0]!, candidates: [y, x], canPropose: false, elapsedMs: () => 1e9, ...voter },
    );

  test('follows a prevote in round 0, and precommits however late it comes', () => {
    expect(moveOf([' x'], [])).toEqual({ move: 'prevote', round: 0, value: x });
    expect(moveOf(['xxx'], [])).toEqual({ move: 'precommit', round: 0, value: x });
    expect(moveOf(['xxx'], ['x'])).toBeUndefined();
  });

  test('does not follow a prevote for a value that it has not found valid', () => {
    expect(moveOf([' z'], [])).toEqual({ move: 'prevote', round: 0, value: y });
    expect(moveOf([' z'], [], { candidates: [] })).toBeUndefined();
    expect(moveOf([' z'], [], { candidates: [], canPropose: true })).toEqual({ move: 'propose' });
  });

  test('keeps its lock against the leader, until a later round has prepared another value', () => {
    expect(moveOf(['xxxy', ' y'], ['x'])).toEqual({ move: 'prevote', round: 1, value: x });
    const later = moveOf(['xxxy', 'xyyy', '  y'], ['x']);
    expect(later).toEqual({ move: 'prevote', round: 2, value: y });
  });

  test('precommits in no round that it has left', () => {
    expect(moveOf(['xxxy', 'y'], [], { elapsedMs: () => 0 })).toBeUndefined();
  });

  test('waits twice as long in each contested round', () => {
    const contested = (rounds: number) => Array.from({ length: rounds }, () => 'xxyy');
    const waits = [1, 2, 3].map((rounds) => moveOf(contested(rounds), [], { elapsedMs: () => 0 }));
    expect(waits).toEqual([1_000, 2_000, 4_000].map((waitMs) => ({ move: 'wait', waitMs })));
  });

  test('is not drawn into a later round by a liar', () => {
    const move = moveOf(['x', '', '', '   y'], []);
    expect(move).toBeUndefined();
  });
});

/** Honest stewards who prefer different values, and liars who sign anything. Delays are short only after `calmMs`. */
const play = (count: number, seed: number) => {
  const random = createRandom(`rounds ${count} ${seed}`);
  const below = (limit: number): number => Math.floor(random.next() * limit);
  const { faultsMax, votesMin: quorum } = quorumOf(count);
  const stewards = namesOf(count);
  const first = below(count);
  const liars = stewards.filter((_, at) => (at + first) % count < faultsMax);
  const calmMs = below(60_000);
  const honest = stewards
    .filter((self) => !liars.includes(self))
    .map((self) => ({
      self,
      candidates: [random.pick(VALUES), ...VALUES],
      held: { stewards, quorum, prevotes: [] as Ballot[], precommits: [] as Ballot[] },
      timers: new Map<string, number>(),
      inbox: [] as { at: number; step: 'prevotes' | 'precommits'; ballot: Ballot }[],
    }));
  const signed = { prevotes: [] as Ballot[], precommits: [] as Ballot[] };
  let now = 0;
  const send = (step: 'prevotes' | 'precommits', ballot: Ballot): void => {
    signed[step].push(ballot);
    for (const { self, held, inbox } of honest) {
      const at = now + below(now < calmMs && below(2) === 0 ? 8_000 : 1_500);
      if (self === ballot.steward) held[step].push(ballot);
      else inbox.push({ at, step, ballot });
    }
  };
  let round = 0;
  while (now < 3_600_000 && honest.some(({ held }) => !decisionIn(held))) {
    now += 200 + Math.floor(now / 200);
    for (const steward of liars.filter(() => below(4) === 0)) {
      const ballot = {
        steward,
        round: Math.max(0, round - 1 + below(3)),
        value: random.pick(VALUES),
      };
      send(below(3) === 0 ? 'precommits' : 'prevotes', ballot);
    }
    for (const each of honest) {
      const { self, candidates, held, timers } = each;
      for (const { at, step, ballot } of each.inbox) if (at <= now) held[step].push(ballot);
      each.inbox = each.inbox.filter(({ at }) => at > now);
      if (decisionIn(held)) continue;
      const elapsedMs = (timer: string) =>
        now - timers.set(timer, timers.get(timer) ?? now).get(timer)!;
      const move = nextMove(held, { self, candidates, canPropose: false, elapsedMs });
      if (move?.move !== 'prevote' && move?.move !== 'precommit') continue;
      round = Math.max(round, move.round);
      send(`${move.move}s`, { steward: self, round: move.round, value: move.value });
    }
  }
  /** The values that some node could find decided, if the liars precommitted to everything. */
  const decidable = VALUES.filter((value) => {
    const real = signed.precommits.filter((each) => each.value === value);
    const lies = real.flatMap((each) => liars.map((steward) => ({ ...each, steward })));
    const all: Ballots = { stewards, quorum, prevotes: [], precommits: [...real, ...lies] };
    return decisionIn(all) !== undefined;
  });
  return { decided: honest.map(({ held }) => decisionIn(held)), decidable, round };
};

test.each([2, 3, 4, 5, 7])('%i stewards decide one value, in whatever round', (count) => {
  const plays = Array.from({ length: 40 }, (_, seed) => ({ seed, ...play(count, seed) }));
  const wrong = plays.filter(
    ({ decided, decidable }) =>
      decidable.length !== 1 || decided.some((value) => value !== decidable[0]),
  );
  expect(wrong).toEqual([]);
  expect(plays.filter(({ round }) => round > 0).length).toBeGreaterThan(5);
});
