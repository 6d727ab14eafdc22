/**
 * Makes a slip (a small mistake) in `balancesOf` or `objection` cost points only once in lab 05 (mini-ledger).
 *
 * Such a slip fails one of the checks 05.1 to 05.3, and later checks run again with the reference's function. That does
 * not replace a helper which several of the learner's functions share. In that case, a check leaves out the histories
 * with lines that these two functions misread.
 */
import type { Cause, FailedInput, Parts, Replaceable } from '#checkpoint';
import type { Entry } from '#given/lab-05-mini-ledger';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import * as reference from '../reference/ledger.ts';
import { copyOf } from './arguments.ts';
import { entriesOf, type Move } from './history.ts';
import { by, entryOf, paid } from './signed.ts';

export const ledgerOf = (parts: Parts) => parts['ledger'] as unknown as typeof reference;

const hasRightSums = (parts: Parts, entry: Entry): boolean => {
  const sums = new Map(ledgerOf(parts).balancesOf([copyOf(entry)]));
  return [...reference.balancesOf([entry])].every(([name, sum]) => (sums.get(name) ?? 0n) === sum);
};

export const SUMS: Replaceable = {
  file: 'ledger.ts',
  symbols: ['balancesOf'],
  checks: ['05.1'],
  hasTheIdea: (parts) =>
    [paid('ann', 'ben', 5), paid('cleo', 'dora', 7)].every((each) =>
      hasRightSums(parts, entryOf(each)),
    ),
};

export const OBJECTION: Replaceable = {
  file: 'ledger.ts',
  symbols: ['objection'],
  checks: ['05.2', '05.3'],
  hasTheIdea(parts) {
    const [fair, ...wrong] = ['ann 5', 'ann 2', 'ann 9', 'cleo 5'].map((credit) =>
      ledgerOf(parts).objection(entryOf(by('ann', 'debit ben 5', `credit ${credit}`))),
    );
    return !fair && wrong.some(Boolean);
  },
};

/**
 * Like `SUMS`, but only if the source of `caller` calls `balancesOf` by name. Otherwise the two may share a helper, and
 * the check's `causes` apply instead.
 */
export const sumsIn = (file: string, caller: string): Replaceable => ({
  ...SUMS,
  hasTheIdea: (parts) =>
    String(parts[file]![caller]).includes(`${ledgerOf(parts).balancesOf.name}(`) &&
    SUMS.hasTheIdea(parts),
});

/** Lists for each entry of a history the checks whose function misreads it. The list of a plain payment is empty. */
export interface Misreadings {
  readonly misread?: readonly (readonly string[])[];
}

export const misreadingsIn = (
  parts: Parts,
  moves: readonly Move[],
  isSumsOnly = false,
): Misreadings => ({
  misread: moves.map((move) => {
    if (!move.shape && !move.fault) return [];
    const entry = entriesOf([{ ...move, sees: [] }])[0]!;
    if (!passesQuietly(() => hasRightSums(parts, entry))) return SUMS.checks;
    const isRight = () => reference.objection(entry) === ledgerOf(parts).objection(entry);
    return isSumsOnly || passesQuietly(isRight) ? [] : OBJECTION.checks;
  }),
});

/**
 * Returns the checks whose mistake may explain a failure. To confirm such a cause, the history must pass with plain
 * payments in place of the misread entries. If the code threw, it must throw at the same line in the other check.
 */
export const causesInLines = <Input extends { readonly moves: readonly Move[] }>(
  failed: FailedInput<Input, Misreadings>,
): readonly Cause<Input>[] => {
  const { input, observation: { misread = [] } = {}, thrownAt } = failed;
  const moves = input.moves.map((move, place) => {
    const { shape: _shape, fault: _fault, ...plain } = move;
    return thrownAt || misread[place]?.length ? plain : move;
  });
  const checks = thrownAt ? [...SUMS.checks, ...OBJECTION.checks] : [...new Set(misread.flat())];
  const isSame = (theirs: FailedInput): boolean => !thrownAt || theirs.thrownAt === thrownAt;
  return checks.map((check) => ({ check, isSame, control: { ...input, moves } }));
};
