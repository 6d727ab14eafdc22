/** The rules of the browser's host that need no browser. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { keepStubFrames, toV8Stack } from '#labs/workbench/grader/child/stack.ts';
import { startScaledTimer } from '#labs/workbench/grader/worker/scaled-timer.ts';
import { watchForLoops } from '#labs/workbench/grader/worker/suspicions.ts';

describe('a limit of 2 s', () => {
  /** The last of the measurements repeats. */
  const timeoutsAt = (slowdowns: number[], answerMs = 1e6): number[] => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const timeouts: number[] = [];
    const measure = () => (slowdowns.length > 1 ? slowdowns.shift()! : slowdowns[0]!);
    setTimeout(
      startScaledTimer(
        () => 2_000,
        measure,
        (waitedMs) => timeouts.push(waitedMs),
      ),
      answerMs,
    );
    vi.runAllTimers();
    return timeouts;
  };

  it.each([
    ['a fast machine', [0.2], 4_000],
    ['a slow tablet', [6], 24_000],
    ['a machine that gets busy', [2, 5], 20_000],
    ['a machine that is busy at first', [5, 1], 20_000],
    ['a machine that hardly moves', [1_000], 120_000],
  ])('ends once on %s', (_, slowdowns, waitedMs) => {
    expect(timeoutsAt(slowdowns)).toEqual([waitedMs]);
  });

  it('lets a slow tablet finish what takes 1.9 s elsewhere', () => {
    expect(timeoutsAt([10], 19_000)).toEqual([]);
  });
});

describe('an endless loop', () => {
  /** Runs inputs side by side, and returns each report with its time. */
  const reportsOf = (...inputs: [check: string, endMs: number, hasTimedOut?: boolean][]) => {
    vi.useFakeTimers({ now: 0 });
    onTestFinished(() => void vi.useRealTimers());
    const reports: unknown[] = [];
    const watchInput = watchForLoops((suspicion) => reports.push([Date.now(), suspicion?.check]));
    for (const [check, endMs, hasTimedOut = false] of inputs) {
      const stop = watchInput(() => ({ check, printed: '' }));
      setTimeout(() => stop(hasTimedOut), endMs);
    }
    vi.runAllTimers();
    return reports;
  };

  it('is not suspected of quick code', () => expect(reportsOf(['01.1', 1_900])).toEqual([]));

  it('is suspected of slow code after 2 s, until it replies', () => {
    expect(reportsOf(['01.1', 19_000])).toEqual([
      [2_000, '01.1'],
      [19_000, undefined],
    ]);
  });

  it('is suspected from a timeout on, whatever other inputs do', () => {
    expect(reportsOf(['01.1', 1_500, true], ['01.2', 3_000])).toEqual([
      [1_500, '01.1'],
      [2_000, '01.1'],
      [3_000, '01.1'],
    ]);
  });
});

it.each([
  ['Chromium', '    at merge (blob:null/1:5:7)\n    at blob:null/2:1:9'],
  ['Firefox', 'merge@blob:null/1:5:7\nobserve/<@blob:null/2:1:9'],
  ['Safari', 'Forbidden@\nrefuse@blob:null/2:1:3\nmerge@blob:null/1:5:7\n@blob:null/2:1:9'],
])('reads a stack trace of %s', (_, stack) => {
  expect(toV8Stack(stack, new Map([['blob:null/1', 'parts.js']]))).toBe(
    '    at merge (parts.js:5:7)\n    at blob:null/2:1:9',
  );
});

it.each([
  ['return todo("07.1");', 'return [todo("07.1")][0];'],
  ['() => todo2("15.10")', '() => [todo2("15.10")][0]'],
  ['return todo(list);', 'return todo(list);'],
])('takes only the call of a stub out of the tail position: %s', (bundle, rewritten) => {
  expect(keepStubFrames(bundle)).toBe(rewritten);
});
