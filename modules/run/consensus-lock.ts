/** Consensus: one run of the council in which the lock matters. Set HAS_LOCK to false, and run it again. */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { decisionIn, nextMove } from '#reference/layers/council/ordering/rounds.ts';

const HAS_LOCK = true;

/** The stewards, all honest, lead in this order: ben has view 1, and cleo view 2. The code calls a view `round`. */
export const STEWARDS = ['ann', 'ben', 'cleo', 'dora'] as Did[];
const PROPOSALS = ['grant', 'ruling'] as RecordId[];
const DELAY_MS = 250;

export interface Action {
  readonly ms: number;
  readonly steward: Did;
  readonly move: 'prevote' | 'precommit' | 'decide';
  readonly round: number;
  readonly value: RecordId;
}

/** The network: when a ballot reaches a steward. Nobody receives anything from others in the first second. */
const arrivalMs = ({ ms, steward, move }: Action, receiver: Did): number => {
  if (steward === receiver) return ms;
  // ann is cut off before her precommit gets out.
  if (steward === 'ann' && move === 'precommit') return Infinity;
  // ben receives the first prevotes of cleo and dora in time, and all other ballots late.
  const isLate = receiver === 'ben' && (steward === 'ann' || ms > 1_000);
  return Math.max(ms + DELAY_MS, isLate ? 3_500 : 1_250);
};

export const actions: Action[] = [];
const timers = new Map<string, number>();

/** Shows a steward the ballots that have reached her, and records what the node's rule does with them. */
const step = (self: Did, ms: number): void => {
  const own = actions.filter(({ steward }) => steward === self);
  if (own.at(-1)?.move === 'decide') return;
  const received = actions.filter((each) => arrivalMs(each, self) <= ms);
  const prevotes = received.filter(({ move }) => move === 'prevote');
  const precommits = received.filter(({ move }) => move === 'precommit');
  const ballots = { stewards: STEWARDS, quorum: 3, prevotes, precommits };

  const value = decisionIn(ballots);
  if (value !== undefined) {
    actions.push({ ms, steward: self, move: 'decide', round: precommits.at(-1)!.round, value });
    return;
  }

  const elapsedMs = (timer: string): number => {
    if (!timers.has(self + timer)) timers.set(self + timer, ms);
    return ms - timers.get(self + timer)!;
  };
  const candidates = self === 'ben' ? PROPOSALS.toReversed() : PROPOSALS;
  // A steward's lock is her latest precommit. If the rule sees no precommits, she has no lock.
  const shown = HAS_LOCK ? ballots : { ...ballots, precommits: [] };
  const next = nextMove(shown, { self, candidates, canPropose: false, elapsedMs });
  if (next?.move !== 'prevote' && next?.move !== 'precommit') return;
  const isRepeated = own.some(({ move, round }) => move === next.move && round === next.round);
  if (!isRepeated) actions.push({ ms, steward: self, ...next });
};

for (let ms = 0; ms < 20_000; ms += DELAY_MS) {
  for (const steward of STEWARDS) step(steward, ms);
}

const print = (time: string, cells: readonly string[]): void =>
  console.log(`${time.padEnd(8)}${cells.map((cell) => cell.padEnd(17)).join('')}`.trimEnd());

print('seconds', STEWARDS);
for (const round of new Set(actions.map((each) => each.round))) {
  const leader = round === 0 ? 'none' : STEWARDS[round % STEWARDS.length];
  console.log(`view ${round}, leader: ${leader}`);
  const inRound = actions.filter((each) => each.round === round);
  for (const ms of new Set(inRound.map((each) => each.ms))) {
    const cells = STEWARDS.map((steward) => {
      const action = inRound.find((each) => each.ms === ms && each.steward === steward);
      return action ? `${action.move} ${action.value}` : '';
    });
    print((ms / 1000).toFixed(2), cells);
  }
}
