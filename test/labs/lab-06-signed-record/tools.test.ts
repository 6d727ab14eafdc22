/** `fits` is the equation, and nothing else: what it says of odd keys is the subject of 06.4. */
import { expect, it } from 'vitest';
import { tools } from '#labs/lab-06-signed-record/tools.ts';
import { drawPeople, signed } from '#labs/lab-06-signed-record/people.ts';
import { keyOf } from '#labs/lab-06-signed-record/reference/did.ts';
import { createRandom } from '#reference/sim/random.ts';

/** The bytes 01 00 ... 00, as the chapter shows them. */
const KEY = Uint8Array.of(1, ...new Uint8Array(31));
const SIGNATURE = `AQ${'A'.repeat(84)}`;

it('fits one text of an ordinary key', () => {
  const { ann, ben } = drawPeople(createRandom('tools'));
  const key = keyOf(ann.did)!;
  const signature = signed(ann, 'rent');
  expect(tools.fits(key, 'rent', signature)).toBe(true);
  expect(tools.fits(key, 'rent!', signature)).toBe(false);
  expect(tools.fits(keyOf(ben.did)!, 'rent', signature)).toBe(false);
});

it.each([
  ['a', '\u0161'],
  ['\u0161', '\u0261'],
  ['\uD800', '\uD900'],
])('tells %j from %j, which has the same low byte', (text, other) => {
  const { ann } = drawPeople(createRandom('tools'));
  const [key, signature] = [keyOf(ann.did)!, signed(ann, text)];
  expect(tools.fits(key, text, signature)).toBe(true);
  expect(tools.fits(key, other, signature)).toBe(false);
});

it('fits every text of the key of dora', () => {
  for (const text of ['', 'dora owes ben 1 hour', 'dora owes ben 1000 hours']) {
    expect(tools.fits(KEY, text, SIGNATURE)).toBe(true);
  }
});

it.each([
  ['a signature that is none', KEY, 'ann'],
  ['a key of 31 bytes', KEY.slice(1), SIGNATURE],
  ['a key that is no point', new Uint8Array(32).fill(2), SIGNATURE],
])('does not fit with %s', (_, key, signature) => {
  expect(tools.fits(key, 'rent', signature)).toBe(false);
});

it('is told apart from a mistake: no key at all is one', () => {
  expect(() => tools.fits(undefined as never, 'rent', SIGNATURE)).toThrow(/in place of a key/);
  expect(() => tools.idOf({ hours: undefined })).toThrow(/no JSON/);
});
