/** The example of the lab page, call by call, is what correct mailboxes do. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { CreateQueue } from '#given/lab-03-mailbox';
import { create as reference } from '#reference/layers/mailbox/core.ts';
import { create as solution } from '#solutions/lab-03-mailbox/mailbox.ts';

const page = readFileSync('labs/lab-03-mailbox/README.md', 'utf8');
const [, example = ''] = /^### An example$(.*?)^#/ms.exec(page) ?? [];

/** The calls of the table and what each returns, as they are written there. */
const rows = [
  ...example.matchAll(/^\| [^|]*\| `(\w+)\((\d+)(?:, ([^)]+))?\)` *\| (?:`([^`]*)`)? *\|/gm),
].map(([, call = '', now, argument = '', returned = '']) => ({
  call,
  now: Number(now),
  argument,
  returned,
}));

/** As the page writes it: `[{ end: 1, as: 'handled' }]`. */
const written = (value: unknown): string =>
  value === undefined
    ? ''
    : JSON.stringify(value)
        .replace(/"(\w+)":/g, '$1: ')
        .replaceAll('"', "'")
        .replace(/,(?=\S)/g, ', ')
        .replaceAll('{', '{ ')
        .replaceAll('}', ' }');

const play = (create: CreateQueue): readonly string[] => {
  const queue = create(1, 100);
  return rows.map(({ call, now, argument }) => {
    if (call === 'post') return written(queue.post(now, Number(argument)));
    if (call === 'done') return written(queue.done(now, argument.slice(1, -1) as 'handled'));
    return written(queue.next(now));
  });
};

describe('the example of the lab page', () => {
  it.each<[string, CreateQueue]>([
    ['the plain solution', solution],
    ['the reference', reference],
  ])('is what %s does', (_, create) => {
    expect(rows.length).toBeGreaterThan(8);
    expect(play(create)).toEqual(rows.map(({ returned }) => returned));
  });
});
