/**
 * Lets the checks of `store.ts` in lab 10 (snapshots) recognise failures that another check already reports, so that a
 * mistake costs points only once.
 */
import type { Cause, Check, FailedInput, Finding, Replaceable } from '#checkpoint';
import { functionsOf } from '../parts.ts';
import { readerOf, tolerated } from './cuts.ts';
import { copyOf, isUnsealedAgain } from './round-trips.ts';
import { NODE_STATE } from './states.ts';

/** A part of an observation. */
export interface Explained {
  /** The other checks that test for the mistake which, according to an experiment, has caused this failure. */
  readonly causedBy?: readonly string[] | undefined;
}

/**
 * The reference's `unseal` ignores old bytes at the end of a file. It replaces only code that does so too, because
 * otherwise it would hide a mistake for which 10.6 tests.
 */
const BYTES: Replaceable = {
  file: 'bytes.ts',
  symbols: ['seal', 'unseal'],
  checks: ['10.1', '10.2'],
  hasTheIdea(parts) {
    const { seal, unseal } = functionsOf(parts);
    const readsPlain = isUnsealedAgain(parts, 'ann 5');
    return ['ann 5', 'ben 12'].every((text) => {
      const file = copyOf(seal(NODE_STATE), readsPlain);
      file.set(seal(text));
      return unseal(file) === text;
    });
  },
};

export const loadsFromNothing = (saw: string): Finding => ({
  diagnosis: 'loads-from-nothing',
  headline: 'load does not give undefined on an empty disk',
  input: 'load on an empty disk',
  saw,
  expected: 'load gives undefined',
  because: 'before the first save there is no file, and no state',
  place: { file: 'store.ts', symbol: 'load' },
});

interface Seen extends Explained {
  /** What `load` gave in place of `undefined`, if it gives the same on an empty disk. */
  readonly forNothing?: string | undefined;
}

/** Wraps a check so that mistakes of other checks can explain its failures. Its observations must be objects. */
export const withCauses = (own: Check): Check => ({
  ...own,
  uses: [BYTES],
  observe(parts, input, others, start = () => parts): Seen {
    const reader = readerOf(parts, start);
    tolerated.delete(reader);
    const seen = own.observe(parts, input, others, start) as Explained;
    const forNothing = tolerated.get(reader);
    return forNothing === undefined || own.judge(input, seen)
      ? seen
      : { ...seen, forNothing, causedBy: ['10.3'] };
  },
  judge: (input, seen: Seen) =>
    seen.forNothing === undefined
      ? own.judge(input, seen)
      : loadsFromNothing(`load gives ${seen.forNothing}`),
  causes(failed: FailedInput<{ readonly isAwkward?: boolean }, Seen>) {
    const { input, observation, thrownAt } = failed;
    const isSame = (theirs: FailedInput): boolean => theirs.thrownAt === thrownAt;
    const causes: readonly Cause[] = [
      ...(observation?.causedBy ?? []).map((check) => ({ check })),
      ...(thrownAt && input.isAwkward ? ['10.1', '10.3'] : []).map((check) => ({ check, isSame })),
      ...(own.causes?.(failed) ?? []),
    ];
    return causes.filter(({ check }) => check !== own.id);
  },
});
