/**
 * The stretched scenes of lab 16 (replicated register): long waits, long histories, restarts and awkward values. They
 * follow the scenes of `scenes.ts`. Add new ones at the end of a list, because tokens name them by their index.
 */
import type { Scene } from '#labs/harness/protocol-world/inputs.ts';
import {
  restart,
  withAwkwardValues,
  withCrashes,
  withLongHistory,
  withLongWaits,
  withPauses,
  withRestarts,
  withRestartsThroughout,
  withWaits,
  type Story,
} from '#labs/harness/protocol-world/stretch.ts';
import { among, BEGUN, CRASHES, inTurn, OLD_NEWS, OVERLAP, reads, WRITTEN } from './scenes.ts';

const THREE = ['s1', 's2', 's3'];

/** The clocks of the clients, or those of the replicas, are a minute ahead. */
export const LONG_LAST_WRITE: readonly Scene[] = [['ann', 'cleo'], THREE].map(
  (ahead) =>
    `${ahead.map((node) => `skew ${node} 60`).join(', ')}, ${inTurn('ann write 5', 'ben write 7')}, calm`,
);

/** s1 has missed two finished writes. */
const S1_BEHIND = `${among('ben write 3', 's2 s3')}, ${among('ben write 4', 's2 s3')}`;
const TWO_BEHIND = `5 replicas: ${among('ben write 4', 's3 s4 s5')}`;

/** ann hears from a minority only, and must not answer. No retry gets a reply, because 16.4 is about such replies. */
export const LONG_QUORUMS: readonly Scene[] = [
  ...withLongWaits({ before: `${S1_BEHIND}, ask ann read`, during: 'round ann s1' }),
  ...withLongWaits({ before: BEGUN, during: 'round ann s1', after: reads('s2 s3') }),
  ...withWaits({ before: `${TWO_BEHIND}, ask ann read`, during: 'round ann s1 s2' }),
  ...withWaits({
    before: '5 replicas: ask ann write 5, round ann s1 s2 s3',
    during: 'round ann s1 s2',
    after: reads('s3 s4 s5'),
  }),
];

/** Only s1 has ann's write, and ben has found it there. */
const FOUND = `${BEGUN}, pass ann s1, stop ann, ask ben read`;

export const LONG_OVERLAP: readonly Scene[] = [
  ...withWaits({
    before: FOUND,
    during: 'round ben s1 s2',
    after: reads('s2 s3'),
  }),
  ...withLongWaits({
    before: `${FOUND}, round ben s1 s2`,
    during: 'round ben s1',
    after: reads('s2 s3'),
  }),
  ...withAwkwardValues(
    `${among('ben write 7', 's1 s2 s3')}, ${BEGUN}, pass ann s1, ${reads('s1 s2', 's2 s3')}, calm`,
    '5',
  ),
  // A client knows that one of two tied writes is on a majority. That says nothing about the other.
  ...[
    ['ann', 'ben'],
    ['ben', 'ann'],
  ].flatMap(([fast, slow]) =>
    [fast, 'cleo'].map(
      (reader) =>
        `ask ${slow} write 7, round ${slow} s1 s2, ${among(`${fast} write 5`, 's1 s2 s3')}, ${reads('s1 s2')}, round ${slow} s1, ${among(`${reader} read`, 's1 s2')}, ${among(`${reader === fast ? 'cleo' : fast} read`, 's2 s3')}`,
    ),
  ),
];

/** All that the replicas have ever sent to ben arrives again. */
const ALL_REPLIES = THREE.map((name) => `copy ${name} ben all`).join(', ');
const STALE_READ = `${inTurn('ann write 5')}, ask ben read, ${ALL_REPLIES}, release`;
const UNFINISHED_WRITE = `ask ben write 5, round ben s1 s2, ${ALL_REPLIES}, ${reads('s1 s2')}, calm`;

/** The replies that ann waits for arrive late. She must not have gone on to her next round without them. */
const LATE_REPLIES: readonly Scene[] = [
  ...withLongWaits(
    { before: S1_BEHIND, during: 'ask ann read, round ann s1', after: 'exchange ann s1, calm' },
    ['ann'],
  ),
  ...withLongWaits(
    {
      before: S1_BEHIND,
      during: 'ask ann write 5, round ann s1',
      after: 'exchange ann s1 s2, calm',
    },
    ['ann'],
  ),
  ...withWaits({
    before: 'ask ann write 5',
    during: 'round ann s1 s2',
    after: `exchange ann s1, ${reads('s2 s3')}, calm`,
  }),
  ...withWaits({
    before: `${TWO_BEHIND}, ask ann read`,
    during: 'round ann s1 s2',
    after: 'exchange ann s1 s2, calm',
  }),
  // Replicas that were silent during one operation still count in the next.
  ...withWaits({
    before: 'ask ann read',
    during: 'round ann s1',
    after: `exchange ann s1 s2, drop ann, ${S1_BEHIND}, ask ann read, exchange ann s1, calm`,
  }),
  // A write that began again after a timeout would take effect twice.
  ...withLongWaits(
    {
      before: `${BEGUN}, round ann s1, ${reads('s1 s2')}, ${among('ben write 7', 's1 s2 s3')}`,
      during: 'drop ann',
      after: `exchange ann s2 s3, ${reads('s2 s3')}, calm`,
    },
    ['ann'],
  ),
];

