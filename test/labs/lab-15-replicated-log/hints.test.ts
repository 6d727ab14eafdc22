/** A check also judges the laws of earlier checks, so its own hints may be about another rule than the broken one. */
import { expect, it } from 'vitest';
import { hintsForFailure } from '#labs/harness/verdict/failure-hints.ts';
import { checkpoint } from '#labs/lab-15-replicated-log/checkpoint.ts';
import { TASKS } from '#labs/lab-15-replicated-log/checks/tasks.ts';
import { mutants } from '#solutions/lab-15-replicated-log/mutants/mutants.ts';

// The matrix shows that these are all diagnoses of the laws.
const diagnoses = mutants
  .filter(({ killedBy }) => TASKS.some(({ id }) => id === killedBy))
  .map(({ diagnosis }) => diagnosis);

it.each([...new Set(diagnoses)])('%s has hints of its own in every check', (diagnosis) => {
  for (const { id } of [...TASKS, checkpoint.own.check])
    expect(hintsForFailure(checkpoint, id, { diagnosis })?.key).toBe(diagnosis);
});
