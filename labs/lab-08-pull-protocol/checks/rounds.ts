/**
 * Check 08.8 of lab 08 (pull protocol): a node must get all entries that it lacks in few rounds and with few bytes. The
 * learner chooses the size of the Bloom filters, and the check shows what that choice costs.
 */
import { check, type Check, type Finding, type Parts, type TraceLine } from '#checkpoint';
import { FILTER_BITS_MAX, FILTER_HASHES_MAX } from '#contracts/messages.ts';
import type { Entry, Filter, Shape } from '#given/lab-08-pull-protocol';
import { remembering } from '#labs/harness/checks/remembering.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { inMessage } from '../message.ts';
import { functionsOf, type Functions } from '../parts.ts';
import * as filter from '../reference/filter.ts';
import { unseen } from '../reference/pull.ts';
import {
  bestHashes,
  countedIds,
  drawIds,
  drawSalt,
  filterOf,
  shapeText,
  sizeText,
  thousands,
} from './ids.ts';
import { BITS_MIN, refusalOf } from './shapes.ts';

/**
 * A scenario in which authors have equivocated. The learner's node has one branch of each fork, and the peer has the
 * other.
 */
interface Scene {
  readonly chains: number;
  /** The number of entries of each chain that both nodes have. */
  readonly shared: number;
  readonly forked: number;
  /** The number of entries in each branch. */
  readonly branch: number;
  /** How often the scenario is run, because a single run depends too much on chance. */
  readonly runs: number;
}

interface Round {
  readonly bytes: number;
  readonly stored: number;
  readonly missing: number;
}

/** The average number of rounds and bytes of a scenario's runs, and the longest run. */
interface Seen {
  readonly rounds: number;
  readonly bytes: number;
  readonly longest: readonly Round[];
}

const ROUNDS_MAX = 10;
/** A run that has not finished after this many rounds is stopped. */
const ROUNDS_PLAYED_MAX = 20;
/**
 * The seed is fixed, so that all learners see the same costs. With this seed, the costs are close to the means of 60
 * runs.
 */
const SEED = 'k';
const SCENES: readonly Scene[] = [
  { chains: 20, shared: 10, forked: 20, branch: 5, runs: 10 },
  // There are so many branches that each filter has some false positives.
  { chains: 1_000, shared: 7, forked: 1_000, branch: 1, runs: 1 },
  { chains: 40, shared: 50, forked: 40, branch: 25, runs: 10 },
];
/** The scenario whose cost is shown when the check passes. */
const PRICED = SCENES.at(-1)!;
/** The size of one id in a plain list of the missing ids. */
const ID_BYTES = 32;
const ENTRY_BYTES = 600;

const missingIn = ({ forked, branch }: Scene): number => forked * branch;
const heldIn = (scene: Scene): number => scene.chains * scene.shared + missingIn(scene);
/**
 * The byte limit of a scenario: the size of a list of the missing ids. If few entries are missing, there is no limit,
 * because a filter is cheaper than such a list only if a large part is missing.
 */
const bytesMaxOf = (scene: Scene): number =>
  4 * missingIn(scene) > heldIn(scene) ? ID_BYTES * missingIn(scene) : Number.POSITIVE_INFINITY;

const keepsLimits = (scene: Scene, { rounds, bytes, longest }: Seen): boolean =>
  longest.at(-1)?.missing === 0 && rounds <= ROUNDS_MAX && bytes < bytesMaxOf(scene);

const chainOf = (ids: readonly string[], after?: string): readonly Entry[] =>
  ids.map((id, place) => {
    const before = place === 0 ? after : ids[place - 1];
    return { id, links: before === undefined ? [] : [before], bytes: ENTRY_BYTES };
  });

/** Draws the ids that the learner's node has, and the log of the peer. */
const drawLogs = (random: Random, { chains, shared, forked, branch }: Scene) => {
  const held: string[] = [];
  const log: Entry[] = [];
  for (let chain = 0; chain < chains; chain++) {
    const common = drawIds(random, shared);
    held.push(...common);
    log.push(...chainOf(common));
    if (chain >= forked) continue;
    held.push(...drawIds(random, branch));
    log.push(...chainOf(drawIds(random, branch), common.at(-1)));
  }
  return { held, log, lacked: forked * branch };
};
type Logs = ReturnType<typeof drawLogs>;

type Fill = Functions['fill'];

