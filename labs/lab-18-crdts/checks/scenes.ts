/**
 * The scenes (fixed schedules) of the checks of lab 18 (CRDTs). They do not refer to the content of any message. They
 * demand no delivery before a `calm`: that step ends the faults, and finishes with a read at each replica. A scene runs
 * on the set unless it begins with `counter:`.
 *
 * Brackets mark a scene's fault. The _control_ is the same scene without those steps, or with the steps after the `|`.
 * If the control fails too, the scene shows the mistake of an earlier check.
 */
import type { Scene } from '#labs/harness/protocol-world/inputs.ts';
import { restart } from '#labs/harness/protocol-world/stretch.ts';
import { REPLICAS } from './clusters.ts';

/** Two replicas exchange messages, also if they send only from a timer. The third stays cut off. */
export const meet = (a: string, b: string): string => `wait 2, exchange ${a} ${b}`;

const times = (count: number, step: (place: number) => string): string =>
  Array.from({ length: count }, (_, place) => step(place)).join(', ');

/** Returns a scene for each order of the replicas, because a design can break a tie by their names. */
const inEachOrder = (story: (a: string, b: string, c: string) => Scene): readonly Scene[] =>
  REPLICAS.flatMap((a) =>
    REPLICAS.filter((b) => b !== a).map((b) =>
      story(
        a,
        b,
        REPLICAS.find((c) => c !== a && c !== b)!,
      ),
    ),
  );

export const ofCounter = (scenes: readonly Scene[]): readonly Scene[] =>
  scenes.map((scene) => `counter: ${scene}`);

/** This scene tests the main idea of the counter. A program that lacks it fails 18.1 and 18.4. */
const ADD_UP = 'ask ann add 5, ask ben add 2, calm';

export const COUNTS = ofCounter([
  'ask ann add 5, ask ben add 2, ask ann add -3, ask ben read, calm',
  ADD_UP,
  'ask ann read, ask ann add -3, ask ann read, ask ann add 0, calm',
  'ask ann add 5, calm, ask ann add -5, calm',
  'ask ann add 5, ask ben add 5, ask cleo add 5, ask ann add 5, ask ann read, calm',
  'ask ann add 5, wait 2, twice ann ben, ask ben read, calm',
  // An old message arrives after a newer one. Which one is newer depends on when a design sends.
  ...['', '-'].flatMap((sign) =>
    ['', 'wait 1', 'wait 2', 'wait 4'].map(
      (wait) =>
        `ask ann add ${sign}5, ${wait}, ask ann add ${sign}2, ${wait}, pass ann ben 3, pass ann ben 2, ask ben read, pass ann ben, ask ben read, calm`,
    ),
  ),
  `ask ann add 5, calm, wait 2, ask ann add 2, ${meet('ann', 'ben')}, ask ben read, pass cleo ben, ask ben read, calm`,
  'ask ann add 5, calm, ask ben add 1, wait 2, ask ann add -2, pass ben ann, ask ann read, calm',
  `ask ann add 5, ${meet('ann', 'ben')}, ask ben add -7, ${meet('ben', 'cleo')}, ask cleo add 1, ask cleo read, calm`,
  // The tenth update has a count with two digits.
  `${times(12, () => 'ask ann add 9')}, calm, ask ann add -1, calm`,
]);

/** These scenes test the main idea of the set. A program that lacks it fails 18.2 to 18.4. */
const ADD_AND_REMOVE: readonly Scene[] = [
  `ask ann add milk, ${meet('ann', 'ben')}, ask ben read, ask ben remove milk, calm`,
  'ask ann read, ask ann add milk, ask ann add eggs, ask ann remove milk, ask ann read, calm',
  'ask ann add milk, calm, ask ben remove milk, calm',
];

const TWELVE_ADDS = times(12, (place) => `ask ann add item${place + 1}`);

