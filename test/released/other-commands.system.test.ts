/**
 * `demo`, `sim`, `swarm`, `lab`, `grade` and the plumbing keep the words, exit codes and JSON fields of the release.
 * `record.ts` has recorded what it answers.
 */
import { expect, it } from 'vitest';
import { ROOT, temporary } from '#test/support/command.ts';
import { RELEASE, storedJson } from '#test/support/released.ts';
import { answerTo, type Answer } from './answers.ts';
import { lost } from './json-names.ts';

const recorded = storedJson<{ readonly [typed: string]: Answer }>(RELEASE, 'answers.json.gz');

it.each(Object.entries(recorded))('npm run %s', (typed, then) => {
  const now = answerTo(typed, ROOT, temporary());
  const seen = { code: now.code, lost: lost(then.names, now.names) };
  expect(seen).toEqual({ code: then.code, lost: [] });
});
