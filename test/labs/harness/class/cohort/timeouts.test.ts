/** A teacher learns of each mark that the clock has decided. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { takeAll } from '#labs/harness/class/cohort/entrants.ts';
import { flagsIn } from '#labs/harness/class/cohort/flags.ts';
import { readClassList } from '#labs/harness/class/cohort/list.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { writeFiles } from '../classes.ts';

afterAll(cleanUp);

it('flags a timeout without emptying the mark, and does not flag a count of steps', async () => {
  const place = temporary();
  writeFiles(place, { 'students.csv': 'name\nann\n', 'in/ann/frames.ts': 'a' });
  const list = await readClassList(join(place, 'students.csv'), () => {});
  const download = { folder: { path: join(place, 'in') }, labs: labsNamed('02'), list };
  const all = await takeAll(download, temporary());
  const timedOut = 'push was still running after 10 s (time decided, not the count of steps)';
  const checks = [
    { id: '02.1', reason: timedOut },
    { id: '02.2', reason: 'frames.ts:7 is a loop that has not ended after 1 000 000 steps' },
    { id: '02.3', reason: timedOut },
  ].map((check) => ({ ...check, verdict: 'fail' }));
  const flags = flagsIn(all)(all.entrants[0], { labs: [{ checks }] });
  expect(flags.filter(({ kind }) => kind === 'timeout')).toEqual([
    { kind: 'timeout', text: `02.1 and 02.3: ${timedOut}`, empties: [] },
  ]);
});
