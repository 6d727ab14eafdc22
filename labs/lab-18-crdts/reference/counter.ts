/**
 * The reference counter of lab 18 (CRDTs), a PN-counter: each replica has two growing totals, one for what it has added
 * and one for what it has subtracted.
 */
import type { CounterState, Vector } from '../given.ts';
import { maxOf, replicaOf, type DataType } from './state-based.ts';

const sumOf = (vector: Vector): number => Object.values(vector).reduce((a, b) => a + b, 0);

export const COUNTER: DataType<CounterState, { kind: 'add'; amount: number }, number> = {
  initial: { plus: {}, minus: {} },
  update(state, { amount }, self) {
    const side = amount < 0 ? 'minus' : 'plus';
    const total = (state[side][self] ?? 0) + Math.abs(amount);
    return { ...state, [side]: { ...state[side], [self]: total } };
  },
  merge: (a, b) => ({ plus: maxOf(a.plus, b.plus), minus: maxOf(a.minus, b.minus) }),
  read: ({ plus, minus }) => sumOf(plus) - sumOf(minus),
};

export const replica = replicaOf(COUNTER);
