/** Wrong answers to a peer: 08.5 to 08.7. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inPull } from './edits.ts';

const CLOSED = 'if (has(filter, id) && !links.some((link) => missing.has(link))) return false;';
const SUM = 'return index === 0 || bytes <= bytesMax;';

export const answering: readonly Mutant[] = [
  {
    name: 'sends-what-is-in-the-filter',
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
    misconception: 'The newest entries are the most important ones.',
    edits: inPull('return log.filter(', 'return log.toReversed().filter('),
    killedBy: '08.5',
    diagnosis: 'effect-before-cause',
  },
  {
    name: 'believes-each-yes',
    misconception: 'Each entry is in the filter or not, whatever the others are.',
    edits: inPull(' && !links.some((link) => missing.has(link))', ''),
    killedBy: '08.6',
    diagnosis: 'leaves-a-hole',
  },
  {
    name: 'looks-one-link-back',
    misconception: 'An entry is missing if the filter does not have one of its links.',
    edits: inPull('missing.has(link)', '!has(filter, link)'),
    killedBy: '08.6',
    diagnosis: 'leaves-a-hole',
  },
  {
    name: 'looks-at-the-first-link',
    misconception: 'An entry rests on the one before it, and on nothing else.',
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
    name: 'one-entry-more',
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
];
