/**
 * Helpers for the `explain` checks in the simulator of `explore`. The answer to such a check is a witness: a short
 * schedule that exposes a planted fault.
 */
import type { Finding, Kept } from '#checkpoint';
import type { ProtocolHost, ProtocolNode } from '#contracts/protocol.ts';
import type { Recording } from '#reference/picture/recording.ts';
import { readSteps } from '../checks/steps.ts';
import type { Cluster } from './cluster.ts';
import { writtenInputs, type Scripted } from './inputs.ts';
import { play } from './run.ts';
import { isStep, VERBS } from './schedule.ts';
import type { CodeOf } from './subject.ts';

interface WitnessSteps {
  readonly read: (
    question: { readonly fault: string },
    answer: unknown,
  ) => { readonly witness: readonly string[] } | Finding;
  readonly kept: Kept<unknown>;
  /** The first words of the steps that are not refused. */
  readonly verbs: readonly string[];
}

/**
 * Reads an answer as steps in the first cluster, and encodes it in a replay token. A step that matches `banned` is
 * refused.
 */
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
    verbs: VERBS.filter((verb) => !banned.test(verb)),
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

/**
 * Records a witness for the `play` page. The question's opening is drawn too, but the learner cannot go back into it.
 */
export const recordWitness = (
  cluster: Cluster,
  codeOf: CodeOf,
  opening: readonly string[],
  steps: readonly string[],
): Omit<Recording, 'title'> => {
  const schedule = { steps: [...opening, ...steps], seed: 0 };
  const { recording, finding } = play(cluster, codeOf, schedule, true);
  const stepStarts = recording.stepStarts!.slice(opening.length);
  return { ...recording, stepStarts, ...(finding && { finding }) };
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

/** The network of one run of a choreography. */
export interface Choreography {
  /** Sends a message. Each time that it arrives, `arrive` runs as the receiver's turn. */
  readonly send: (from: ProtocolHost, to: string, message: object, arrive: () => void) => void;
  /** Returns the `receive` handler of this node. */
  readonly receiveAt: (host: ProtocolHost) => (from: string, message: unknown) => void;
}

/**
 * Lets a question write its nodes as a _choreography_: one program for all nodes, in which each message comes with the
 * code that runs where it arrives. Students get the code of a question, and in this form it is no solution of the lab,
 * because a learner's nodes share no memory. Equal messages on one link must have the same effect.
 */
export const createChoreography = (): Choreography => {
  const arrivals = new Map<string, () => void>();
  return {
    send(from, to, message, arrive) {
      arrivals.set(JSON.stringify([from.self, to, message]), arrive);
      from.send(to, message);
    },
    receiveAt: (host) => (from, message) =>
      arrivals.get(JSON.stringify([from, host.self, message]))!(),
  };
};
