/**
 * The properties of lab 15 (replicated log) that clients rely on (§8 of the Raft paper): a payment takes effect once,
 * and the history of the clients is linearizable.
 */
import type { Finding } from '#checkpoint';
import { historyOf, VILLAGE, witnessLines } from '#labs/harness/raft-world/history.ts';
import { commandOf, nameOf, type RaftRun } from '#labs/harness/raft-world/run.ts';
import { eventsIn, type Turn } from '#labs/harness/raft-world/turns.ts';
import { checkLinearizability } from '#reference/sim/linearizability/check.ts';
import { firstOf, inService, type Law } from './law.ts';

export const executesOnce: Law = (turns) => {
  const executed = new Map<string, Map<string, Turn>>();
  return firstOf(turns, (turn) => {
    const { node, cause } = turn;
    if (cause.on === 'start') executed.set(node, new Map());
    for (const { command } of eventsIn(turn, 'execute')) {
      if (command === null) {
        return {
          diagnosis: 'executes-outside-log',
          headline: `${node} executes a payment when the request arrives`,
          saw: '`request` calls `execute` with a payment',
          expected: 'only `apply` changes the accounts',
          because: 'the command may never be committed, and the other servers see only the log',
          place: inService('request'),
        };
      }
      const first = executed.get(node)!.get(command);
      executed.get(node)!.set(command, turn);
      if (!first) continue;
      return {
        diagnosis: 'executes-twice',
        headline: `${node} executes the payment ${command} twice`,
        saw: `the log has ${turn.after.log.map(commandOf).join(', ')}`,
        expected: `only the first ${command} is executed`,
        because: 'a retry or a late request can put one command into the log several times',
        related: [first],
        place: inService('apply'),
      };
    }
    return undefined;
  });
};

export const whyNotLinearizable = (run: RaftRun, turns: readonly Turn[]): Finding | undefined => {
  const history = historyOf(run);
  const checked = checkLinearizability(VILLAGE, history);
  if (checked.verdict === 'linearizable') return undefined;
  if (checked.verdict === 'undecided') throw new Error('the history is too long for the checker');
  const { witness, culprit } = checked;
  const { at, output } = culprit.response!;
  const { from } = run.events[at] as { readonly from: string };
  // The event before a result is the arrival of its answer, which may have waited behind others.
  const { of } = run.events[at - 1] as { readonly of: number };
  const answering = turns.findLast(({ place }) => place < of)!;
  const serial = history.filter(
    ({ client, invokedAt }) => client === culprit.client && invokedAt < at,
  ).length;
  const name = nameOf({ client: String(culprit.client), serial });
  const isFromLog =
    answering.after.log.some((entry) => commandOf(entry) === name) &&
    eventsIn(answering, 'apply').length > 0;
  return {
    diagnosis: isFromLog ? 'wrong-result' : 'stale-answer',
    headline: `The history is not linearizable: no order explains the answer to ${culprit.client}`,
    saw: `${from}, ${answering.after.role} of term ${answering.after.term}, ${output.ok ? 'answers' : 'refuses'} with the balance ${output.balance}`,
    expected: 'the result that the operation has at one moment within its bar',
    because: isFromLog
      ? 'a command takes effect once, at its first place in the log, and keeps that result'
      : `${from} answered without the log, so it cannot know what the others have committed`,
    trace: witnessLines(witness, culprit),
    place: inService(isFromLog ? 'apply' : 'request'),
    about: { node: from, event: at },
  };
};
