/** One test of commit times is quick, so that it runs on every system. `commit-times.system.test.ts` has the others. */
import { afterAll, expect } from 'vitest';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { takeSubmission } from '#labs/harness/class/submissions/submission.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { itWithGit } from '#test/support/systems.ts';
import { commit } from '../classes.ts';

afterAll(cleanUp);

itWithGit('reads the time of a late commit, and the version before it', async () => {
  const [lab] = labsNamed('02');
  const [early, late] = ['2027-03-01T10:00:00.000Z', '2027-03-09T10:00:00.000Z'];
  const clone = temporary();
  for (const time of [early, late])
    commit(clone, { [`${lab.name}/frames.ts`]: `// ${time}` }, time);
  const { commitTimes, clones } = await takeSubmission([clone], temporary(), [lab]);
  expect(commitTimes.get(lab)).toMatchObject({ authored: late, committed: late });
  const version = await clones[0].lastVersion(lab, (time) => time < late);
  expect(version.time.authored).toBe(early);
});
