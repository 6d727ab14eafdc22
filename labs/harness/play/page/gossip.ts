/** The controls of lab 07. */
import { guideOf } from '../guide.ts';
import type { Controls } from './controls.ts';

export const GOSSIP: Controls = {
  guideOf,
  endingOf: ({ isBeforeDigests }) =>
    `Stopped nodes start, waiting messages arrive, and all links work. ${
      isBeforeDigests ? 'Each node writes once more. No digest is sent.' : 'Then four minutes pass.'
    }`,
  waits: (act) => [
    { label: 'Wait 1 s', key: '1', run: () => act('wait 1') },
    { label: 'Wait 10 s', key: '0', run: () => act('wait 10') },
  ],
  ofNode: ({ name, runs }, act) => [
    {
      label: 'Write',
      name: `Write an entry as ${name}`,
      off: !runs,
      run: () => act(`write ${name}`),
    },
    {
      label: runs ? 'Stop' : 'Start',
      name: `${runs ? 'Stop' : 'Start'} ${name}`,
      run: () => act(`${runs ? 'stop' : 'start'} ${name}`),
    },
  ],
};
