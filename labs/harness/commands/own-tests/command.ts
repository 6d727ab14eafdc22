/** `npm run lab 07 test`: runs the learner's own tests, and prints the next command. The result is not stored. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { EXIT } from '#reference/terminal/exit.ts';
import { vitestProblem } from '#start/packages.mjs';
import { allLabs } from '#labs/catalog.ts';
import type { CommandContext } from '../../context/context.ts';
import { filesIn } from '../../context/folder.ts';
import { field, fieldLine, hanging, listed, nextLine } from '../../context/layout.ts';
import { EXAMPLE_TEST, isTestFile } from '../../context/own-tests.ts';
import { mineOf, shown, subjectOf, type Places } from '../../context/places.ts';
import { watchFolder } from '../../context/saves.ts';
import { commandOf, type Naming } from '../../naming.ts';
import { withFolder } from '../asked.ts';
import { addExample } from '../files.ts';
import { restoreMissing } from '../../learner/restore.ts';
import type { LabRequest } from '../request.ts';
import { missingTools } from '../../context/tools.ts';
import { runTests, type TestRun } from './run.ts';

interface Verdict {
  readonly code: number;
  readonly lines: readonly string[];
  readonly next: string;
}

const hasTests = ({ subject }: Naming): boolean => filesIn(subject.folder).some(isTestFile);

const withoutTests = (naming: Naming, places: Places): Verdict => {
  const example = join(places.stub(naming.lab), EXAMPLE_TEST);
  const lines = [
    ...hanging('', `${shown(places, naming.subject.folder)} has no file NAME.test.ts`),
    ...(existsSync(example) ? [fieldLine('example', shown(places, example))] : []),
  ];
  return { code: EXIT.unfinished, lines, next: commandOf(naming) };
};

const verdictOf = (naming: Naming, { outcome, running }: TestRun, places: Places): Verdict => {
  const head = (text: string): string[] => hanging(`lab ${naming.lab.number}  `, text);
  const again = commandOf(naming, 'test');
  if (outcome?.kind === 'pass') {
    return { code: EXIT.ok, lines: head('no test fails'), next: commandOf(naming) };
  }
  if (outcome?.kind === 'fail') {
    return { code: EXIT.failed, lines: head('FAIL: see above'), next: `${again} watch` };
  }
  if (outcome?.kind === 'unfinished') {
    const tasks = `${outcome.tasks.length === 1 ? 'task' : 'tasks'} ${listed(outcome.tasks)}`;
    const lines = head(`not written yet: the tests fail only at todo(...) of ${tasks}`);
    return { code: EXIT.unfinished, lines, next: `${again} watch` };
  }
  if (running === undefined) {
    return {
      code: EXIT.environment,
      lines: head('vitest did not start: see above'),
      next: 'npm run lab',
    };
  }
  const what = running.test ? `the test "${running.test.name}"` : 'code outside of a test';
  const how =
    outcome?.kind === 'endless'
      ? `was still running after ${outcome.waitedMs / 1_000} s`
      : 'ran out of memory';
  const lines = [
    ...head(outcome ? `FAIL: ${what} ${how}` : `FAIL: the process ended while ${what} ran`),
    fieldLine('where', shown(places, running.file)),
    ...(outcome
      ? field('do this', 'look for an endless loop, also in the code that it calls')
      : []),
  ];
  return { code: EXIT.failed, lines, next: `${again} watch` };
};

/** Runs the tests of one lab and prints their verdict, unless the signal ends the run. */
const testOnce = async (
  naming: Naming,
  context: CommandContext,
  signal?: AbortSignal,
): Promise<Verdict> => {
  const { places, say } = context;
  const { folder } = naming.subject;
  const verdict = hasTests(naming)
    ? verdictOf(naming, await runTests(folder, context, signal), places)
    : withoutTests(naming, places);
  if (!signal?.aborted) say(...verdict.lines);
  return verdict;
};

/** Runs the tests at every save, until a signal ends the process. A save during a run ends that run. */
const watchTests = async (naming: Naming, context: CommandContext): Promise<never> => {
  const { folder } = naming.subject;
  let saved = new AbortController();
  const following = watchFolder(folder, () => saved.abort(), context.note);
  for (;;) {
    const { signal } = saved;
    const head = `${shown(context.places, folder)}: ${following.how()}; Ctrl-C ends it`;
    context.say(context.paint.faint(head));
    await testOnce(naming, context, signal);
    if (!signal.aborted) await once(signal, 'abort');
    saved = new AbortController();
    context.clear();
  }
};

/**
 * The lab that was named, or else every lab that the learner has begun. Missing files in the learner's folders are
 * restored.
 */
const labsToTest = ({ lab, of }: LabRequest, context: CommandContext): readonly Naming[] => {
  const { places } = context;
  if (lab && of !== undefined)
    return [{ lab, subject: withFolder(subjectOf(places, lab, of), 'test') }];
  const labs = lab ? [lab] : allLabs().filter((each) => existsSync(places.learners(each)));
  for (const each of labs) {
    const restored = restoreMissing(places, each);
    if (restored !== undefined) context.note(restored);
    addExample(each, context);
  }
  return labs.map((each) => ({ lab: each, subject: mineOf(places, each) }));
};

/** With several labs, the first of these exit codes that occurs is returned, as with the verdicts of checks. */
const WORST_FIRST: readonly number[] = [EXIT.environment, EXIT.failed, EXIT.unfinished, EXIT.ok];

/** Exit code 0 if no test fails, 1 if one does, 3 at a `todo` or without a test, and 4 if vitest cannot run. */
export const test = async (request: LabRequest, context: CommandContext): Promise<number> => {
  const { say } = context;
  const install = missingTools(['vitest']);
  const begun = labsToTest(request, context);
  // Without vitest, no folder gets an example test. Labs without tests are then kept, so that the learner is first told
  // to install vitest.
  const labs = request.lab || install !== undefined ? begun : begun.filter(hasTests);
  if (labs.length === 0) {
    say(
      ...hanging('', 'no lab that you have begun has a file NAME.test.ts'),
      nextLine('npm run lab'),
    );
    return EXIT.unfinished;
  }
  if (install !== undefined) {
    say(
      ...hanging('', 'your tests need vitest, which this project does not have'),
      nextLine(install),
    );
    return EXIT.environment;
  }
  const problem = await vitestProblem();
  if (problem.length > 0) {
    say(...problem);
    return EXIT.environment;
  }
  if (request.isWatched) return watchTests(labs[0]!, context);
  const verdicts: Verdict[] = [];
  for (const naming of labs) verdicts.push(await testOnce(naming, context));
  const [worst] = WORST_FIRST.flatMap((code) => verdicts.filter((each) => each.code === code));
  const { code, next } = worst!;
  say(nextLine(code === EXIT.ok && !request.lab ? 'npm run lab' : next));
  return code;
};