/** No item is added after its remove or concurrently with it, so these scenes do not test which of the two wins. */
export const REMOVES: readonly Scene[] = [
  ...ADD_AND_REMOVE,
  'ask ann remove tea, ask ann add milk, ask ann add milk, ask ann remove milk, ask ann read, calm',
  'ask ann add milk, ask ben add milk, calm, ask cleo remove milk, calm',
  'ask ann add milk, ask ben add milk, ask cleo add milk, calm, ask ann remove milk, calm',
  'ask ann add milk, ask ben add milk, ask ann remove milk, ask ben remove milk, calm',
  'ask ann add milk, ask ann add eggs, calm, ask ben remove milk, ask cleo remove eggs, calm',
  'ask ann add milk, ask ann add eggs, calm, ask ben remove milk, ask cleo remove milk, calm',
  // An old message arrives after the remove.
  'ask ann add milk, calm, wait 2, ask ben remove milk, pass ann ben, ask ben read, calm',
  'ask ann add milk, wait 2, pass ann ben, ask ben read, ask ben remove milk, copy ann ben, ask ben read, calm',
  `ask ann add milk, wait 2, pass ann ben, ask ben read, ask ann remove milk, ${meet('ann', 'ben')}, ask ben read, ${times(4, (place) => `copy ann ben ${place + 2}`)}, ask ben read, calm`,
  // A remove overtakes its add.
  'ask ann add milk, ask ann remove milk, pass ann ben 2, calm',
  ...inEachOrder(
    (a, b, c) =>
      `ask ${a} add milk, ${meet(a, b)}, ask ${b} read, ask ${b} remove milk, ${meet(b, c)}, calm`,
  ),
  // cleo learns of the add only through ben.
  `ask ann add milk, ${meet('ann', 'ben')}, ${meet('ben', 'cleo')}, ask cleo read, ask cleo remove milk, ask cleo read, calm`,
  `${times(11, () => 'ask ann add milk')}, calm, ask ben remove milk, calm`,
  `${TWELVE_ADDS}, ask ann remove item1, calm, ask ben remove item2, ask ben remove item11, calm`,
];

export const ADDS: readonly Scene[] = [
  `ask ann add milk, ${meet('ann', 'ben')}, ask ann add milk, wait 1, ask ben remove milk, calm`,
  'ask ann add milk, ask ann remove milk, ask ann add milk, ask ann read, calm',
  'ask ann remove milk, ask ann add milk, ask ann read, calm',
  ...inEachOrder(
    (a, b, c) => `ask ${a} add milk, calm, ask ${b} remove milk, calm, ask ${c} add milk, calm`,
  ),
  // An add wins over a concurrent remove, however many updates the removing replica has made.
  ...inEachOrder(
    (a, b, c) =>
      `ask ${c} add milk, calm, ask ${a} add milk, wait 1, ask ${b} remove milk, ask ${b} add milk, ask ${b} remove milk, calm`,
  ),
  'ask ann add milk, calm, ask ben remove milk, ask ann add milk, calm',
  'ask ann add milk, calm, ask ben remove milk, ask cleo remove milk, ask ann add milk, calm',
  // The first tags of two replicas must differ, and a replica must keep both.
  'ask ann add milk, ask ben add eggs, ask cleo add tea, calm',
  ...inEachOrder(
    (a, b) =>
      `ask ${a} add milk, ask ${b} add milk, ask ${a} remove milk, pass ${a} ${b}, pass ${a} ${b}, ask ${b} read, calm`,
  ),
  ...inEachOrder(
    (a, b, c) =>
      `ask ${a} add milk, ask ${b} add milk, ${meet(a, c)}, ${meet(a, b)}, ask ${c} remove milk, calm`,
  ),
  // A newer add overtakes an older one, and leaves a gap in what its receiver has seen.
  'ask ann add milk, ask ann add eggs, [pass ann ben 2], calm',
  'ask ann add milk, wait 2, ask ann add eggs, wait 2, [pass ann ben 4|pass ann ben, pass ann ben, pass ann ben, pass ann ben], ask ben read, ask ben remove eggs, pass ann ben, pass ann ben 3, ask ben read, calm',
  `${TWELVE_ADDS}, [calm], ask ann add tea, calm`,
  ...ADD_AND_REMOVE,
];

