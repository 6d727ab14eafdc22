/**
 * The stretched scenes of lab 18 (CRDTs): long waits, long histories, restarts and awkward names. They follow the scenes
 * of `scenes.ts`. Add new ones at the end of a list, because tokens name them by their index.
 */
import type { Scene } from '#labs/harness/protocol-world/inputs.ts';
import {
  restart,
  withAwkwardValues,
  withLongHistory,
  withLongWaits,
  withRestarts,
  withRestartsThroughout,
} from '#labs/harness/protocol-world/stretch.ts';
import { REPLICAS, UPDATES_MAX } from './clusters.ts';
import { meet, ofCounter } from './scenes.ts';

/** A `calm` that has 10 s for every `UPDATES_MAX` of so many updates. */
export const calmAfter = (updates: number): string =>
  `calm ${10 * Math.ceil(updates / UPDATES_MAX)}`;

/** All that ben has ever got arrives again. */
const ALL_AGAIN = 'copy ann ben all, copy cleo ben all, ask ben read';

export const LONG_COUNTS = ofCounter([
  ...withLongHistory({
    before: 'ask ann add 5, calm',
    during: 'ask ann add 1, release',
    after: `${calmAfter(100)}, ${ALL_AGAIN}, calm`,
  }),
  // Equal sums can come from different updates.
  'ask ann add 5, ask ben add 5, ask cleo add 5, calm',
  // Two updates have one time, and only the first is fetched.
  'wait 5, ask ann add 5, exchange ann ben cleo, ask ann add 2, calm',
  // The first update arrives after all others.
  `ask ann add 5, repeat 100 (ask ann add 1; pass ann ben 2), ${calmAfter(101)}`,
  ...withAwkwardValues(
    'ask ann add 5, ask ann add 5, ask ann add 5, ask ben add 5, ask ann read, calm',
    '5',
  ),
]);

/** ben has removed the milk, and ann does not know of that. */
const REMOVED = `ask ann add milk, ${meet('ann', 'ben')}, ask ben read, ask ben remove milk`;

export const LONG_REMOVES: readonly Scene[] = [
  ...withAwkwardValues(
    'ask ann remove tea, ask ann add eggs, ask ann add milk, ask ann read, calm, ask ben remove milk, ask ben read, calm',
    'milk',
  ),
  ...withLongHistory({
    before: REMOVED,
    during: 'ask ben add eggs, ask ben remove eggs, round ben cleo, round ben cleo',
    after: `${ALL_AGAIN}, ${calmAfter(201)}`,
  }),
  // cleo gets a remove of two adds before one of them.
  `ask ben add milk, ${REMOVED}, ${meet('ben', 'cleo')}, calm`,
  // The first tag can still be removed after the tenth, which begins like it.
  'ask ann add milk, calm, repeat 12 (ask ann add eggs), ask ann remove eggs, ask ann remove milk, calm',
  // All replicas know of the remove by the time that the add arrives again.
  ...withLongHistory({
    before: 'ask ann add milk, calm, ask ben remove milk, calm',
    during: 'ask ann add eggs, ask ann remove eggs',
    after: `${calmAfter(200)}, ${ALL_AGAIN}, calm`,
  }),
];

export const LONG_ADDS: readonly Scene[] = [
  ...withAwkwardValues(
    'ask ann remove milk, ask ann add milk, ask ben add constructor, calm, ask ben remove milk, ask ann add milk, calm',
    'milk',
  ),
  // An add wins over a concurrent remove, however much later that is made.
  'ask ann add milk, calm, ask ann add milk, wait 600, ask ben remove milk, calm',
  // The hundredth tag is as new as the first.
  'ask ann add milk, repeat 100 (ask ann add eggs; ask ann remove eggs), ask ann add tea, ask ann read',
];

/** `undo` takes the update `first` back, and `other` and `last` are two further updates. */
const faultsFor = (first: string, undo: string, other: string, last: string): readonly Scene[] => [
  ...withLongWaits(
    { during: `ask ann ${first}, ${meet('ann', 'ben')}, ask ben ${undo}`, after: 'calm' },
    REPLICAS,
  ),
  ...withLongHistory({
    before: `ask ann ${first}, calm, ask ann ${undo}`,
    during: `ask ann ${other}`,
    after: `ask ann ${last}, drop ann, ${restart('ann')}, ${calmAfter(102)}`,
  }),
  // The others reach ann for a long time, and all her replies are lost.
  `ask ann ${first}, wait 50, repeat 100 (pass ben ann), repeat 100 (pass cleo ann), drop ann, calm`,
  // ben crashes right after he has confirmed an update to both of the others.
  `ask ann ${first}, ${meet('ann', 'cleo')}, wait 2, release, ${restart('ben')}, calm`,
  // ben gets only the later updates, whether he is sent them or asks for them.
  `ask ann ${first}, repeat 100 (ask ann ${other}), ask ann ${last}, wait 2, pass ben ann, repeat 50 (lose ann ben), round ann ben, ${calmAfter(102)}`,
  // A message that was made for ben as he was before his crash arrives after it.
  ...withRestarts(
    {
      before: `ask ann ${first}, wait 2, pass ben ann`,
      during: `round ann ben, drop ben, ask ann ${other}, wait 2, round ann ben, ask ben ${undo}`,
      after: `round ann ben, ${ALL_AGAIN}, calm`,
    },
    ['ann', 'ben'],
  ),
  // An update can leave the answer of a read as it was, and must be stored all the same.
  `ask ann ${first}, calm, ask ann ${first}, ${restart('ann')}, drop ann, ask ben ${undo}, calm`,
  ...[
    `ask ann ${first}, calm, ask ben ${first}, calm, calm, ask ann ${undo}`,
    `ask ann ${first}, ask ann ${undo}, calm, ask ann ${first}, ask ann ${other}`,
    `ask ann ${first}, ask ben ${first}, calm, ask ann ${undo}, ask ben ${undo}, calm, ${ALL_AGAIN}`,
  ].map((scene) => `${withRestartsThroughout(scene, REPLICAS)}, calm`),
];

export const LONG_FAULTS: readonly Scene[] = [
  ...faultsFor('add milk', 'remove milk', 'add eggs', 'add tea'),
  `ask ann add eggs, ${restart('ann')}, ask ann remove constructor, ask ann add constructor, drop ann, calm`,
  ...ofCounter(faultsFor('add 5', 'add -5', 'add 1', 'add 2')),
];
