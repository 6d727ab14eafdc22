/** A log with group commit, whose histories have many concurrent appends and so are hard to check. */
import type { ProtocolNode } from '#contracts/protocol.ts';
import type { Model } from '#reference/sim/linearizability/check.ts';

type Operation = { kind: 'append'; value: number } | { kind: 'read' };
type Result = 'ok' | readonly number[];

/** A list of the appended values. Each order of the appends gives another state. */
export const LIST: Model<readonly number[], Operation, Result> = {
  initial: [],
  step: (state, input) =>
    input.kind === 'read'
      ? { state, output: state }
      : { state: [...state, input.value], output: 'ok' },
};

/** Confirms all appends of 50 ms together, and writes the values that `written` returns. */
export const groupCommit =
  (
    written: (batch: number[]) => number[],
  ): ProtocolNode<{ operation: Operation; result: Result }> =>
  (host) => {
    const log: number[] = [];
    const batch: { value: number; answer: (result: Result) => void }[] = [];
    return {
      receive: () => undefined,
      request(operation, answer) {
        if (operation.kind === 'read') answer(log);
        else if (batch.push({ value: operation.value, answer }) === 1) host.setTimer('flush', 50);
      },
      elapsed() {
        log.push(...written(batch.map(({ value }) => value)));
        for (const { answer } of batch.splice(0)) answer('ok');
      },
    };
  };