/** Simulates one run. The peer answers as the reference does, and each answer is assumed to fit into its budget. */
const playOnce = (fill: Fill, random: Random, { held, log, lacked }: Logs): Round[] => {
  const stored = new Set(held);
  const rounds: Round[] = [];
  let missing = lacked;
  while (missing > 0 && rounds.length < ROUNDS_PLAYED_MAX) {
    const request = fill([...stored], drawSalt(random));
    const before = missing;
    for (const { id, links } of unseen(log, request)) {
      if (stored.has(id) || !links.every((link) => stored.has(link))) continue;
      stored.add(id);
      missing -= 1;
    }
    const bytes = Buffer.byteLength(JSON.stringify(inMessage(request, stored.size)));
    rounds.push({ bytes, stored: before - missing, missing });
  }
  return rounds;
};

/** Each run has its own salts, and they are the same for every function: only the filters differ. */
const play = (fill: Fill, scene: Scene): Seen => {
  const logs = drawLogs(createRandom(SEED), scene);
  let [rounds, bytes, runs] = [0, 0, 0];
  let longest: readonly Round[] = [];
  while (runs < scene.runs && longest.length < ROUNDS_PLAYED_MAX) {
    const run = playOnce(fill, createRandom(`${SEED} ${runs}`), logs);
    runs += 1;
    rounds += run.length;
    bytes += run.reduce((sum, round) => sum + round.bytes, 0);
    if (run.length > longest.length) longest = run;
  }
  return { rounds: rounds / runs, bytes: Math.round(bytes / runs), longest };
};

/**
 * The filter shapes (bits and hashes) and the salt that the learner's code has chosen. The grader simulates the rounds
 * with them, so the rounds do not count towards the learner's time limit.
 */
interface Decided {
  readonly scene: Scene;
  /** The shape of the filter, indexed by the number of missing entries that have arrived so far. */
  readonly shapes: readonly Shape[];
  /** The salt, if the learner's `fill` uses the same one for every filter. */
  readonly salt?: string;
}

const observe = (parts: Parts, scene: Scene): Decided => {
  const { fill, shape } = functionsOf(parts);
  const random = createRandom(SEED);
  const ids = countedIds(random, heldIn(scene));
  const { salt } = fill([...ids], drawSalt(random));
  const made = fill([...ids], drawSalt(random));
  const isByShape = shapeText(made) === shapeText(shape(ids.length));
  const shapes = Array.from({ length: missingIn(scene) }, (_, stored) => {
    const { bits, hashes } = isByShape ? shape(ids.length + stored) : made;
    return { bits, hashes };
  });
  return { scene, shapes, ...(made.salt === salt && { salt }) };
};

const within = (min: number, value: number, max: number): number =>
  Math.min(max, Math.max(min, Math.ceil(value) || min));

/** Rounds a shape to one that peers accept. A shape that they refuse costs points in 08.2. */
const accepted = ({ bits, hashes }: Shape): Shape => ({
  bits: within(BITS_MIN, 2 ** Math.ceil(Math.log2(bits)), FILTER_BITS_MAX),
  hashes: within(1, hashes, FILTER_HASHES_MAX),
});

const priceOf = remembering(({ scene, shapes, salt }: Decided): Seen =>
  play(
    (ids, drawn) => filterOf(ids, accepted(shapes[ids.length - heldIn(scene)]!), salt ?? drawn),
    scene,
  ),
);

const sceneText = (scene: Scene): string =>
  `you have ${thousands(heldIn(scene))} entries and lack ${thousands(missingIn(scene))}; the version vectors are equal`;

const priceText = ({ rounds, bytes }: Seen): string =>
  `${rounds.toFixed(1)} rounds, and ${sizeText(bytes)} of filters in all`;

const TRACE_MAX = 6;

const roundLine = ({ bytes, stored, missing }: Round, index: number): TraceLine => ({
  text: `round ${index + 1}: a filter of ${sizeText(bytes)}, ${thousands(stored)} entries stored, ${thousands(missing)} still missing`,
});

const traceOf = (rounds: readonly Round[]): readonly TraceLine[] => {
  const lines = rounds.map(roundLine);
  return lines.length <= TRACE_MAX ? lines : [...lines.slice(0, TRACE_MAX - 1), lines.at(-1)!];
};

/** Other filter sizes, in bits for each id. Their costs are shown when the check passes. */
const OTHERS = [2, 4, 16];

const fillWith =
  (bitsPerId: number) =>
  (ids: readonly string[], salt: string): Filter => {
    const bits = Math.min(FILTER_BITS_MAX, 2 ** Math.ceil(Math.log2(bitsPerId * ids.length)));
    return filterOf(ids, { bits, hashes: bestHashes(bits, ids.length) }, salt);
  };

