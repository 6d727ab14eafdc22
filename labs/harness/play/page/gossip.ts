/** The buttons and texts of the `play` page for lab 07 (gossip). */
import { guideOf } from '../guide.ts';
import type { Controls } from './controls.ts';

export const GOSSIP: Controls = {
  guideOf,
  endingOf: ({ isBeforeDigests }) =>
    `Stopped nodes start, waiting messages arrive, and all links work. ${
      isBeforeDigests ? 'Each node writes once more. No digest is sent.' : 'Then four minutes pass.'
    }`,
  waits: [
    { label: 'Wait 1 s', key: '1', steps: ['wait 1'] },
    { label: 'Wait 10 s', key: '0', steps: ['wait 10'] },
  ],
  ofNode: ({ name, runs }) => [
    {
      label: 'Write',
      name: `Write an entry as ${name}`,
      off: !runs,
      steps: [`write ${name}`],
    },
    {
      label: runs ? 'Stop' : 'Start',
      name: `${runs ? 'Stop' : 'Start'} ${name}`,
      steps: [`${runs ? 'stop' : 'start'} ${name}`],
    },
  ],
};
