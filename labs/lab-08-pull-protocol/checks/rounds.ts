/** 08.8: a node gets everything that it lacks. The learner decides how large a filter is, and sees what that costs. */
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { FILTER_BITS_MAX } from '#contracts/messages.ts';
import type { Entry, Filter } from '#given/lab-08-pull-protocol';
import { createRandom, type Random } from '#reference/sim/random.ts';
import { inMessage } from '../message.ts';
import { functionsOf, type Functions } from '../parts.ts';
import * as filter from '../reference/filter.ts';
import * as pull from '../reference/pull.ts';
import { bestHashes, drawIds, drawSalt, filterOf, sizeText, thousands } from './ids.ts';

/** Authors have signed two entries with one number, so your node has one branch, and the peer has the other. */
interface Scene {
  readonly chains: number;
  /** Entries of each chain that both have. */
  readonly shared: number;
  readonly forked: number;
  /** Entries of each branch. */
  readonly branch: number;
  /** It is played so often: one run says little. */
  readonly runs: number;
}

interface Round {
  readonly bytes: number;
  readonly stored: number;
  readonly missing: number;
}

/** What it took, on average; and the longest run. */
interface Seen {
  readonly rounds: number;
  readonly bytes: number;
  readonly longest: readonly Round[];
}

const ROUNDS_MAX = 10;
/** A run that is not at its end by then is given up. */
const PATIENCE = 20;
/** The same for everybody, so that all see the same prices. They are close to the means of 60 runs. */
const SEED = 'k';
const SCENES: readonly Scene[] = [
  { chains: 20, shared: 10, forked: 20, branch: 5, runs: 10 },
  // So many branches that each filter hides some.
  { chains: 1_000, shared: 7, forked: 1_000, branch: 1, runs: 1 },
  { chains: 40, shared: 50, forked: 40, branch: 25, runs: 10 },
  { chains: 40, shared: 75, forked: 1, branch: 10, runs: 10 },
];
/** So many scenes, the last ones, have a price that a pass shows. */
const PRICED = 2;
/** An id in a list of what is missing. */
const ID_BYTES = 32;
const ENTRY_BYTES = 600;
const ANSWER_BYTES_MAX = 1_048_576;

const missingIn = ({ forked, branch }: Scene): number => forked * branch;
const heldIn = (scene: Scene): number => scene.chains * scene.shared + missingIn(scene);
/** A filter is cheaper than a list only if a good part is missing. */
const bytesMaxOf = (scene: Scene): number | undefined =>
  4 * missingIn(scene) > heldIn(scene) ? ID_BYTES * missingIn(scene) : undefined;

const chainOf = (ids: readonly string[], after?: string): readonly Entry[] =>
  ids.map((id, place) => {
    const before = place === 0 ? after : ids[place - 1];
    return { id, links: before === undefined ? [] : [before], bytes: ENTRY_BYTES };
  });

/** What your node has, and the log of the peer. */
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

type Used = Pick<Functions, 'fill' | 'unseen' | 'portion'>;

const playOnce = (
  { fill, unseen, portion }: Used,
  random: Random,
  { held, log, lacked }: Logs,
): Round[] => {
  const stored = new Set(held);
  const rounds: Round[] = [];
  let missing = lacked;
  while (missing > 0 && rounds.length < PATIENCE) {
    const question = fill([...stored], drawSalt(random));
    const before = missing;
    for (const { id, links } of portion(unseen(log, question), ANSWER_BYTES_MAX)) {
      if (stored.has(id) || !links.every((link) => stored.has(link))) continue;
      stored.add(id);
      missing -= 1;
    }
    const bytes = Buffer.byteLength(JSON.stringify(inMessage(question, stored.size)));
    rounds.push({ bytes, stored: before - missing, missing });
  }
  return rounds;
};

/** Each run has its own salts, and they are the same for every function: only the filters differ. */
const play = (functions: Used, scene: Scene): Seen => {
  const logs = drawLogs(createRandom(SEED), scene);
  let [rounds, bytes, runs] = [0, 0, 0];
  let longest: readonly Round[] = [];
  while (runs < scene.runs && longest.length < PATIENCE) {
    const run = playOnce(functions, createRandom(`${SEED} ${runs}`), logs);
    runs += 1;
    rounds += run.length;
    bytes += run.reduce((sum, round) => sum + round.bytes, 0);
    if (run.length > longest.length) longest = run;
  }
  return { rounds: rounds / runs, bytes: Math.round(bytes / runs), longest };
};

const sceneText = (scene: Scene): string =>
  `you have ${thousands(heldIn(scene))} entries and lack ${thousands(missingIn(scene))}; clocks are equal`;

const priceText = ({ rounds, bytes }: Seen): string =>
  `${rounds.toFixed(1)} rounds, ${sizeText(bytes)}`;

/** After so many rounds without a new entry, it is not by chance. */
const STUCK = 10;
const isVain = ({ stored }: Round): boolean => stored === 0;

const TRACE_MAX = 6;

