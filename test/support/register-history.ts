/** Seeded histories of a correct register. */
import {
  register,
  type Operation,
  type RegisterInput,
  type RegisterOutput,
} from '#reference/library/linearizability.ts';
import type { Random } from '#reference/sim/random.ts';

export type RegisterOperation = Operation<RegisterInput, RegisterOutput>;

/** A linearizable history, in which each client calls again as soon as it has its response. */
export const registerHistory = (
  random: Random,
  length: number,
  clients: number,
): RegisterOperation[] => {
  const below = (end: number): number => Math.floor(random.next() * end);
  const freeAt = Array.from({ length: clients }, () => 0);
  const calls = Array.from({ length }, () => {
    const client = freeAt.indexOf(Math.min(...freeAt));
    const invokedAt = freeAt[client]!;
    const duration = below(8);
    freeAt[client] = invokedAt + duration + 1;
    return {
      client,
      invokedAt,
      at: invokedAt + duration,
      effectAt: invokedAt + random.next() * duration,
    };
  });
  let state = register.initial;
  return calls
    .toSorted((a, b) => a.effectAt - b.effectAt)
    .map(({ client, invokedAt, at }) => {
      const value = below(3);
      const inputs = [
        { kind: 'read' },
        { kind: 'write', value },
        { kind: 'cas', expected: below(3), value },
      ] as const;
      const input = inputs[below(3)]!;
      const result = register.step(state, input);
      state = result.state;
      return { client, input, invokedAt, response: { output: result.output, at } };
    })
    .toSorted((a, b) => a.client - b.client); // The order of the list must not give the answer away.
};