/**
 * Returns scenes with losses and crashes, for either data type. `undo` takes the update `first` back, and `other` is a
 * third update. In a control, messages are late or overtake each other, but none is lost, and no replica crashes.
 */
const faultsFor = (first: string, undo: string, other: string): readonly Scene[] => [
  `ask ann ${first}, wait 2, drop ann, calm`,
  `ask ann ${first}, ${restart('ann')}, drop ann, ask ann read, calm`,
  `ask ann ${first}, calm, ask ben ${undo}, wait 2, [drop ben], calm`,
  `ask ann ${first}, [drop ann], ask ann ${other}, [|pass ann ben 2], calm`,
  `ask ann ${first}, ${times(8, () => `ask ann ${other}`)}, [drop ann|pass ann ben 2], calm`,
  `ask ann ${first}, ask ann ${undo}, [drop ann|pass ann ben 2], calm`,
  `ask ann ${first}, wait 2, round ann ben, [drop cleo], calm`,
  // The acknowledgement of the first update arrives after the second.
  `ask ann ${first}, pass ann ben, ask ann ${other}, pass ben ann, [drop ann], calm`,
  // A replica must go on sending for as long as another one is cut off, and a timeout that grows needs a limit.
  ...[20, 40].map((seconds) => `ask ann ${first}, wait ${seconds}, [drop ann], calm`),
  `ask ann ${first}, calm, ask ann ${undo}, wait 40, [drop ann], calm`,
  `[stop cleo], ask ann ${first}, calm, [stop ben], ask ann ${undo}, wait 2, release, calm`,
  `ask ann ${first}, [${restart('ann')}, drop ann], calm`,
  `ask ann ${first}, calm, ask ben ${undo}, [${restart('ben')}, drop ben|wait 2, pass ann ben], ask ben read, calm`,
  `ask ann ${first}, ask ben ${other}, calm, [stop ann, stop ben, stop cleo], calm`,
  `ask ann ${first}, wait 2, exchange ann ben cleo, [${restart('ben')}], calm`,
  `ask ann ${first}, ask ann ${undo}, [${restart('ann')}], ask ann ${other}, calm`,
  `ask ann ${first}, calm, ask ann ${undo}, calm, [${restart('ann')}], ask ann ${other}, calm`,
  `ask ann ${first}, wait 2, pass ann ben, [${restart('ben')}], copy ann ben, ask ben read, calm`,
  ...[1, 2, 3, 4].flatMap((actions) => [
    `[trip ann ${actions}], ask ann ${first}, [drop ann], calm`,
    `[trip ann ${actions}], ask ann ${first}, pass ann ben, [drop ann], calm`,
    `[trip ann ${actions}], ask ann ${first}, pass ann ben, [drop ann, ${restart('ann')}], ask ann ${other}, [|pass ann cleo 2], calm`,
    `ask ann ${first}, calm, [|wait 2], [trip ben ${actions}], ask ben ${undo}, pass ben ann, [drop ben|pass ann ben], calm`,
    `ask ann ${first}, wait 2, [trip ben ${actions}], round ann ben, [drop ann, drop ben], calm`,
  ]),
];

export const FAULTS: readonly Scene[] = [
  ...faultsFor('add milk', 'remove milk', 'add eggs'),
  // After her restart, ann might give the eggs the same tag that ben has for the milk.
  `[trip ann 1], ask ann add milk, [pass ann ben, drop ann, ${restart('ann')}], ask ann add eggs, ask ben remove milk, [|pass ann cleo 2], calm`,
  // Two removed adds reach the others late, and the removes not at all.
  'ask ann add milk, ask ben add milk, wait 2, ask ann remove milk, ask ben remove milk, pass ann ben, pass ben ann, pass ann cleo, pass ben cleo, [drop ann, drop ben], calm',
  ...ADD_AND_REMOVE,
  ...ofCounter([...faultsFor('add 5', 'add -5', 'add 1'), ADD_UP]),
];
