/** What the `explain` checks on this world share: their answer is a short schedule that shows a planted fault. */
import type { Finding, Kept } from '#checkpoint';
import type { ProtocolNode } from '#contracts/protocol.ts';
import { readSteps } from '../checks/steps.ts';
import type { Cluster } from './cluster.ts';
import { writtenInputs, type Scripted } from './inputs.ts';
import { isStep } from './schedule.ts';

interface WitnessSteps {
  readonly read: (
    question: { readonly fault: string },
    answer: unknown,
  ) => { readonly witness: readonly string[] } | Finding;
  readonly kept: Kept<unknown>;
}

/** Reads an answer as steps in the first cluster, and keeps it in a token. A step that matches `banned` is refused. */
export const witnessSteps = (
  clusters: readonly Cluster[],
  stepsMax: number,
  examples: string,
  banned: RegExp,
): WitnessSteps => {
  const cluster = clusters[0]!;
  const written = writtenInputs(clusters, [], []);
  const isAllowed = (value: unknown): value is string =>
    typeof value === 'string' && isStep(cluster, value) && !banned.test(value);
  return {
    read: ({ fault }, answer) =>
      readSteps(answer, { isStep: isAllowed, stepsMax, input: fault, examples }),
    kept: {
      write: (steps) =>
        Array.isArray(steps) && steps.length <= stepsMax && steps.every(isAllowed)
          ? written.write({ cluster: cluster.name, steps, seed: 0 })
          : undefined,
      read: (numbers) => (written.read(numbers) as Scripted).steps,
    },
  };
};

/** Plants a fault: when the node receives a message, it stores only after all its other actions. */
export const storingLast =
  (code: ProtocolNode): ProtocolNode =>
  (host) => {
    let unstored: unknown[] | undefined;
    const node = code({
      ...host,
      store: (state) => (unstored ? void unstored.push(state) : host.store(state)),
    });
    return {
      ...node,
      receive(from, message) {
        unstored = [];
        node.receive(from, message);
        for (const state of unstored) host.store(state);
        unstored = undefined;
      },
    };
  };
