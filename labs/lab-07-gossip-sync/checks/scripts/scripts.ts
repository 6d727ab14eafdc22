/**
 * Scripts: scenes that are lists of moves, and are judged by rules.ts. They combine what no scene by hand has thought
 * of. They are drawn with a fixed seed, so the verdict is the same in every run.
 */
import { createRandom, type Random } from '#reference/sim/random.ts';
import { LONG } from '../scenes/peers.ts';
import type { Scene } from '../scenes/scene.ts';
import { NO_DIGEST } from '../schedules.ts';
import { INVENTED, legendOf, type Item } from './cast.ts';
import { moveText, PEERS, playMoves, type Move, type Verb } from './moves.ts';
import { keepsTheRules } from './rules.ts';

interface Script {
  readonly moves: readonly Move[];
  readonly settings?: { readonly waitingMax?: number; readonly pushBytesMax?: number };
  /** A peer that is asked for an entry which can never enter sends it. Otherwise it reports the entry as missing. */
  readonly sendsFlawed?: boolean;
}

const inputOf = ({ moves, settings = {}, sendsFlawed }: Script): string => {
  const values = Object.entries(settings).map(([name, value]) => `${name} is ${value}`);
  const legend = legendOf(moves.flatMap(([, , ...items]) => items));
  const answers = sendsFlawed ? ['peers also send entries that cannot enter'] : [];
  const notes = [...values, ...legend, ...answers];
  const story = ['ann joins ben', ...moves.map(moveText)].join('; ');
  return notes.length === 0 ? story : `${story} (${notes.join('; ')})`;
};

/** The script without its options, without some moves, or without one record. Large cuts come first. */
const shorter = (script: Script): readonly Script[] => {
  const { moves, settings, sendsFlawed } = script;
  const cuts = [8, 4, 1].flatMap((size) =>
    moves.flatMap((_, at) => (at % size === 0 ? [moves.toSpliced(at, size)] : [])).reverse(),
  );
  const thinner = moves.flatMap(([who, verb, ...items], at) =>
    items.length < 2
      ? []
      : items.map((_, item) => moves.with(at, [who, verb, ...items.toSpliced(item, 1)])),
  );
  return [
    ...(settings || sendsFlawed ? [{ moves }] : []),
    ...[...cuts, ...thinner].map((fewer) => ({ ...script, moves: fewer })),
  ];
};

const sceneOf = (script: Script): Scene => {
  const { moves, settings, sendsFlawed = false } = script;
  return {
    diagnosis: 'breaks-a-rule',
    input: inputOf(script),
    world: { settings: { ...NO_DIGEST, ...settings } },
    // The solution of the first release went on asking for what it had refused.
    isLater: sendsFlawed,
    play({ world }) {
      playMoves(world, moves, sendsFlawed);
      world.play('wait 30');
    },
    expects: keepsTheRules(settings?.waitingMax === undefined),
    because: 'the comments of the stub hold after any inputs',
    symbol: 'receive',
    smaller: () => shorter(script).map(sceneOf),
  };
};

/** A script uses a few entries that depend on each other, so that its moves meet. */
const THEMES: readonly (readonly Item[])[] = [
  ['ann#1', 'ann#2', 'cleo#1', 'ann#3', 'ann#4'],
  ['ann#1', 'ann#2', 'cleo#1', 'dora#1', 'cleo#2'],
  ['ann#1', 'ann#2', 'mallory#2', 'mallory#3', 'mallory#4'],
  ['ben#1', 'ann#1', 'dora#1', 'dora#2', 'dora#2b', 'mallory#6'],
  ['dora#1', 'dora#2', 'mallory#1', 'dora#3', 'outlaw#1', 'cleo#3'],
];

const SETTINGS: readonly Script['settings'][] = [
  undefined,
  { waitingMax: 2 },
  undefined,
  { pushBytesMax: 100 },
  undefined,
  undefined,
  { waitingMax: 1 },
];

/** A verb that is listed more often is drawn more often. */
const VERBS: readonly Verb[] = [
  ...(['announce', 'announce', 'announce', 'announce', 'announce ids', 'import', 'write'] as const),
  ...(['request', 'respond', 'respond', 'lack', 'join', 'join', 'leave'] as const),
  ...(['digest', 'digest', 'digest', 'pull', 'serve', 'serve', 'serve a piece'] as const),
  ...(['serve the first', 'wait', 'wait', 'help', 'restart'] as const),
];

const DRAWN = 20;
const MOVES = 14;
/** The checks lose up to three requests in a row: the first one, and those of two waits. */
const WAITS_MAX = 2;

