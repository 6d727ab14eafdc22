/** One record that its owner edits between calls. A result depends on the argument alone, never on an earlier call. */
import type { Finding } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { given, type Given } from '../parts.ts';
import { shownGiven } from './texts.ts';

type Fields = { readonly [key: string]: unknown };

/** The input that stands for these calls. */
export const EDITS = { isEdited: true } as const;
export type Edits = typeof EDITS;

export const isEdits = (input: unknown): input is Edits =>
  Object.hasOwn(Object(input) as object, 'isEdited');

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

/** What `call` returns after each edit. It should come from a fresh copy of the code, so that no other call matters. */
export const observeEdits = (call: (record: Fields) => unknown): readonly Given[] => {
  const record = { id: 'a1', body: { hours: null, lines: [] } };
  return STEPS.map(([, edit], index) => {
    edit(record);
    return named(`call ${index + 1}`, () => given(call(record)));
  });
};

/** Compares each result with that of `right`. */
export const judgeEdits = (
  symbol: string,
  results: readonly Given[],
  right: (record: Fields) => unknown,
): Finding | undefined => {
  const saw = results.map(shownGiven);
  const expected = observeEdits(right).map(shownGiven);
  const index = expected.findIndex((text, call) => text !== saw[call]);
  if (index < 0) return undefined;
  const earlier = saw.indexOf(saw[index]!);
  const repeats = earlier < index ? `, as call ${earlier + 1} did` : '';
  return {
    diagnosis: 'depends-on-earlier-calls',
    headline: `Call ${index + 1} of ${symbol} is wrong, for an object that changes between the calls`,
    input: editsText(index + 1),
    saw: `after ${STEPS[index]![0]} it gives ${saw[index]}${repeats}`,
    expected: expected[index]!,
    because:
      'a result depends only on what the argument contains now, whatever earlier calls got or refused',
    call: `call ${index + 1}`,
  };
};
