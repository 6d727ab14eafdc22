/**
 * What the terminal says of the lab's checks. A play shows what a fault does to nodes; an earlier check knows better
 * where it is, and which task comes next.
 */
import type { Lab } from '#labs/catalog.ts';
import { seedFor, seedIn } from '../context/seed.ts';
import type { FolderSubject } from '../context/places.ts';
import { whereText } from '../naming.ts';
import { grade } from '../grading/grade.ts';
import type { CheckVerdict } from '../grading/result.ts';
import type { OpenCheck, OpenChecks } from './world.ts';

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
    if (result.problem) return {};
    const first = (verdict: CheckVerdict): OpenCheck | undefined => {
      const found = result.checks.find((check) => check.verdict === verdict);
      if (!found) return undefined;
      const { id, task = id, finding, reason, law, where } = found;
      // A check can reach the body of a later task first: that is not where to begin.
      const at = where && task === id && { where: whereText(where, pathOf) };
      return { check: id, headline: finding?.headline ?? reason ?? law, ...at };
    };
    const [failing, unwritten] = [first('fail'), first('unfinished')];
    return { ...(failing && { failing }), ...(unwritten && { unwritten }) };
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
