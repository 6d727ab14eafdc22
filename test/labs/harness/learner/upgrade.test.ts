/** What the verdict and the map say after an upgrade has changed the checks. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { reset, undo } from '#labs/harness/commands/files.ts';
import { remember } from '#labs/harness/learner/remember.ts';
import { map } from '#labs/harness/commands/map.ts';
import { upgradeLines } from '#labs/harness/learner/upgrade.ts';
import type { Result } from '#labs/harness/grading/result.ts';
import { LAB, openContext, type TestContext } from '../commands/context.ts';

let context: TestContext;
beforeEach(() => {
  context = openContext();
  context.write('clock.ts', '// work\n');
  // The progress has the form in which the releases stored it.
  const verdicts = { '07.1': 'pass', '07.2': 'pass' } as const;
  context.state.update(LAB.name, {
    code: 'same',
    verdicts,
    points: 100,
    pointsMax: 100,
    passed: true,
  });
});
afterEach(() => context.end());

/** Remembers a grading with this verdict of 07.2, and returns what is said about an upgrade. */
const grade = (code: string, verdict: string, more = {}) => {
  const checks = [
    { id: '07.1', verdict: 'pass' },
    { id: '07.2', verdict },
  ];
  const points = verdict === 'pass' ? 100 : 60;
  const result = { code, checks, points, pointsMax: 100, ...more } as unknown as Result;
  remember(LAB, result, context);
  return upgradeLines(LAB, result, context).join('\n');
};

const shown = async (json = false) => {
  context.said();
  await map(context, json, [LAB]);
  return context.said();
};

const CHANGED = 'the checks have changed since these same files passed 07.2';

it('marks points until the new checks give them', async () => {
  expect(await shown()).toMatch(/passed, 100 points\* [^]*\* +given by earlier checks/);
  expect(grade('same', 'pass')).toBe('');
  expect(await shown()).not.toContain('*');
});

it('explains each time why unchanged files fail, and keeps points and gates', async () => {
  context.state.update('gate-3', { passed: true });
  expect(grade('same', 'fail')).toContain(CHANGED);
  expect(grade('same', 'fail')).toContain(CHANGED);
  expect(await shown()).toMatch(/passed, 100 points\* .*\n.* gate 3: passed\*\n[^]*gets 60 now/);
  const { labs, gates } = JSON.parse(await shown(true));
  expect(labs).toMatchObject([{ standing: 'yours', points: 100, byEarlierChecks: true }]);
  expect(gates).toContainEqual({ gate: 3, passed: true, byEarlierChecks: true });
});

it('does the same for unchanged files that no longer load', async () => {
  expect(grade('same', 'fail', { problem: { reason: 'imports x' } })).toContain(CHANGED);
  expect(await shown()).toContain('passed, 100 points*');
});

it('lists the earlier points while the learner works on the failure', async () => {
  grade('same', 'fail');
  expect(grade('edited', 'fail')).toBe('');
  expect(await shown()).toMatch(/60 of 100 points [^]*lab 07 had 100 points by earlier checks/);
  grade('fixed', 'pass');
  expect(await shown()).not.toContain('earlier');
});

it('blames no upgrade for an edit, or for another seed of the same checks', async () => {
  expect(grade('edited', 'fail')).toBe('');
  grade('fixed', 'pass');
  expect(grade('fixed', 'fail')).toBe('');
  expect(await shown()).not.toContain('earlier');
});

it('lets the earlier points leave and return with their files', async () => {
  context.write('log.ts', '// mine');
  grade('same', 'fail');
  reset(LAB, context);
  expect(await shown()).not.toContain('earlier');
  grade('stub', 'unfinished');
  undo(LAB, context);
  expect(await shown()).toContain('passed, 100 points*');
});