const traceOf = (rounds: readonly Round[]): readonly TraceLine[] => {
  const lines = rounds.map(({ bytes, stored, missing }, index): TraceLine => {
    const text = `round ${index + 1}: ${sizeText(bytes)} asked, ${thousands(stored)} stored, ${thousands(missing)} still missing`;
    return { text };
  });
  return lines.length <= TRACE_MAX ? lines : [...lines.slice(0, TRACE_MAX - 1), lines.at(-1)!];
};

/** Other answers, in bits for each id. A pass shows what they cost. */
const OTHERS = [2, 4, 16];

const fillWith =
  (bitsPerId: number) =>
  (ids: readonly string[], salt: string): Filter => {
    const bits = Math.min(FILTER_BITS_MAX, 2 ** Math.ceil(Math.log2(bitsPerId * ids.length)));
    return filterOf(ids, { bits, hashes: bestHashes(bits, ids.length) }, salt);
  };

const lineOf = (name: string, seen: readonly Seen[]): string =>
  `${name}: ${seen.slice(-PRICED).map(priceText).join('; and ')}`;

const priceOf = (name: string, functions: Used): string =>
  lineOf(
    name,
    SCENES.slice(-PRICED).map((scene) => play(functions, scene)),
  );

/** Plays the answers that a pass shows next to the learner's. */
export const playOthers = (): readonly string[] => [
  priceOf('reference', { ...filter, ...pull }),
  ...OTHERS.map((bits) => priceOf(`${bits} bits for each id`, { ...pull, fill: fillWith(bits) })),
];

/** The result of `playOthers`, which is the same for everybody and takes longer than all checks. A test compares them. */
export const PRICES_OF_OTHERS: readonly string[] = [
  'reference: 1.2 rounds, 6.6 kB; and 1.0 rounds, 5.5 kB',
  '2 bits for each id: 4.3 rounds, 6.2 kB; and 1.2 rounds, 1.7 kB',
  '4 bits for each id: 2.4 rounds, 6.7 kB; and 1.0 rounds, 2.8 kB',
  '16 bits for each id: 1.0 rounds, 11.0 kB; and 1.0 rounds, 11.0 kB',
];

const limitOf = (scene: Scene): string => {
  const bytesMax = bytesMaxOf(scene);
  return `${ROUNDS_MAX} rounds${bytesMax === undefined ? '' : `, ${sizeText(bytesMax)}`}`;
};

/** The price of each answer, a line for each. */
const pricesText = (yours: readonly Seen[]): string => {
  const scenes = SCENES.slice(-PRICED);
  const missing = scenes.map((scene) => thousands(missingIn(scene)));
  return [
    `the price of ${missing.join(' missing entries; and of ')}`,
    lineOf('yours', yours),
    ...PRICES_OF_OTHERS,
    `limit: ${scenes.map(limitOf).join('; and ')}`,
  ].join('\n');
};

export const roundsCheck: Check = check({
  id: '08.8',
  law: 'A node gets 1 000 missing entries in at most 10 rounds, for less than 32 bytes each',
  points: 10,
  place: { file: 'filter.ts', symbol: 'shape' },
  after: ['08.3', '08.4', '08.6', '08.7'],
  inputs: () => SCENES,
  observe: (parts, scene: Scene) => play(functionsOf(parts), scene),
  judge(scene, seen): Finding | undefined {
    const { rounds, bytes, longest } = seen;
    const common = { input: sceneText(scene), saw: priceText(seen), trace: traceOf(longest) };
    const { missing = 0 } = longest.at(-1) ?? {};
    if (
      missing > 0 &&
      2 * longest[0]!.stored > missingIn(scene) &&
      longest.slice(-STUCK).every(isVain)
    ) {
      return {
        diagnosis: 'same-entries-hidden',
        headline: `After ${longest.length} rounds, the same ${missing} entries are still missing`,
        ...common,
        expected: 'another filter shows what one filter hides',
        because: 'with another salt, each id has other places',
        place: { file: 'filter.ts', symbol: 'fill' },
      };
    }
    if (missing > 0 || rounds > ROUNDS_MAX) {
      return {
        diagnosis: 'too-many-rounds',
        headline:
          missing > 0
            ? `After ${longest.length} rounds, ${thousands(missing)} entries are still missing`
            : `It takes ${rounds.toFixed(1)} rounds to get ${thousands(missingIn(scene))} missing entries`,
        ...common,
        expected: `at most ${ROUNDS_MAX} rounds`,
        because: 'a filter with few bits for each id hides many of the missing entries',
      };
    }
    const bytesMax = bytesMaxOf(scene);
    if (bytesMax === undefined || bytes < bytesMax) return undefined;
    return {
      diagnosis: 'dearer-than-a-list',
      headline: `Your filters take ${sizeText(bytes)} for ${thousands(missingIn(scene))} missing entries`,
      ...common,
      expected: `less than ${sizeText(bytesMax)}`,
      because: `an id has ${ID_BYTES} bytes, so a list of the missing ids would be as cheap`,
    };
  },
  inputText: sceneText,
  proves: (_, seen) => pricesText(seen),
});
