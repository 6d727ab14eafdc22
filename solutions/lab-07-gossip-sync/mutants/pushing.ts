/** Mutants of 07.5: the door and the push. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inGossip = inFile('gossip.ts');

export const pushing: readonly Mutant[] = [
  {
    name: 'passes-copies-on',
    misconception: 'What I hear I pass on; whoever has it already can ignore it.',
    edits: inGossip(
      'announce(fresh, from)',
      'announce(incoming as unknown as readonly SignedRecord[], from)',
    ),
    killedBy: '07.5',
    diagnosis: 'rebroadcast',
    listedAs: ['Everything that arrives'],
  },
  {
    name: 'delivers-before-storing',
    misconception: 'Both effects are there; their order does not matter.',
    edits: inGossip(
      "effects.push({ effect: 'store', record }, { effect: 'deliver', record });",
      "effects.push({ effect: 'deliver', record }, { effect: 'store', record });",
    ),
    killedBy: '07.5',
    isSlip: true,
    diagnosis: 'delivered-unstored',
    listedAs: ['Delivering an entry'],
  },
  {
    name: 'announces-unstored',
    misconception: 'Telling others is urgent; what I was told is stored at my next chance.',
    edits: inGossip(
      "effects.push({ effect: 'store', record }, { effect: 'deliver', record });",
      '',
    ),
    killedBy: '07.5',
    diagnosis: 'said-before-stored',
  },
  {
    name: 'no-dedup',
    misconception: 'Whatever is opened is an entry, and an entry is stored and delivered.',
    edits: [
      ...inGossip("    if (id !== undefined && isHere(id)) return 'record_duplicate';\n", ''),
      ...inGossip(
        'if (log.add(record)) entered.push(record);\n      else giveUp([record.id]);',
        'log.add(record);\n      entered.push(record);',
      ),
    ],
    killedBy: '07.5',
    diagnosis: 'stored-twice',
  },
  {
    name: 'only-authors-announce',
    misconception: 'Whoever writes an entry tells everybody, so nobody else has to.',
    edits: inGossip(
      'if (fresh.length === 0) return [];',
      'if (fresh.length === 0 || from !== self) return [];',
    ),
    killedBy: '07.5',
    diagnosis: 'not-pushed',
    place: { file: 'gossip.ts', symbol: 'announce' },
  },
  {
    name: 'tells-the-bringer',
    misconception: 'Everybody who listens should hear of it.',
    edits: inGossip('[...listeners].filter((did) => did !== from)', '[...listeners]'),
    killedBy: '07.5',
    isSlip: true,
    diagnosis: 'told-the-bringer',
    place: { file: 'gossip.ts', symbol: 'announce' },
  },
  {
    name: 'announces-nothing',
    misconception: 'Whoever takes entries announces what is new, also if that is nothing.',
    edits: inGossip('    if (fresh.length === 0) return [];\n', ''),
    killedBy: '07.5',
    diagnosis: 'announces-nothing',
    place: { file: 'gossip.ts', symbol: 'announce' },
  },
  {
    name: 'stores-all-anew',
    misconception: 'addReady brings the log in order, so it returns the log.',
    edits: inGossip(
      'return entered;',
      'return [...log.ordered().flatMap((id) => read(id) ?? []), ...entered];',
    ),
    killedBy: '07.5',
    diagnosis: 'stores-what-is-old',
    place: { file: 'gossip.ts', symbol: 'addReady' },
  },
  {
    name: 'sooner-unchecked',
    misconception: 'pace proposes a time, and I set the timer to it.',
    edits: inGossip(
      "const soon = delayMs === undefined ? [] : [later(delayMs, 'digest')];",
      "const soon = [later(delayMs!, 'digest')];",
    ),
    killedBy: '07.5',
    isSlip: true,
    diagnosis: 'effects-unusable',
    place: { file: 'gossip.ts', symbol: 'announce' },
    listedAs: ['Using the result'],
  },
  {
    name: 'list-in-a-list',
    misconception: 'The node flattens the effects.',
    edits: inGossip('...announce(fresh, from)', 'announce(fresh, from)'),
    killedBy: '07.5',
    diagnosis: 'effects-unusable',
  },
  {
    name: 'delivers-copies',
    misconception: 'The ledger gets whatever arrives.',
    edits: inGossip(
      '      if (FINAL',
      "      const copy = opened === 'record_duplicate' && read(claimedId(json)!);\n      if (copy) effects.push({ effect: 'deliver', record: copy });\n      if (FINAL",
    ),
    killedBy: '07.5',
    diagnosis: 'delivered-twice',
  },
];
