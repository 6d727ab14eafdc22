/** Both sides of the guards: they leave every correct program alone, and no mutant damages the home or the account. */
import { describe, expect } from 'vitest';
import type { Rule } from '#given/lab-09-merge-quarantine';
import { findLab } from '#labs/catalog.ts';
import { NO_RESULT, type Mutant } from '#labs/harness/matrix/mutant.ts';
import { loadMutants, wheatsOf, withWheat } from '#labs/harness/matrix/subjects.ts';
import { differenceAtForks } from '#labs/harness/own-node/forks.ts';
import { exportOf } from '#test/support/clusters.ts';
import { ann, ben } from '#test/support/stewards.ts';
import { itSampled } from '#test/support/variants.ts';
import { live, load } from './life.ts';

// A simulated node has no mailbox, snapshot file or discovery.
describe.each(['01', '02', '04', '05', '06', '07', '08', '09'])('lab %s', async (number) => {
  const lab = findLab(number)!;

  itSampled(wheatsOf(lab))('runs the correct program %s', async (wheat) => {
    const loaded = await withWheat(lab, wheat, (folder) => load(lab, [], folder));
    const rule = loaded.parts['forks']?.['standing'] as Rule | undefined;
    const hasOtherRule =
      rule !== undefined && ['by-hints', 'every-rival', 'no-rival'].includes(wheat);
    // by-hints-2 differs only if there are three rivals.
    const isAnnounced = rule && differenceAtForks(rule) !== undefined;
    expect(isAnnounced).toBe(rule && (hasOtherRule || wheat === 'by-hints-2'));
    const life = await live([loaded]);
    expect(life.failures).toEqual([]);
    expect([...life.warnings.keys()]).toEqual([
      ...(lab.layer === 'ledger' ? ['note'] : []),
      ...(hasOtherRule ? ['quarantine standing'] : []),
    ]);
    expect(life.cluster.acknowledged.size).toBe(17);
    expect(exportOf(life.place(ann))).toBe(exportOf(life.place(ben)));
    expect(life.balances(ann).join() === life.balances(ben).join()).toBe(!hasOtherRule);
    await life.expectWhole();
  });

  // Some mutants never return, and only a process of its own has a watchdog.
  const returning = (await loadMutants(lab)).mutants.filter(
    ({ diagnosis }) => diagnosis !== NO_RESULT,
  );
  // A node uses no answers, so all mutants of these are the same program there.
  const kindOf = ({ edits, killedBy }: Mutant): string =>
    edits.every(({ file }) => file === 'answers.ts') ? 'answers' : killedBy;
  const oneForEachCheck = new Map(returning.toReversed().map((each) => [kindOf(each), each]));
  itSampled([...oneForEachCheck.values()])('keeps the home whole with $name', async ({ edits }) => {
    const life = await live([await load(lab, edits)]);
    await expect(life.expectWhole()).resolves.toBeUndefined();
  });
});
