/**
 * The pictures that show the checks of lab 09 (merge and quarantine): forks and merge reports as graphs, and the
 * quarantine as a timeline.
 */
import type { Pictures } from '#labs/pictures.ts';
import { costPicture, forksPicture, orderPicture, stopPicture } from './forks.ts';
import { inboxPicture } from './inbox.ts';
import { mergePicture } from './merge.ts';

export const pictures: Pictures = {
  checks: {
    '09.1': forksPicture,
    '09.2': orderPicture,
    '09.3': costPicture,
    '09.4': stopPicture,
    '09.5': mergePicture,
    '09.6': inboxPicture,
    '09.7': inboxPicture,
    '09.8': inboxPicture,
  },
  showcase: '09.4',
};
