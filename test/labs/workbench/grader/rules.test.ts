/** The rules of the browser's host that need no browser. */
import { expect, it } from 'vitest';
import { keepStubFrames, toV8Stack } from '#labs/workbench/grader/child/stack.ts';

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
  ['() => ($steps.call(), todo("07.1"))', '() => ($steps.call(), [todo("07.1")][0])'],
  ['return todo(list);', 'return todo(list);'],
])('takes only the call of a stub out of the tail position: %s', (bundle, rewritten) => {
  expect(keepStubFrames(bundle)).toBe(rewritten);
});