/** A line of the table, narrow enough for a terminal of 40 columns. */
const rowOf = (name: string, rounds: string, kB: string): string =>
  name.padEnd(12) + rounds.padStart(7) + kB.padStart(6);

const lineOf = (name: string, { rounds, bytes }: Pick<Seen, 'rounds' | 'bytes'>): string =>
  rowOf(name, rounds.toFixed(1), (bytes / 1_000).toFixed(1));

/** Simulates the reference and the other filter sizes, whose costs are shown next to the learner's. */
export const playOthers = (): readonly string[] => [
  lineOf('reference', play(filter.fill, PRICED)),
  ...OTHERS.map((bits) => lineOf(`${bits} bits/id`, play(fillWith(bits), PRICED))),
];

const REFERENCE = { rounds: 1.2, bytes: 6_600 };

/**
 * The stored result of `playOthers`, which is the same for everybody and takes longer to compute than all checks. A
 * test compares this list with the real result.
 */
export const PRICES_OF_OTHERS: readonly string[] = [
  lineOf('reference', REFERENCE),
  '2 bits/id       4.3   6.2',
  '4 bits/id       2.4   6.7',
  '16 bits/id      1.0  11.0',
];

const pricesText = (yours: Seen): string =>
  [
    `a node has ${thousands(heldIn(PRICED))} entries and lacks ${thousands(missingIn(PRICED))}. In each round it sends one filter and gets one answer. The table shows the rounds until nothing is missing, and the kB of all filters together (averages of ${PRICED.runs} runs):`,
    rowOf('filter size', 'rounds', 'kB'),
    lineOf('yours', yours),
    ...PRICES_OF_OTHERS,
    lineOf('the limit', { rounds: ROUNDS_MAX, bytes: bytesMaxOf(PRICED) }),
  ].join('\n');

export const roundsCheck: Check = check({
  id: '08.8',
  law: 'A node gets 1 000 missing entries in at most 10 rounds, for less than 32 bytes each',
  points: 10,
  place: { file: 'filter.ts', symbol: 'shape' },
  after: ['08.3', '08.4'],
  inputs: () => SCENES,
  observe,
  judge(scene, decided): Finding | undefined {
    const seen = priceOf(decided);
    if (keepsLimits(scene, seen)) return undefined;
    const { rounds, bytes, longest } = seen;
    const common = { input: sceneText(scene), saw: priceText(seen), trace: traceOf(longest) };
    const { missing = 0 } = longest.at(-1) ?? {};
    if (missing > 0 || rounds > ROUNDS_MAX) {
      return {
        diagnosis: 'too-many-rounds',
        headline:
          missing > 0
            ? `After ${longest.length} rounds, ${thousands(missing)} entries are still missing`
            : `It takes ${rounds.toFixed(1)} rounds to get ${thousands(missingIn(scene))} missing entries`,
        ...common,
        expected: `at most ${ROUNDS_MAX} rounds`,
        because:
          'the peer does not send false positives; too few bits for each id give many of them, and the same salt gives the same ones',
        ...(decided.salt !== undefined && { place: { file: 'filter.ts', symbol: 'fill' } }),
      };
    }
    return {
      diagnosis: 'dearer-than-a-list',
      headline: `Your filters take ${sizeText(bytes)} for ${thousands(missingIn(scene))} missing entries`,
      ...common,
      expected: `less than ${sizeText(bytesMaxOf(scene))}`,
      because: `an id has ${ID_BYTES} bytes, so a list of the missing ids would be as cheap`,
    };
  },
  inputText: sceneText,
  describe: (scene, decided) => [
    { text: sceneText(scene) },
    ...priceOf(decided).longest.map(roundLine),
  ],
  proves: (_, decided) =>
    (decided.some(({ shapes }) => shapes.some(refusalOf))
      ? 'measured with the nearest filter sizes that peers accept, because they refuse yours (08.2): '
      : '') + pricesText(priceOf(decided.at(-1)!)),
  figure(decided) {
    const { rounds, bytes } = priceOf(decided.at(-1)!);
    return {
      value: Number((bytes / 1_000).toFixed(1)),
      reference: REFERENCE.bytes / 1_000,
      unit: 'kB of filters sent',
      better: 'less',
      price: `${rounds.toFixed(1)} rounds to get all entries; the reference needs ${REFERENCE.rounds}`,
    };
  },
});
