/**
 * What the terminal says of the lab's checks. A play shows what a fault does to nodes; an earlier check knows better
 * where it is, and which task comes next.
 */
import type { Lab } from '#labs/catalog.ts';
import { seedFor, seedIn } from '../context/seed.ts';
import type { FolderSubject } from '../context/places.ts';
import { grade } from '../grading/grade.ts';
import { openChecksIn } from './open-checks.ts';
import type { OpenChecks } from './world.ts';

export interface CheckWatcher {
  /** Of the code as it is now, which is graded once. Empty: every check passes, or nobody knows. */
  now(): Promise<OpenChecks>;
  /** The code has changed. */
  renew(): void;
  close(): Promise<void>;
}

export const createCheckWatcher = (lab: Lab, subject: FolderSubject): CheckWatcher => {
  const { name, folder, pathOf } = subject;
  let known: Promise<OpenChecks> | undefined;
  /** One grade at a time, and each to its end: a bundler that is stopped in the middle breaks this process. */
  let last: Promise<OpenChecks> = Promise.resolve({});
  let isClosed = false;

  const look = async (): Promise<OpenChecks> => {
    if (isClosed) return {};
    const ownSeed = seedIn(folder) ?? name;
    const { checks } = await lab.checkpoint();
    const asked = checks.filter(({ verb }) => verb === 'implement').map(({ id }) => id);
    const terms = { seed: seedFor(ownSeed, lab), ownSeed, checks: asked };
    const result = await grade({ lab, subject: name, folder, ...terms });
    // Code that cannot be loaded cannot be played either: that is said already.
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
