/**
 * Lists the pictures that the `html` command draws for lab 12 (swarm consensus). They compare the votes for each state
 * with the quorum, and show the order in which the votes arrived.
 */
import type { Pictures } from '#labs/pictures.ts';
import { decidingPicture, votingPicture } from './agent.ts';
import { certificatePicture, quorumPicture } from './quorums.ts';
import { attackPicture, crashPicture, equivocationPicture } from './swarm.ts';

export const pictures: Pictures = {
  checks: {
    '12.1': quorumPicture,
    '12.2': votingPicture,
    '12.3': decidingPicture,
    '12.4': certificatePicture,
    '12.5': crashPicture,
    '12.6': equivocationPicture,
    '12.9': attackPicture,
  },
  showcase: '12.6',
};
