/**
 * The history of the clients in lab 15 (Raft): the sequential model for the linearizability checker, and a drawing of
 * the calls as time bars.
 */
import type { TraceLine } from '#checkpoint';
import type { Operation, Result } from '#contracts/raft.ts';
import { transition, type Balances } from '#reference/layers/raft/accounts.ts';
import { timeBars } from '#reference/sim/linearizability/bars.ts';
import type { Model, Operation as Call } from '#reference/sim/linearizability/check.ts';
import { operationText, resultText } from './describe.ts';
import { CREDIT_LIMIT, type RaftRun } from './run.ts';

export const VILLAGE: Model<Balances, Operation, Result> = {
  initial: new Map(),
  step(before, operation) {
    const { balances, result } = transition(before, operation, CREDIT_LIMIT);
    return { state: balances, output: result };
  },
};

/**
 * Returns the calls of the clients. Time is the index among the events, because much happens in one virtual
 * millisecond.
 */
export const historyOf = ({
  events,
}: Pick<RaftRun, 'events'>): readonly Call<Operation, Result>[] =>
  events.flatMap((event, invokedAt) => {
    if (event.on !== 'invoke') return [];
    const at = events.findIndex(
      (each, place) => place > invokedAt && each.on === 'return' && each.node === event.node,
    );
    const end = events[at];
    const response = end?.on === 'return' && { response: { output: end.result, at } };
    return { client: event.node, input: event.operation, invokedAt, ...response };
  });

/** A read names its account if that is not the client's own. */
export const inputText = ({ client, input }: Call<Operation, Result>): string =>
  input.type === 'read' && input.account !== client
    ? `read ${input.account}`
    : operationText(input);

const callText = (call: Call<Operation, Result>): string =>
  `${call.client}: ${inputText(call)} -> ${call.response ? resultText(call.response.output) : '?'}`;

const BARS_MAX = 6;
const BAR_COLUMNS = 20;

/**
 * Draws the calls as bars. A verdict collapses spaces and wraps long lines, so each bar comes first, and is padded with
 * dots.
 */
const barsOf = (calls: readonly Call<Operation, Result>[]): readonly string[] =>
  timeBars(calls, () => '', BAR_COLUMNS).map(
    (bar, row) => `${bar.padEnd(BAR_COLUMNS).replaceAll(' ', '.')} ${callText(calls[row]!)}`,
  );

/** Draws the end of a history that is not linearizable, as bars. The culprit comes last. */
export const witnessLines = (
  witness: readonly Call<Operation, Result>[],
  culprit: Call<Operation, Result>,
): readonly TraceLine[] => {
  const shown = [...witness.filter((call) => call !== culprit), culprit].slice(-BARS_MAX);
  return [
    ...(witness.length > BARS_MAX ? [{ text: '...' }] : []),
    ...barsOf(shown).map((text, row) => ({
      text,
      ...(shown[row] === culprit && { bad: true, mark: 'no order' }),
    })),
  ];
};
