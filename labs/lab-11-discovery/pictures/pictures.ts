/**
 * Lists the pictures of lab 11 (discovery). They draw the table of addresses as a timeline, with a lane for each
 * address.
 */
import type { Picture, Pictures } from '#labs/pictures.ts';
import type { Answered, Asked } from '../checks/places.ts';
import { isPlay, type Played } from '../checks/playing.ts';
import { MALLORY, type Play } from '../checks/plays.ts';
import { drawPlay } from './play.ts';
import { drawWorld } from './world.ts';

const plays: Picture<Play, Played> = {
  draw: (play, played, finding) => [drawPlay(play, played, finding)],
  // The first play of a check shows only that the table holds its peers.
  example: (inputs) => inputs[1]!,
};

/** A move, and an attacker who is so slow that each packet gets a row. It is no input of 11.7, so it has no limit. */
const EXAMPLE: Asked = {
  fromSecond: 5,
  movesAtSecond: 100,
  lies: { fromSecond: 20, everySeconds: 50, hosts: [MALLORY], changesPort: true, ttlSeconds: 120 },
  isJudged: false,
};

const spoofing: Picture<Play | Asked, Played | Answered> = {
  detailed: (input) => (isPlay(input) ? input : { ...input, isDetailed: true }),
  draw: (input, seen, finding) => [
    isPlay(input)
      ? drawPlay(input, seen as Played, finding)
      : drawWorld(input, seen as Answered, finding),
  ],
  example: () => EXAMPLE,
};

export const pictures: Pictures = {
  checks: {
    '11.2': plays,
    '11.3': plays,
    '11.4': plays,
    '11.5': plays,
    '11.6': plays,
    '11.7': spoofing,
    '11.8': plays,
  },
  showcase: '11.7',
};
