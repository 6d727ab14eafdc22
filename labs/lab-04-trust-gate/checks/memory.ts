/**
 * Measures how many peers a rate limiter remembers, for check 04.7. It measures the heap, because what a limiter
 * reports about itself proves nothing.
 */
import { Buffer } from 'node:buffer';
import type { Finding } from '#checkpoint';
import type { CreateLimiter, Limiter, TrustClass } from '#given/lab-04-trust-gate';
import { heldBytes } from '#labs/harness/checks/memory.ts';
import { STARTED_MS } from './story.ts';
import { many } from './story-check.ts';

/** An input of the measurement. In each of several waves, `keys` keys send as each of the `classes` at one moment. */
export interface Memory {
  readonly kind: 'memory';
  readonly classes: readonly TrustClass[];
  readonly peersMax: number;
  readonly keys: number;
  /** In the first wave, the empty key comes before the others. */
  readonly hasEmptyKey?: boolean;
}

/**
 * The size of a key. It is so large that each key stands out from everything else on the heap. Node.js keeps longer
 * strings outside the heap.
 */
const KEY_BYTES = 2 ** 17;
/**
 * The number of limiters that are measured together. The engine itself keeps a few keys, for example while it compiles
 * a function that has seen them. Divided among these limiters, that is less than one key each.
 */
const LIMITERS = 10;
const WAVES = 2;
const PAUSE_MS = 2_000;
/** The messages that a key sends as Isolated: one more than the burst of that class, so that some are dropped. */
const MESSAGES = 3;

let keysMade = 0;

/**
 * Makes a key that has its own memory. A concatenated string would share its memory with its parts, and the engine
 * stores equal strings only once. So no two keys of this process are equal.
 */
const newKey = (): string => Buffer.alloc(KEY_BYTES, `${keysMade++} `).toString('latin1');

/** The keys are made here, so that only the limiter has them afterwards. */
const sendWaves = (isHeard: Limiter, { classes, keys, hasEmptyKey }: Memory): void => {
  const peers = many(keys, newKey).slice();
  for (let wave = 0; wave < WAVES; wave++) {
    const now = STARTED_MS + wave * PAUSE_MS;
    // Each wave begins with other keys.
    peers.push(...peers.splice(0, 3));
    for (const trust of classes) {
      if (hasEmptyKey && wave === 0) isHeard(now, '', trust);
      for (const [key, peer] of peers.entries()) {
        if (key % 2 === 1) isHeard(now, peer, 'Isolated');
        const messages = trust === 'Isolated' ? MESSAGES : 1;
        for (let sent = 0; sent < messages; sent++) isHeard(now, peer, trust);
      }
    }
  }
  peers.length = 0;
};

/**
 * The limiters that were measured last. The engine may free them at any time after their use, which would hide keys of
 * the next ones. So they are kept until those are measured.
 */
const measured: Limiter[] = [];

/** Returns the number of keys that one of the limiters keeps in the end, with the error of the measurement. */
const measureKeys = (create: CreateLimiter, memory: Memory): number => {
  const limiters = many(LIMITERS, () => create(memory.peersMax));
  const before = heldBytes();
  for (const isHeard of limiters) sendWaves(isHeard, memory);
  const keys = (heldBytes() - before) / KEY_BYTES / LIMITERS;
  measured.splice(0, LIMITERS, ...limiters);
  return keys;
};

/** A measurement further than this from a whole number of keys counts as disturbed. */
const ERROR_KEYS_MAX = 0.05;
const MEASUREMENTS_MAX = 3;

/** The number of keys that a limiter keeps in the end. */
export const playMemory = (create: CreateLimiter, memory: Memory): number => {
  let keys = measureKeys(create, memory);
  // The engine frees some memory of earlier code late, which hides keys. So a disturbed measurement is repeated.
  for (let count = 1; count < MEASUREMENTS_MAX; count++) {
    if (Math.abs(keys - Math.round(keys)) <= ERROR_KEYS_MAX) break;
    keys = measureKeys(create, memory);
  }
  // The rounding allows for up to 0.8 keys that the engine holds, and up to 0.2 that it has freed meanwhile.
  return Math.floor(keys + 0.2);
};

/** Returns smaller inputs, each with one class fewer. */
export const smallerMemory = (memory: Memory): readonly Memory[] =>
  memory.classes.length > 1
    ? memory.classes.map((_, index) => ({ ...memory, classes: memory.classes.toSpliced(index, 1) }))
    : [];

export const memoryText = ({ peersMax, keys, classes, hasEmptyKey }: Memory): string =>
  [
    `memory for ${peersMax} peers`,
    ...(hasEmptyKey ? ["the first key is ''"] : []),
    `${keys} keys send as ${classes.join(', then as ')}`,
    ...(classes.some((trust) => trust !== 'Isolated')
      ? ['every second key sends as Isolated before that']
      : []),
    `they do it ${WAVES} times, ${PAUSE_MS / 1_000} s apart`,
  ].join('; ');

export const judgeMemory = (memory: Memory, kept: number): Finding | undefined => {
  const { peersMax, classes, keys } = memory;
  if (kept <= peersMax) return undefined;
  const hasFriends = classes.some((trust) => trust !== 'Isolated');
  return {
    diagnosis: hasFriends
      ? 'friends-beyond-memory'
      : kept < keys
        ? 'evicts-too-late'
        : 'remembers-everybody',
    headline: `The limiter remembers ${kept} peers, and has memory for ${peersMax}`,
    input: memoryText(memory),
    saw: `${kept} of these keys are still in memory`,
    expected: `at most ${peersMax}, in all your Maps, Sets and lists together`,
    because: hasFriends
      ? 'the limit holds for strangers and friends together, also if their classes change'
      : 'new keys cost nothing, so the limit must hold whichever keys come, and however many',
  };
};
