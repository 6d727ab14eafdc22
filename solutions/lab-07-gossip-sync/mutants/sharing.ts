/** Mutants of what nodes share, and of peers that leave. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inGossip = inFile('gossip.ts');

const at = (symbol: string) => ({ file: 'gossip.ts', symbol });

/** Moves a line out of `create`. */
const outside = (find: string, replace = find): Mutant['edits'] => [
  ...inGossip(
    'export const create: CreateGossip',
    `${replace.trim()}\n\nexport const create: CreateGossip`,
  ),
  ...inGossip(find, ''),
];

export const sharing: readonly Mutant[] = [
  {
    name: 'listeners-outside-create',
    misconception: 'The file is one node, so its variables can stand at the top.',
    edits: outside('  const listeners = new Set<Did>();\n'),
    killedBy: '07.8',
    isSlip: true,
    diagnosis: 'shares-between-nodes',
    place: at('listeners'),
    listedAs: ['State outside'],
  },
  {
    name: 'log-outside-create',
    misconception: 'There is one log of the topic, so one is made for all.',
    edits: [
      ...inGossip(
        'export const create: CreateGossip',
        'let shared: ReturnType<typeof createLog> | undefined;\n\nexport const create: CreateGossip',
      ),
      ...inGossip('const log = createLog(topic);', 'const log = (shared ??= createLog(topic));'),
    ],
    killedBy: '07.8',
    isSlip: true,
    diagnosis: 'shares-between-nodes',
    place: at('shared'),
  },
  {
    name: 'room-outside-create',
    misconception: 'What waits is a list, and a list can stand at the top of the file.',
    edits: outside('  let waiting: readonly SignedRecord[] = [];\n'),
    killedBy: '07.8',
    isSlip: true,
    diagnosis: 'shares-between-nodes',
    place: at('waiting'),
  },
  {
    name: 'left-forgets-everybody',
    misconception: 'A link has ended, so I begin anew.',
    edits: inGossip('listeners.delete(peer);', 'listeners.clear();'),
    killedBy: '07.5',
    diagnosis: 'pushes-to-who-left',
    place: at('left'),
  },
  {
    name: 'leaving-empties-the-room',
    misconception: 'What waits came from a peer, and that peer is gone.',
    edits: inGossip('listeners.delete(peer);', 'listeners.delete(peer);\n      waiting = [];'),
    killedBy: '07.6',
    diagnosis: 'leaving-empties-the-room',
    place: at('left'),
  },
];
