/** Mutants of 07.9: faults that need three nodes and some bad luck. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inGossip = inFile('gossip.ts');

export const storms: readonly Mutant[] = [
  {
    name: 'seen-is-had',
    misconception: 'I have seen this entry before, so I need not look at it again.',
    edits: [
      ...inGossip(
        'if (id !== undefined && isHere(id)) return',
        'if (id !== undefined && (seen.has(id) || !seen.add(id))) return',
      ),
      ...inGossip(
        'const listeners = new Set<Did>();',
        'const listeners = new Set<Did>();\n  const seen = new Set<RecordId>();',
      ),
    ],
    killedBy: '07.9',
    diagnosis: 'refuses-what-is-genuine',
    place: { file: 'gossip.ts', symbol: 'open' },
  },
  {
    name: 'asks-the-author',
    misconception: 'Whoever wrote it has it, so I ask its author.',
    edits: inGossip(
      'const [peer] = few(listeners, random);',
      'const peer = waiting.at(-1)?.author;',
    ),
    killedBy: '07.6',
    diagnosis: 'asks-who-is-gone',
    place: { file: 'gossip.ts', symbol: 'askAgain' },
  },
  {
    name: 'waits-for-one-answer',
    misconception: 'I have asked that peer already; until it answers I ask it nothing more.',
    edits: inGossip(
      'if (request.ranges.length === 0) return [];',
      'if (request.ranges.length === 0 || pulls.has(peer)) return [];',
    ),
    killedBy: '07.7',
    diagnosis: 'pulls-once',
  },
  {
    name: 'sends-empty-offers',
    misconception: 'Every digest gets my offer, also an empty one.',
    edits: inGossip(
      'offer.length > 0 ? [...effects, send(peer, offered)] : effects',
      '[...effects, send(peer, offered)]',
    ),
    killedBy: '07.9',
    diagnosis: 'restless',
  },
];
