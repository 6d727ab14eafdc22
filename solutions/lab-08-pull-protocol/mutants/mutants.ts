/** Mutants of lab 08: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';

const inClocks = inFile('clocks.ts');
const inFilter = inFile('filter.ts');
const inPull = inFile('pull.ts');
const inAnswers = inFile('answers.ts');

const POWER = 'const bits = 2 ** Math.ceil(Math.log2(wanted));';

const CLOSED = 'if (has(filter, id) && !links.some((link) => missing.has(link))) return false;';
const SUM = 'return index === 0 || bytes <= bytesMax;';

export const covers = ['labs/lab-08-pull-protocol'];

export const mutants: readonly Mutant[] = [
  // Wrong comparisons of version vectors: 08.1.
  {
    name: 'begins-at-the-counter',
    listedAs: ['A counter of 4'],
    misconception: 'The counter 4 means that entry 4 is the next one.',
    edits: inClocks('(mine[author] ?? 0) + 1', 'mine[author] ?? 1'),
    killedBy: '08.1',
    diagnosis: 'asks-for-what-it-has',
  },
  {
    name: 'different-is-missing',
    misconception: 'If two counters differ, something is missing.',
    edits: inClocks(
      '.filter(({ from, to }) => from <= to)',
      '.filter(({ from, to }) => from !== to + 1)',
    ),
    killedBy: '08.1',
    diagnosis: 'asks-for-no-entry',
  },
  {
    name: 'known-authors-only',
    misconception: 'An author that is not in my version vector has nothing for me.',
    edits: inClocks('from <= to)', 'from > 1 && from <= to)'),
    killedBy: '08.1',
    diagnosis: 'leaves-a-run-out',
  },
  {
    name: 'newest-only',
    misconception: 'The counter names the entry that is new.',
    edits: inClocks('from: (mine[author] ?? 0) + 1', 'from: Math.max(to, (mine[author] ?? 0) + 1)'),
    killedBy: '08.1',
    diagnosis: 'leaves-a-run-out',
  },
  {
    name: 'one-run-for-each-entry',
    misconception: 'Each missing entry is a request of its own.',
    edits: inClocks(
      '.filter(({ from, to }) => from <= to)',
      '.flatMap(({ author, from, to }) =>\n      Array.from({ length: Math.max(0, to - from + 1) }, (_, index) => ({ author, from: from + index, to: from + index })),\n    )',
    ),
    killedBy: '08.1',
    diagnosis: 'several-runs',
  },
  {
    name: 'open-end',
    misconception: 'A range ends before `to`, as in slice.',
    edits: [...inClocks('+ 1, to }', '+ 1, to: to + 1 }'), ...inClocks('from <= to', 'from < to')],
    killedBy: '08.1',
    isSlip: true,
    diagnosis: 'asks-beyond-the-claim',
  },
  {
    name: 'fills-in-zeros',
    misconception: 'A missing counter can be written into the vector.',
    edits: inClocks('mine[author] ?? 0', '(mine as Record<string, number>)[author] ??= 0'),
    killedBy: '08.1',
    remark: 'memory-of-lacking',
    diagnosis: 'changes-an-argument',
  },
  {
    name: 'author-by-prefix',
    misconception: 'The beginning of a name is enough to find it.',
    edits: inClocks(
      'mine[author] ?? 0',
      'mine[author] ?? Object.entries(mine).find(([name]) => name.startsWith(author))?.[1] ?? 0',
    ),
    killedBy: '08.1',
    remark: 'similar-authors',
    diagnosis: 'leaves-a-run-out',
  },
  {
    name: 'counters-of-32-bits',
    misconception: '`| 0` turns a missing counter into 0, and does nothing else.',
    edits: inClocks('(mine[author] ?? 0)', '(mine[author]! | 0)'),
    killedBy: '08.1',
    remark: 'odd-counter',
    diagnosis: 'asks-for-no-entry',
  },

  // Wrong filters: 08.2 to 08.4, and 08.8.
  {
    name: 'exact-size',
    listedAs: ['The filter gets exactly'],
    misconception: 'Each bit that I save is good.',
    edits: inFilter(POWER, 'const bits = 8 * Math.ceil(wanted / 8);'),
    killedBy: '08.2',
    isSlip: true,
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
    isSlip: true,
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
    misconception: 'The more positions are checked, the fewer mistakes there are.',
    edits: inFilter('Math.min(16, Math.max(1, hashes))', 'hashes < 0 ? 1 : 16'),
    killedBy: '08.2',
    diagnosis: 'too-many-hashes',
  },
  {
    name: 'nobody-asks-with-nothing',
    listedAs: ['`count` can be 0'],
    misconception: 'There is always at least one id.',
    edits: inFilter('bits / Math.max(1, count)) * Math.LN2', 'bits / count) * Math.LN2').concat(
      inFilter(
        'Math.min(16, Math.max(1, hashes))',
        'Math.max(1, count < 9 ? hashes : Math.min(16, hashes))',
      ),
    ),
    killedBy: '08.2',
    isSlip: true,
    diagnosis: 'no-number-of-hashes',
  },
  {
    name: 'half-of-the-bits',
    misconception:
      'Half of the bits are 1 if the positions of all ids together are half of the bits.',
    edits: inFilter('* Math.LN2)', '/ 2)'),
    killedBy: '08.2',
    diagnosis: 'too-few-hashes',
  },
  {
    name: 'one-shape-for-all',
    misconception: 'A result is read at once, so its object can be used again.',
    edits: [
      ...inFilter(
        'return { bits, hashes: Math.min(16, Math.max(1, hashes)) };',
        'return Object.assign(result, { bits, hashes: Math.min(16, Math.max(1, hashes)) });',
      ),
      ...inFilter('export const shape', 'const result = {};\nexport const shape'),
    ],
    killedBy: '08.2',
    remark: 'memory-of-shape',
    diagnosis: 'result-changes-later',
  },
  {
    name: 'a-byte-for-each-bit',
    misconception: 'The length of the data is the size of the filter.',
    edits: inFilter('size.bits / 8', 'size.bits'),
    killedBy: '08.3',
    isSlip: true,
    diagnosis: 'other-length',
  },
  {
    name: 'old-bits-stay',
    misconception: 'Filters of one size can have one array.',
    edits: [
      ...inFilter(
        'new Uint8Array(size.bits / 8)',
        '(arrays[size.bits] ??= new Uint8Array(size.bits / 8))',
      ),
      ...inFilter(
        'export const fill',
        'const arrays: Record<number, Uint8Array> = {};\nexport const fill',
      ),
    ],
    killedBy: '08.3',
    isSlip: true,
    diagnosis: 'place-set-for-nothing',
  },
  {
    name: 'first-5000-ids',
    misconception: 'A filter has room for so many ids, and the others must wait.',
    edits: inFilter('for (const id of ids) {', 'for (const id of ids.slice(0, 5_000)) {'),
    killedBy: '08.3',
    isSlip: true,
    diagnosis: 'place-not-set',
  },
  {
    name: 'adds-in-place-of-or',
    misconception: 'To set a bit, I add its value to the byte.',
    edits: inFilter('|= 1 << (place & 7)', '+= 1 << (place & 7)'),
    killedBy: '08.3',
    isSlip: true,
    diagnosis: 'place-not-set',
  },
  {
    name: 'bits-from-the-left',
    misconception: 'The first bit of a byte is the highest one.',
    edits: inFilter('|= 1 << (place & 7)', '|= 128 >> (place & 7)').concat(
      inFilter('& (1 << (place & 7))', '& (128 >> (place & 7))'),
    ),
    killedBy: '08.3',
    isSlip: true,
    diagnosis: 'place-not-set',
  },
  {
    name: 'a-set-bit-is-one',
    misconception: 'A bit that is set has the value 1.',
    edits: inFilter('!== 0', '=== 1'),
    killedBy: '08.3',
    isSlip: true,
    diagnosis: 'denies-an-id',
  },
  {
    name: 'one-place-is-proof',
    misconception: 'If one bit of an id is 1, the id is there.',
    edits: inFilter('places(filter, id).every(', 'places(filter, id).some('),
    killedBy: '08.3',
    isSlip: true,
    diagnosis: 'believes-too-much',
    place: { file: 'filter.ts', symbol: 'has' },
  },
  {
    name: 'one-array-for-all-filters',
    listedAs: ['Variables outside the functions'],
    misconception: 'A filter is sent at once, so its memory can be used again.',
    edits: inFilter(
      'new Uint8Array(size.bits / 8)',
      'memory.subarray(0, size.bits / 8).fill(0)',
    ).concat(
      inFilter('export const fill', 'const memory = new Uint8Array(8_192);\n\nexport const fill'),
    ),
    killedBy: '08.3',
    remark: 'memory-of-fill',
    diagnosis: 'result-changes-later',
  },
  {
    name: 'positions-remembered',
    misconception: 'An id has the same positions in all filters of one shape.',
    edits: inFilter(
      'places(filter, id).every(',
      '(known[`${filter.bits} ${filter.hashes} ${id}`] ??= places(filter, id)).every(',
    ).concat(
      inFilter(
        'export const has',
        'const known: { [key: string]: readonly number[] } = {};\n\nexport const has',
      ),
    ),
    killedBy: '08.3',
    isSlip: true,
    diagnosis: 'remembers-a-call',
    place: { file: 'filter.ts', symbol: 'has' },
  },
  {
    name: 'shape-kept-for-a-list',
    misconception: 'The same list has the same number of ids.',
    edits: [
      ...inFilter(
        'export const fill',
        'const shapes = new WeakMap<object, Shape>();\nexport const fill',
      ),
      ...inFilter(
        'const size = shape(ids.length);',
        'const size = shapes.get(ids) ?? shape(ids.length);\n  shapes.set(ids, size);',
      ),
    ],
    killedBy: '08.3',
    remark: 'memory-of-fill',
    diagnosis: 'remembers-a-call',
  },
  {
    name: 'reads-the-whole-buffer',
    misconception: 'A Uint8Array begins where its buffer begins.',
    edits: inFilter(
      '(filter.data[place >> 3]! &',
      '(new DataView(filter.data.buffer).getUint8(place >> 3) &',
    ),
    killedBy: '08.3',
    remark: 'view',
    diagnosis: 'denies-an-id',
    place: { file: 'filter.ts', symbol: 'has' },
  },
  {
    name: 'two-hashes-in-fill',
    misconception: 'shape is only there for the size.',
    edits: inFilter('...size, salt,', '...size, hashes: 2, salt,'),
    killedBy: '08.3',
    remark: 'own-shape',
    diagnosis: 'too-few-hashes',
  },
  {
    name: 'notes-in-the-filter',
    misconception: 'A filter has room for a field of my own.',
    edits: inFilter(
      'places(filter, id).every(',
      'places(Object.assign(filter, { last: id }), id).every(',
    ),
    killedBy: '08.3',
    remark: 'memory-of-has',
    diagnosis: 'changes-an-argument',
  },
  {
    name: 'ids-by-their-beginning',
    misconception: 'Ids with the same first digits are copies.',
    edits: inFilter(
      'const id of ids',
      'const id of new Map(ids.map((each) => [each.slice(0, 16), each])).values()',
    ),
    killedBy: '08.3',
    remark: 'similar-ids',
    diagnosis: 'place-not-set',
  },
  {
    name: 'one-salt-for-all',
    listedAs: ['The salt is a formality'],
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
    misconception: 'The largest filter has the fewest false positives, so I always take it.',
    edits: inFilter('Math.max(64, BITS_PER_ID * count)', 'Math.max(65_536, BITS_PER_ID * count)'),
    killedBy: '08.8',
    diagnosis: 'dearer-than-a-list',
    place: { file: 'filter.ts', symbol: 'shape' },
  },

  // Wrong answers to a peer: 08.5 to 08.7.
  {
    name: 'sends-what-is-in-the-filter',
    listedAs: ['The filter lists'],
    misconception: 'The filter lists what the peer wishes to have.',
    edits: inPull(CLOSED, 'if (!has(filter, id) || links.length > 99) return false;'),
    killedBy: '08.5',
    diagnosis: 'sends-what-the-peer-has',
  },
  {
    name: 'sends-the-whole-log',
    misconception: 'The peer can leave out what it has already.',
    edits: inPull(CLOSED, 'if (has(filter, id) && links.length > 99) return false;'),
    killedBy: '08.5',
    diagnosis: 'sends-what-the-peer-has',
  },
  {
    name: 'sorts-by-id',
    listedAs: ['Sorting the log'],
    misconception: 'The order of an answer has no meaning.',
    edits: inPull(
      'return log.filter(({ id, links }) => {',
      'return [...log].sort((left, right) => (left.id < right.id ? -1 : 1)).filter(({ id, links }) => {',
    ),
    killedBy: '08.5',
    diagnosis: 'effect-before-cause',
  },
  {
    name: 'newest-first',
    listedAs: ['The order of an answer'],
    misconception: 'The newest entries are the most important ones.',
    edits: inPull('return log.filter(', 'return log.toReversed().filter('),
    killedBy: '08.5',
    diagnosis: 'effect-before-cause',
  },
  {
    name: 'skips-first-entries',
    misconception: 'A missing entry has a parent.',
    edits: inPull(
      'missing.add(id);\n    return true;',
      'missing.add(id);\n    return links.length > 0;',
    ),
    killedBy: '08.5',
    diagnosis: 'leaves-an-entry-out',
  },
  {
    name: 'once-for-each-parent',
    misconception: 'Each missing parent is a reason to send an entry.',
    edits: inPull(
      '    return true;\n  });',
      '    return true;\n  }).flatMap((entry) => [entry, ...entry.links.filter((link) => missing.has(link)).map(() => entry)]);',
    ),
    killedBy: '08.5',
    isSlip: true,
    diagnosis: 'sends-twice',
  },
  {
    name: 'forgets-the-bytes',
    misconception: 'An entry is its id and its parents.',
    edits: inPull(
      '    return true;\n  });',
      '    return true;\n  }).map(({ id, links }) => ({ id, links }) as Entry);',
    ),
    killedBy: '08.5',
    isSlip: true,
    diagnosis: 'sends-something-else',
  },
  {
    name: 'missing-for-ever',
    misconception: 'What one peer lacks, the next one lacks too.',
    edits: [
      ...inPull('  const missing = new Set<string>();\n', ''),
      ...inPull('export const unseen', 'const missing = new Set<string>();\nexport const unseen'),
    ],
    killedBy: '08.5',
    isSlip: true,
    diagnosis: 'remembers-a-call',
  },
  {
    name: 'believes-each-yes',
    listedAs: ['The filter alone'],
    misconception: 'Each entry is in the filter or not, whatever the others are.',
    edits: inPull(' && !links.some((link) => missing.has(link))', ''),
    killedBy: '08.6',
    diagnosis: 'leaves-a-hole',
  },
  {
    name: 'looks-one-link-back',
    misconception: 'An entry is missing if the filter does not have one of its parents.',
    edits: inPull('missing.has(link)', '!has(filter, link)'),
    killedBy: '08.6',
    diagnosis: 'leaves-a-hole',
  },
  {
    name: 'looks-at-the-first-link',
    misconception: 'An entry depends on the one before it, and on nothing else.',
    edits: inPull('!links.some((link) => missing.has(link))', "!missing.has(links[0] ?? '')"),
    killedBy: '08.6',
    diagnosis: 'leaves-a-hole',
  },
  {
    name: 'walks-every-way',
    misconception: 'Recursion needs no memory.',
    edits: inPull(
      'const missing = new Set<string>();\n  return log.filter(({ id, links }) => {',
      'const entries = new Map(log.map((entry) => [entry.id, entry]));\n  const isMissing = (id: string): boolean =>\n    !has(filter, id) || (entries.get(id)?.links ?? []).some(isMissing);\n  return log.filter(({ id }) => {',
    ).concat(
      inPull(CLOSED, 'return isMissing(id);'),
      inPull('    missing.add(id);\n    return true;\n', ''),
    ),
    killedBy: '08.6',
    diagnosis: 'looks-again-and-again',
  },
  {
    name: 'uses-up-the-log',
    misconception: 'The log is a queue of work.',
    edits: inPull('log.filter(', '(log as Entry[]).splice(0).filter('),
    killedBy: '08.6',
    remark: 'memory-of-unseen',
    diagnosis: 'changes-an-argument',
  },
  {
    name: 'one-entry-more',
    listedAs: ['One entry more'],
    misconception: 'A budget is roughly right.',
    edits: inPull(
      'bytes += entry.bytes;\n    return index === 0 || bytes <= bytesMax;',
      'bytes += entry.bytes;\n    return index === 0 || bytes - entry.bytes < bytesMax;',
    ),
    killedBy: '08.7',
    diagnosis: 'above-the-budget',
  },
  {
    name: 'never-above-the-budget',
    listedAs: ['An entry that is larger'],
    misconception: 'A limit has no exception.',
    edits: inPull(SUM, 'return index >= 0 && bytes <= bytesMax;'),
    killedBy: '08.7',
    diagnosis: 'sends-nothing',
  },
  {
    name: 'fills-up-with-small-ones',
    misconception: 'If one entry does not fit, a smaller one may fit.',
    edits: inPull(
      SUM,
      'if (index === 0 || bytes <= bytesMax) return true;\n    bytes -= entry.bytes;\n    return false;',
    ),
    killedBy: '08.7',
    diagnosis: 'leaves-a-gap',
  },
  {
    name: 'below-the-budget',
    misconception: 'An answer is smaller than its budget.',
    edits: inPull('bytes <= bytesMax', 'bytes < bytesMax'),
    killedBy: '08.7',
    isSlip: true,
    diagnosis: 'ends-too-early',
  },
  {
    name: 'uses-up-the-entries',
    misconception: 'The entries are a queue of work.',
    edits: inPull('entries.filter(', '(entries as Entry[]).splice(0).filter('),
    killedBy: '08.7',
    remark: 'memory-of-portion',
    diagnosis: 'changes-an-argument',
  },
  {
    name: 'zero-is-no-budget',
    misconception: 'A budget of 0 means that there is no limit.',
    edits: inPull(SUM, 'return index === 0 || !bytesMax || bytes <= bytesMax;'),
    killedBy: '08.7',
    remark: 'odd-budget',
    diagnosis: 'above-the-budget',
  },

  // Wrong answers to the questions: 08.9 and 08.10.
  {
    name: 'filter-for-every-difference',
    misconception: 'If fingerprints differ, a filter is needed.',
    edits: inAnswers(' && higher(held, claimed).length === 0', ''),
    killedBy: '08.9',
    diagnosis: 'trace-nothing',
  },
  {
    name: 'counters-say-all',
    misconception: 'If all counters are equal, both have the same entries.',
    edits: inAnswers("isHidden ? 'filter' : 'nothing'", "isHidden ? 'nothing' : 'nothing'"),
    killedBy: '08.9',
    diagnosis: 'trace-filter',
  },
  {
    name: 'range-from-the-counter',
    misconception: 'The counter 4 means that entry 4 is the next one.',
    edits: inAnswers('held[author]! + 1', 'held[author]!'),
    killedBy: '08.9',
    diagnosis: 'trace-run',
  },
  {
    name: 'any-missing-entry',
    misconception: 'An entry that is not in the log never comes.',
    edits: inAnswers('if (isHidden(first) && !isHidden(second))', 'if (!isHidden(first))'),
    killedBy: '08.10',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'asks-for-an-entry-that-it-has',
    misconception: 'An entry hides itself.',
    edits: inAnswers(
      'return { has: [one, other], lacks };',
      'return { has: [one, lacks], lacks };',
    ),
    killedBy: '08.10',
    diagnosis: 'witness-no-log',
  },
];

export const pairs: readonly MutantPair[] = [
  { names: ['a-set-bit-is-one', 'believes-each-yes'] },
  { names: ['forgets-the-bytes', 'looks-one-link-back'] },
  { names: ['one-place-is-proof', 'sends-the-whole-log'] },
];
