/**
 * Judges a Raft run of lab 15 (replicated log) by a list of properties ("laws"). A failure becomes one finding, with
 * the few turns (single steps of a server) that show it.
 */
import type { Finding, TraceLine } from '#checkpoint';
import { changesLog, turnText } from '#labs/harness/raft-world/describe.ts';
import type { RaftRun } from '#labs/harness/raft-world/run.ts';
import { eventsIn, isElected, turnsOf, type Turn } from '#labs/harness/raft-world/turns.ts';
import { printText } from '#labs/harness/world/timeline.ts';
import { whyNotLinearizable } from './laws/clients.ts';
import { grantsToEqualLog, statesItsLog } from './laws/elections.ts';
import { eachTurn, handlerOf, inRaft, inService, type Law, type Violation } from './laws/law.ts';
import { checksConsistency, copiesLeader, sendsItsLog } from './laws/logs.ts';
import { whyNoProgress } from './laws/progress.ts';
import { restoresLog } from './laws/storage.ts';

const TURNS_MAX = 7;
const PRINTS_MAX = 4;

/** Laws that can explain why a run makes no progress, even in a check that comes before the one that tests them. */
const BLOCK_ELECTIONS = [statesItsLog, grantsToEqualLog];
const BLOCK_LOGS = [restoresLog, sendsItsLog, checksConsistency, copiesLeader];

export const returnsEffects: Law = eachTurn((turn) => {
  const [event] = eventsIn(turn, 'unusable');
  if (!event) return undefined;
  const { node, call, saw, expected, slip } = event;
  return {
    diagnosis: 'unusable',
    headline: `The code of ${node} returned ${slip?.returned ?? 'an invalid result'}`,
    // The stub supplies `receive` and `elapsed`, so the path in the message begins with `effects` instead of that call.
    saw: call === 'status' ? saw : saw.replace(`${call}()`, 'effects'),
    expected,
    because:
      slip?.because ??
      'a function returns one flat list of effects, with the fields that lookup.md lists',
    ...(call === 'status' && { place: inRaft(call) }),
    ...((call === 'request' || call === 'apply') && { place: inService(call) }),
  };
});

const linesOf = (
  turns: readonly (Turn | undefined)[],
  { turn: bad }: Partial<Violation> = {},
): readonly TraceLine[] => {
  const shown = [...new Set(turns)]
    .filter((turn) => turn !== undefined)
    .slice(0, TURNS_MAX)
    .sort((left, right) => left.place - right.place);
  const prints = new Set(shown.flatMap((turn) => eventsIn(turn, 'print')).slice(-PRINTS_MAX));
  return shown.flatMap((turn) => [
    { atMs: turn.atMs, text: turnText(turn), ...(turn === bad && { bad: true }) },
    ...eventsIn(turn, 'print')
      .filter((print) => prints.has(print))
      .map((print) => ({ atMs: turn.atMs, text: printText(print), printed: true })),
  ]);
};

/**
 * Builds a finding. Its trace first takes the turns that the violation names, and is filled up with the last changes
 * before it.
 */
const findingOf = (violation: Violation, turns: readonly Turn[]): Finding => {
  const { turn, related = [], harm, ...finding } = violation;
  const hasLogs = Object.values(turn.cluster).some(({ log }) => log.length > 0);
  const involved = [turn.node, turn.received?.from];
  const lastCopy = turns.findLast(
    ({ node, place, cause }) => node === turn.node && place <= turn.place && 'isCopy' in cause,
  );
  const matters = (each: Turn): boolean => {
    if (each.cause.on === 'start') return turns.indexOf(each) >= Object.keys(each.cluster).length;
    if (isElected(each)) return true;
    if (!hasLogs) return each.before !== each.after;
    return changesLog(each) && (involved.includes(each.node) || each.after.role === 'leader');
  };
  const before = turns.slice(0, turns.indexOf(harm ?? turn)).filter(matters);
  const trace = linesOf([turn, harm, ...related, lastCopy, ...before.toReversed()], violation);
  return {
    place: handlerOf(turn),
    ...finding,
    trace,
    about: { node: turn.node, event: turn.place },
  };
};

/**
 * Returns the broken laws, ordered by their first bad turn. Two that break in the same turn keep the order of the list.
 */
export const brokenIn = (
  laws: readonly Law[],
  turns: readonly Turn[],
): readonly { readonly law: Law; readonly place: number }[] =>
  laws
    .flatMap((law) => {
      const violation = law(turns);
      return violation ? { law, place: violation.turn.place } : [];
    })
    .sort((left, right) => left.place - right.place);

/** Returns the law that breaks first. A finding is about that law, because later damage may follow from it. */
const firstBroken = (laws: readonly Law[], turns: readonly Turn[]): Law | undefined =>
  brokenIn(laws, turns)[0]?.law;

/** A run fails if it breaks one of the laws, has a history that is not linearizable, or misses its goal. */
export const judgeRun = (run: RaftRun, laws: readonly Law[]): Finding | undefined => {
  const turns = turnsOf(run);
  const violation = firstBroken([returnsEffects, ...laws], turns)?.(turns);
  if (violation) return findingOf(violation, turns);
  const unordered = whyNotLinearizable(run, turns);
  const stall = whyNoProgress(run, turns);
  if (unordered || !stall) return unordered;
  const cause = firstBroken(
    run.missed?.goal === 'leader' ? BLOCK_ELECTIONS : BLOCK_LOGS,
    turns,
  )?.(turns);
  if (cause) return findingOf(cause, turns);
  const { related = [], ...finding } = stall;
  return { ...finding, trace: linesOf(related) };
};

/** Works like `judgeRun`, but a run need not make progress. */
export const judgeSafety = (
  { servers, events }: RaftRun,
  laws: readonly Law[],
): Finding | undefined => judgeRun({ servers, events, endless: false }, laws);
