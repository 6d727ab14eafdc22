/**
 * Grades the learner's code in the background while the `play` page is open. The page shows what a mistake does to the
 * nodes, but an earlier check of the lab locates the mistake better, and shows which task comes next.
 */
import type { Lab } from '#labs/catalog.ts';
import { seedFor, seedIn } from '../context/seed.ts';
import type { FolderSubject } from '../context/places.ts';
import { grade } from '../grading/grade.ts';
import { openChecksIn } from './open-checks.ts';
import type { OpenChecks } from './world.ts';

export interface CheckWatcher {
  /**
   * Returns the open checks of the current code, which is graded once. The result is empty if every check passes, or if
   * the code could not be graded.
   */
  now(): Promise<OpenChecks>;
  /** Discards the result, because the code has changed. */
  renew(): void;
  close(): Promise<void>;
}

export const createCheckWatcher = (lab: Lab, subject: FolderSubject): CheckWatcher => {
  const { name, folder, pathOf } = subject;
  let known: Promise<OpenChecks> | undefined;
  /**
   * The latest grading. Gradings run one at a time and to their end, because a bundler that is stopped in the middle
   * breaks this process.
   */
  let last: Promise<OpenChecks> = Promise.resolve({});
  let isClosed = false;

  const look = async (): Promise<OpenChecks> => {
    if (isClosed) return {};
    const ownSeed = seedIn(folder) ?? name;
    const { checks } = await lab.checkpoint();
    const asked = checks.filter(({ verb }) => verb === 'implement').map(({ id }) => id);
    const terms = { seed: seedFor(ownSeed, lab), ownSeed, checks: asked };
    const result = await grade({ lab, subject: name, folder, ...terms });
    // Code that cannot be loaded cannot be played either, so the page already reports that problem.
    return result.problem ? {} : openChecksIn(result.checks, pathOf);
  };

  return {
    now: () => (known ??= last = last.then(look).catch(() => ({}))),
    renew: () => void (known = undefined),
    async close() {
      isClosed = true;
      await last;
    },
  };
};
