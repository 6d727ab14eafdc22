/** What `html` draws in lab 12: the votes for each state against the quorum, and the order in which they came. */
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
