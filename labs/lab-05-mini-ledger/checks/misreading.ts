/**
 * Whether `balancesOf` or `objection` is wrong about unusual lines. That fails one of 05.1 to 05.3. Later functions may
 * call these two, so a later check leaves out its inputs with such lines, and the mistake costs points once.
 */
import { Unfinished, type Parts } from '#checkpoint';
import type { Entry } from '#given/lab-05-mini-ledger';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { balancesOf, objection } from '../reference/ledger.ts';
import { copyOf } from './arguments.ts';
import { entriesOf, type Move } from './history.ts';

const fails = (isRight: () => boolean): boolean => {
  try {
    return !quietly(isRight);
  } catch (error) {
    return (error as Error | undefined)?.name !== Unfinished.name;
  }
};

/** The entries of a history that are no plain payments. */
export const unusualIn = (moves: readonly Move[]): readonly Entry[] =>
  entriesOf(
    moves.filter(({ shape, fault }) => shape ?? fault).map((move) => ({ ...move, sees: [] })),
  );

/** Whether `balancesOf` is wrong about this entry. */
export const hasWrongSums = (parts: Parts, entry: Entry): boolean =>
  fails(() => {
    const sums = new Map((parts['ledger']!['balancesOf'] as typeof balancesOf)([copyOf(entry)]));
    return [...balancesOf([entry])].every(([account, sum]) => (sums.get(account) ?? 0n) === sum);
  });

/** Whether one of the two is wrong about an unusual entry of this history. */
export const misreads = (parts: Parts, moves: readonly Move[]): boolean => {
  const own = parts['ledger']!['objection'] as typeof objection;
  return unusualIn(moves).some(
    (entry) => hasWrongSums(parts, entry) || fails(() => own(copyOf(entry)) === objection(entry)),
  );
};
