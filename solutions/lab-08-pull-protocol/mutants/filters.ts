/** Wrong filters: 08.2 to 08.4, and 08.8. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inFilter } from './edits.ts';

const POWER = 'const bits = 2 ** Math.ceil(Math.log2(wanted));';

export const filters: readonly Mutant[] = [
  {
    name: 'exact-size',
    misconception: 'Each bit that I save is good.',
    edits: inFilter(POWER, 'const bits = 8 * Math.ceil(wanted / 8);'),
    killedBy: '08.2',
    diagnosis: 'no-power-of-two',
  },
  {
    name: 'no-upper-limit',
    misconception: 'A large log needs a large filter.',
    edits: inFilter(
      'Math.min(65_536, Math.max(64, BITS_PER_ID * count))',
      'Math.max(64, BITS_PER_ID * count)',
    ),
    killedBy: '08.2',
    diagnosis: 'no-size-of-a-filter',
  },
  {
    name: 'one-hash',
    misconception: 'One bit is enough to recognise an id.',
    edits: inFilter('Math.min(16, Math.max(1, hashes))', 'Math.min(1, hashes + 1)'),
    killedBy: '08.2',
    diagnosis: 'too-few-hashes',
  },
  {
    name: 'always-16-hashes',
    misconception: 'The more places are checked, the fewer mistakes there are.',
    edits: inFilter('Math.min(16, Math.max(1, hashes))', 'hashes < 0 ? 1 : 16'),
    killedBy: '08.2',
    diagnosis: 'too-many-hashes',
  },
  {
    name: 'nobody-asks-with-nothing',
    misconception: 'There is always at least one id.',
    edits: inFilter('bits / Math.max(1, count)) * Math.LN2', 'bits / count) * Math.LN2').concat(
      inFilter(
        'Math.min(16, Math.max(1, hashes))',
        'Math.max(1, count < 9 ? hashes : Math.min(16, hashes))',
      ),
    ),
    killedBy: '08.2',
    diagnosis: 'no-number-of-hashes',
  },
  {
    name: 'half-of-the-bits',
    misconception: 'Half of the bits are 1 if the places of all ids together are half of the bits.',
    edits: inFilter('* Math.LN2)', '/ 2)'),
    killedBy: '08.2',
    diagnosis: 'too-few-hashes',
  },
  {
    name: 'first-5000-ids',
    misconception: 'A filter has room for so many ids, and the others must wait.',
    edits: inFilter('for (const id of ids) {', 'for (const id of ids.slice(0, 5_000)) {'),
    killedBy: '08.3',
    diagnosis: 'place-not-set',
  },
  {
    name: 'adds-in-place-of-or',
    misconception: 'To set a bit, I add its value to the byte.',
    edits: inFilter('|= 1 << (place & 7)', '+= 1 << (place & 7)'),
    killedBy: '08.3',
    diagnosis: 'place-not-set',
  },
  {
    name: 'bits-from-the-left',
    misconception: 'The first bit of a byte is the highest one.',
    edits: inFilter('|= 1 << (place & 7)', '|= 128 >> (place & 7)').concat(
      inFilter('& (1 << (place & 7))', '& (128 >> (place & 7))'),
    ),
    killedBy: '08.3',
    diagnosis: 'place-not-set',
  },
  {
    name: 'one-place-is-proof',
    misconception: 'If one place of an id is 1, the id is there.',
    edits: inFilter('places(filter, id).every(', 'places(filter, id).some('),
    killedBy: '08.3',
    diagnosis: 'believes-too-much',
    place: { file: 'filter.ts', symbol: 'has' },
  },
  {
    name: 'one-salt-for-all',
    misconception: 'A hash function is fixed, so its salt can be too.',
    edits: inFilter('{ ...size, salt,', "{ ...size, salt: salt && 'murmuration',"),
    killedBy: '08.4',
    diagnosis: 'salt-changes-nothing',
  },
  {
    name: 'short-salt',
    misconception: 'Any salt will do, so a short one is enough.',
    edits: inFilter('{ ...size, salt,', '{ ...size, salt: salt.slice(0, 2),'),
    killedBy: '08.4',
    diagnosis: 'another-salt',
  },
  {
    name: 'smallest-filter',
    misconception: 'The cheapest filter is the smallest one.',
    edits: inFilter('const BITS_PER_ID = 8;', 'const BITS_PER_ID = 0;'),
    killedBy: '08.8',
    diagnosis: 'too-many-rounds',
    place: { file: 'filter.ts', symbol: 'shape' },
  },
  {
    name: 'largest-filter',
    misconception: 'The largest filter hides least, so I always take it.',
    edits: inFilter('Math.max(64, BITS_PER_ID * count)', 'Math.max(65_536, BITS_PER_ID * count)'),
    killedBy: '08.8',
    diagnosis: 'dearer-than-a-list',
    place: { file: 'filter.ts', symbol: 'shape' },
  },
];