export const LONG_OLD_NEWS: readonly Scene[] = [
  // So many reads have more rounds than one byte can count.
  ...withLongHistory(
    { before: inTurn('ben read'), during: inTurn('ben read'), after: STALE_READ },
    130,
  ),
  ...withLongHistory({
    before: inTurn('ann write 4'),
    during: inTurn('ben write 7'),
    after: `${THREE.map((name) => `copy ann ${name} all`).join(', ')}, ${reads('s1 s2')}, ${UNFINISHED_WRITE}`,
  }),
  ...LATE_REPLIES,
  ...[...new Set([...OVERLAP, ...OLD_NEWS])].map(withPauses),
  // Two tied writes reach s2 at one moment, so that it may handle them as one batch.
  ...[
    ['ann', 'ben'],
    ['ben', 'ann'],
  ].map(([first, last]) =>
    [
      withPauses(
        `ask ${first} write 7, round ${first} s2 s3, ask ${last} write 5, round ${last} s1 s2`,
      ),
      `wait 0.1, round ${first} s2, round ${last} s2, wait 0.1, pass s2 ${first}, pass s2 ${last}`,
      withPauses(`exchange ${first} s3, exchange ${last} s1, ${reads('s1 s2', 's2 s3')}`),
    ].join(', '),
  ),
];

/** s2 misses the 7, and then gets a newer write of the value that it has. s3 has only the 7. */
const sameValueAt = (value: number): Scene =>
  `${among('ben write 7', 's1 s3')}, ${among(`ann write ${value}`, 's1 s2')}, ${reads('s2 s3')}`;

/** The same happens with three writes that have one count, whichever way the names of writers are ordered. */
const sameCount = (first: string, last: string): Scene =>
  [
    `ask ${first} write 5, round ${first} s1 s2, ask ben write 7, round ben s1 s2, ask ${last} write 5, round ${last} s1 s2`,
    `exchange ${first} s2, exchange ben s1 s3, drop ben, ${among('ben read', 's1 s3')}`,
    `exchange ${last} s1 s2, ${among('ben read', 's1 s2')}, ${among('ben read', 's2 s3')}`,
  ].join(', ');

const EQUAL_VALUES: readonly Scene[] = [
  sameValueAt(0),
  `${WRITTEN}, ${sameValueAt(5)}`,
  sameCount('ann', 'cleo'),
  sameCount('cleo', 'ann'),
];

/** ann begins a write, and later writes another value. s1 can have the first, and s2 and s3 have the second. */
const writesTwice = (quorums: readonly string[]): Story => ({
  during: `${BEGUN}, round ann s1`,
  after: `drop ann, ${restart('ann')}, ${among('ann write 7', 's2 s3')}, ${reads(...quorums)}`,
});

export const LONG_CRASHES: readonly Scene[] = [
  ...[...EQUAL_VALUES, ...OVERLAP].map((scene) => withRestartsThroughout(scene, THREE)),
  // `release` also waits for a replica that stores and replies from a timer.
  ...withCrashes(
    {
      before: 'stop s3',
      during: inTurn('ann write 5'),
      after: `${restart('s2')}, restart s3, drop ann, calm s1`,
    },
    's2',
    5,
  ),
  ...[
    ['s1 s2', 's3 s2'],
    ['s2 s1', 's2 s3'],
  ].flatMap((quorums) => [
    ...withRestarts(writesTwice(quorums), ['ann']),
    ...withCrashes(writesTwice(quorums), 'ann', 9),
  ]),
  // ann finds her own unfinished write.
  `${BEGUN}, round ann s1, drop ann, ${restart('ann')}, ${among('ann read', 's1 s2')}, ${reads('s2 s3')}`,
  // A replica that stores only so often has not stored the second of two quick writes.
  `${inTurn('ann write 5', 'ann write 7')}, ${restart(...THREE)}, drop ann, calm`,
  ...CRASHES.map(withPauses),
  // The ids of a long life must differ from those of the next lives.
  ...withLongHistory({
    before: inTurn('ben read'),
    during: inTurn('ben read'),
    after: `${restart('ben')}, ${STALE_READ}, repeat 9 (stop ben; restart ben), ${STALE_READ.replace('write 5', 'write 6')}`,
  }),
  ...withLongHistory({ before: inTurn('ben read'), during: restart('ben'), after: STALE_READ }),
];