const drawMoves = (random: Random, theme: readonly Item[]): readonly Move[] => {
  const some = (items: readonly Item[]): Item[] =>
    random.shuffle(items).slice(0, 1 + random.integer(3));
  const forge = (entry: Item): Item =>
    random.next() < 0.8
      ? entry
      : random.pick([`altered ${entry}`, `altered ${entry}`, `wrongly signed ${entry}`, 'null']);
  const moves: Move[] = [];
  let peer: string = random.pick(PEERS);
  let waits = 0;
  while (moves.length < MOVES) {
    const verb = random.pick(VERBS);
    // A peer makes several moves in a row, so that it often answers what it was asked.
    if (random.next() < 0.3) peer = random.pick(PEERS);
    if (verb === 'wait' && ++waits > WAITS_MAX) continue;
    if (verb === 'help') waits = 0;
    if (['write', 'restart', 'wait', 'help'].includes(verb)) moves.push(['ben', verb]);
    else if (verb === 'join' || verb === 'leave')
      moves.push([peer === 'ann' ? 'cleo' : peer, verb]);
    else if (verb === 'import')
      moves.push([
        'ben',
        verb,
        ...some(theme)
          .map(forge)
          .filter((item) => item !== 'null'),
      ]);
    else if (verb === 'digest' || verb === 'pull') moves.push([peer, verb, ...some(theme)]);
    else if (['request', 'lack', 'announce ids'].includes(verb))
      moves.push([peer, verb, ...some([...theme, INVENTED])]);
    else moves.push([peer, verb, ...some(theme).map(forge)]);
  }
  return [...moves, ['ben', 'help'], ['ben', 'catch up'], ['ben', 'rest']];
};

/** So many scripts for a seed. The grader always uses the same seed, and the nightly tests use others. */
export const drawScripts = (seed: string, count: number): readonly Scene[] => {
  const random = createRandom(seed);
  return Array.from({ length: count }, (_, index) => {
    const settings = SETTINGS[index % SETTINGS.length];
    const moves = drawMoves(random, THEMES[index % THEMES.length]!);
    return sceneOf({ moves, ...(settings && { settings }), sendsFlawed: index % 3 === 2 });
  });
};

/** Stories that are rarely drawn. */
const BY_HAND: readonly (readonly Move[])[] = [
  // One input at a time, so that no later move hides what ben has left undone.
  [['ben', 'import', 'dora#1']],
  [['cleo', 'announce', 'dora#1', 'ben#1']],
  [['cleo', 'digest', 'ann#1']],
  // An entry is given up, and comes again: first forged, then genuine.
  [
    ['ann', 'announce', 'ann#2'],
    ['ann', 'lack', 'ann#1'],
    ['ben', 'help'],
    ['ann', 'announce', 'ann#1'],
    ['ann', 'announce', 'wrongly signed ann#2', 'altered ann#2'],
    ['ann', 'announce', 'ann#2'],
  ],
  // A peer leaves with an open pull, and comes back.
  [
    ['ben', 'write'],
    ['cleo', 'join'],
    ['cleo', 'digest', 'cleo#1'],
    ['cleo', 'leave'],
    ['cleo', 'join'],
    ['cleo', 'serve', 'cleo#1'],
    ['cleo', 'digest', 'cleo#1'],
    ['cleo', 'serve', 'cleo#1'],
  ],
  // The same questions before and after ben has the answer.
  [
    ['cleo', 'request', 'ann#1', 'cleo#1'],
    ['cleo', 'pull', 'ann#1', 'cleo#1'],
    ['ann', 'digest', 'ann#2', 'cleo#1'],
    ['ann', 'serve', 'ann#1'],
    ['ann', 'serve a piece', 'ann#2', 'altered cleo#1'],
    ['ann', 'serve', 'null', 'ann#2', 'cleo#1'],
    ['cleo', 'request', 'ann#1', 'cleo#1'],
    ['cleo', 'pull', 'ann#1', 'cleo#1'],
  ],
  // One of two gaps is closed, and the peer that showed the other one leaves.
  [
    ['cleo', 'join'],
    ['cleo', 'announce', 'ann#2'],
    ['ann', 'announce', 'dora#2'],
    ['ann', 'respond', 'dora#1'],
    ['cleo', 'leave'],
    ['ben', 'help'],
  ],
  // A pull brings an entry that has to wait, and a forged answer comes for its parent.
  [
    ['ann', 'digest', 'ann#3'],
    ['ann', 'serve', 'ann#1', 'ann#2', 'ann#3'],
    ['ann', 'respond', 'altered cleo#1'],
    ['ben', 'help'],
  ],
  // A pull brings nothing that enters.
  [
    ['ann', 'digest', 'ann#2'],
    ['ann', 'serve', 'ann#2', 'altered ann#1'],
    ['ben', 'help'],
  ],
  // Of two entries by one author, only one depends on the missing id. Later it comes again.
  [
    ['ann', 'announce', 'ann#2', 'ann#3'],
    ['ann', 'lack', 'cleo#1'],
    ['ben', 'help'],
    ['ann', 'announce', 'ann#3'],
    ['ben', 'help'],
  ],
  // A peer is asked for two entries, and has one.
  [
    ['ann', 'announce', 'dora#2', 'mallory#6'],
    ['ann', 'lack', INVENTED],
    ['ben', 'help'],
  ],
  [['cleo', 'announce both', 'dora#1', 'cleo#1']],
];

