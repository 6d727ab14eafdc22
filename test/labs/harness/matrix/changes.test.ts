/** The changes that mutation testing makes to a source text. */
import { expect, it } from 'vitest';
import { changesOf } from '#labs/harness/matrix/changes.ts';

const inFunction = (...lines: string[]) => ['const run = () => {', ...lines, '};'].join('\n');
const listed = (text: string) => changesOf(text).map(({ line, kind, to }) => [line, kind, to]);

it('drops statements of one line, but no declaration and no branch with an else', () => {
  const text = inFunction(
    'const sum: number = 0;',
    'tell();',
    'if (isOld) return;',
    'if (isNew) tell(); else wait();',
    'for (const peer of peers) send(peer);',
    'send(',
    ');',
    'switch (kind) { case 1: stop(); }',
  );
  expect(changesOf(text).map(({ line, kind, from }) => [line, kind, from])).toEqual([
    [3, 'drop', 'tell();'],
    [4, 'drop', 'if (isOld) return;'],
    [6, 'drop', 'for (const peer of peers) send(peer);'],
    [9, 'drop', 'stop();'],
  ]);
});

it('swaps a store with each of its neighbours, and nothing else', () => {
  const swaps = changesOf(inFunction('a();', 'b();', 'host.store(x);', 'c();')).filter(
    ({ kind }) => kind === 'swap',
  );
  expect(swaps.map(({ text }) => text)).toEqual([
    inFunction('a();', 'host.store(x);', 'b();', 'c();'),
    inFunction('a();', 'b();', 'c();', 'host.store(x);'),
  ]);
});

it('alters comparisons and halves conditions, and keeps their parentheses', () => {
  expect(listed('const x = (a || b) && c <= d;\nconst y = e !== f;')).toEqual([
    [1, 'half', '(a || b)'],
    [1, 'half', 'c <= d'],
    [1, 'half', 'a'],
    [1, 'half', 'b'],
    [1, 'compare', 'c < d'],
    [1, 'compare', 'c >= d'],
    [2, 'compare', 'e === f'],
  ]);
});

it('leaves types, comments, strings and default values alone', () => {
  expect(listed("// a < b\nconst x = new Map<string, number>().get('a && b') ?? 0;")).toEqual([]);
});
