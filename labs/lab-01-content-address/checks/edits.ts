/**
 * Tests that the results of `canonical` and `nameOf` in lab 01 (content addressing) depend only on the argument, and
 * not on earlier calls. It passes the same record several times, and edits it between the calls.
 */
import type { Finding, Parts } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { create } from '#reference/layers/content/content.ts';
import { contentOf } from '../parts.ts';
import { givenBy, shownGiven } from './texts.ts';

const { hash: sha256 } = create();

/** The input that selects this test, and the function to call. */
export interface Edits {
  readonly symbol: 'canonical' | 'nameOf';
}

export const isEdits = (input: unknown): input is Edits =>
  Object.hasOwn(Object(input) as object, 'symbol');

interface Edited {
  readonly id: string;
  readonly body: { hours: number | null; readonly lines: number[]; to?: string };
}

/** The edit before each call. `JSON.stringify` confuses `null` with `NaN`, which is refused. */
const STEPS: readonly (readonly [words: string, edit: (record: Edited) => unknown])[] = [
  ...[5, null, Number.NaN, 500].map(
    (hours) => [`hours = ${hours}`, ({ body }: Edited) => (body.hours = hours)] as const,
  ),
  ['lines.push(1)', ({ body }) => body.lines.push(1)],
  ['lines[0] = 2', ({ body }) => (body.lines[0] = 2)],
  ['to = "ben"', ({ body }) => (body.to = 'ben')],
  ['lines[0] = NaN', ({ body }) => (body.lines[0] = Number.NaN)],
];

const editsText = (count: number): string =>
  `one object { id: "a1", body: { hours, lines: [] } }, and a call after each edit of its body: ${STEPS.slice(
    0,
    count,
  )
    .map(([words]) => words)
    .join(', ')}`;

export const EDITS_TEXT = editsText(STEPS.length);

/** For each edit, the result (`saw`) and the result from a fresh copy of the code (`alone`). */
export type Calls = readonly { readonly saw: string; readonly alone: string }[];

export const observeEdits = (load: () => Parts, { symbol }: Edits): Calls => {
  const resultOf = (parts: Parts, value: Edited): string => {
    const { canonical, nameOf } = contentOf(parts);
    return shownGiven(
      givenBy(() => (symbol === 'nameOf' ? nameOf(value, sha256) : canonical(value))),
    );
  };
  const kept = load();
  const record: Edited = { id: 'a1', body: { hours: null, lines: [] } };
  return STEPS.map(([, edit], index) => {
    edit(record);
    return {
      saw: named(`call ${index + 1}`, () => resultOf(kept, record)),
      alone: quietly(() => resultOf(load(), record)),
    };
  });
};

export const judgeEdits = ({ symbol }: Edits, calls: Calls): Finding | undefined => {
  const index = calls.findIndex(({ saw, alone }) => saw !== alone);
  if (index < 0) return undefined;
  return {
    diagnosis: 'depends-on-earlier-calls',
    headline: `Call ${index + 1} of ${symbol} is wrong, for an object that changes between the calls`,
    input: editsText(index + 1),
    saw: `after ${STEPS[index]![0]} it gives ${calls[index]!.saw}`,
    expected: calls[index]!.alone,
    place: { file: 'content.ts', symbol },
    because:
      'a result depends only on what the argument contains now, whatever earlier calls got or refused',
    call: `call ${index + 1}`,
  };
};