/** Too many entries wait, and they come in each of the four ways. */
const CROWDED: readonly Move[] = [
  ['ben', 'import', 'ann#2', 'dora#2'],
  ['ann', 'announce', 'ann#4', 'cleo#2'],
  ['ann', 'respond', 'ann#3', 'ann#2'],
  ['ann', 'digest', 'ann#4', 'dora#2'],
  ['ann', 'serve a piece', 'ann#4', 'dora#2'],
  ['ann', 'serve', 'ann#2', 'ann#3'],
  ['ann', 'announce', 'dora#1'],
  ['ben', 'catch up'],
];

/** Every way to depend on what never comes, at once. */
const HOPELESS: readonly (readonly Move[])[] = [
  [
    ['ann', 'announce ids', 'outlaw#1', 'mallory#2', INVENTED],
    ['ann', 'announce', 'ann#1', 'dora#1', 'dora#2', 'mallory#4', 'dora#3', 'mallory#6'],
    ['ben', 'rest'],
  ],
  [
    ['ann', 'announce', 'ann#1', 'mallory#2', 'mallory#1', 'outlaw#1'],
    ['ann', 'announce', 'mallory#3', 'dora#3', 'cleo#3'],
    ['ben', 'rest'],
  ],
];

/**
 * A timer runs out, or an entry comes, while ben has nothing to ask for or nobody to ask. He may stop asking for what
 * he lacked while he was alone, so `WORK` needs another entry.
 */
const LULLS: readonly (readonly Move[])[] = [
  [
    ['ann', 'announce', 'dora#2'],
    ['ann', 'respond', 'dora#1'],
    ['ben', 'help'],
  ],
  [
    ['ann', 'announce', 'ann#2'],
    ['ann', 'lack', 'ann#1'],
    ['ben', 'help'],
  ],
  [
    ['ann', 'announce ids', 'ann#1'],
    ['ben', 'help'],
  ],
  [
    ['ann', 'announce ids', 'cleo#1'],
    ['ann', 'digest', 'cleo#1'],
    ['ben', 'be alone'],
  ],
  [
    ['ann', 'announce', 'dora#2'],
    ['ben', 'be alone'],
    ['ann', 'announce', 'dora#1'],
  ],
  [['ben', 'import alone', 'cleo#1', 'dora#2']],
];

/** After a lull, ben must still repeat a lost request, push and pull. */
const WORK: readonly Move[] = [
  ['ann', 'announce', 'ann#2'],
  ['ben', 'help'],
  ['ben', 'write'],
  ['ben', 'catch up'],
];

const LONG_MESSAGES: Scene = {
  diagnosis: 'breaks-a-rule',
  input: `dora listens. cleo announces cleo#2 to cleo#${LONG} in one message, and then cleo#1. She requests all of them, and pulls all of them`,
  play({ world, peer, chain }) {
    const all = chain('cleo', LONG);
    world.mark('dora joins');
    peer('dora').join();
    const cleo = peer('cleo');
    cleo.announce(...all.slice(1));
    cleo.announce(all[0]!);
    cleo.request(all);
    cleo.pull(1, LONG, 1_000_000);
    world.play('wait 2');
  },
  expects: keepsTheRules(true),
  because: 'the comments of the stub hold for long messages too',
  symbol: 'receive',
};

export const scriptedScenes: readonly Scene[] = [
  ...BY_HAND.map((moves) => sceneOf({ moves })),
  sceneOf({ moves: CROWDED, settings: { waitingMax: 1 } }),
  ...HOPELESS.flatMap((moves) => [sceneOf({ moves }), sceneOf({ moves, sendsFlawed: true })]),
  ...drawScripts('scripts', DRAWN),
  LONG_MESSAGES,
  ...LULLS.map((lull) => sceneOf({ moves: [...lull, ...WORK] })),
];
