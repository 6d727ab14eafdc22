/**
 * Checks 07.5 to 07.10 of lab 07 (gossip sync), which run the learner's gossip in a simulated network of up to four
 * nodes. The file also defines 07.15, which plays the learner's own schedules.
 */
import type { Check, Finding } from '#checkpoint';
import { ownSchedules } from '#labs/harness/gossip-world/own.ts';
import { playingWith } from '#labs/harness/gossip-world/playing.ts';
import { adapter } from '../adapter.ts';
import { inGossip, places } from '../places.ts';
import {
  cuts,
  holes,
  lastPushArrives,
  lateJoiners,
  partitions,
  pushes,
  storms,
} from './schedules.ts';
import { withFigure } from './figure.ts';
import { isNotFor } from './once.ts';
import { apartScenes } from './scenes/apart.ts';
import { lateScenes } from './scenes/late.ts';
import { pullScenes } from './scenes/pulls.ts';
import { fanOut, pushScenes } from './scenes/pushes.ts';
import { withScenes } from './scenes/scene.ts';
import { gapScenes, stormScenes } from './scenes/gaps.ts';

const inWorlds = playingWith(adapter, places);

export const own = ownSchedules(inWorlds, {
  id: '07.15',
  after: ['07.5', '07.6', '07.7', '07.8', '07.9'],
  place: { file: 'gossip.ts', symbol: 'create' },
});

const notPushed = (finding: Finding): Finding => {
  if (finding.diagnosis !== 'never-compares-notes') return finding;
  return {
    ...finding,
    diagnosis: 'not-pushed',
    because: 'a new entry is announced at once: by its author, and by each node that stores it',
  };
};

const notGreeted = (finding: Finding): Finding => {
  if (finding.diagnosis !== 'never-compares-notes') return finding;
  return {
    ...finding,
    diagnosis: 'heals-in-silence',
    because: 'a peer that joins gets a digest at once; the next regular one may be 80 s away',
  };
};

export const gossipChecks: readonly Check[] = [
  withScenes(
    inWorlds({
      id: '07.5',
      law: 'A new entry is stored, delivered, announced; each new receiver passes it on',
      points: 9,
      place: inGossip('addReady'),
      demands: { everywhere: true, waives: isNotFor('07.5') },
      inputs: pushes,
      sharpen: notPushed,
      proves: (count) => `${count} schedules of pushes, copies among them, up to 3 nodes in a row`,
    }),
    pushScenes,
    fanOut,
  ),
  withScenes(
    inWorlds({
      id: '07.6',
      after: ['07.5'],
      law: 'An entry waits for missing parents, which are requested until they come',
      points: 9,
      place: inGossip('ask'),
      demands: { everywhere: true, waives: isNotFor('07.6') },
      inputs: holes,
      isFair: lastPushArrives,
      sharpen: notPushed,
      proves: (count) => `${count} schedules with lost, late and doubled pushes, and lost requests`,
    }),
    gapScenes,
  ),
  withScenes(
    withFigure(
      inWorlds({
        id: '07.7',
        after: ['07.5'],
        law: 'What a push lost, a digest finds and a pull brings',
        points: 9,
        place: inGossip('compare'),
        demands: { everywhere: true, waives: isNotFor('07.7') },
        inputs: cuts,
        proves: (count) =>
          `${count} schedules with losses that no node notices, among up to 4 nodes`,
      }),
    ),
    pullScenes,
  ),
  withScenes(
    inWorlds({
      id: '07.8',
      after: ['07.5', '07.7'],
      law: 'Nodes share no state, and converge at once when a partition heals',
      points: 7,
      place: inGossip('joined'),
      demands: { everywhere: true, waives: isNotFor('07.8') },
      inputs: partitions,
      sharpen: notGreeted,
      proves: (count) =>
        `${count} partitions of 2 and 3 nodes, each healed before a digest was due`,
    }),
    apartScenes,
  ),
  withScenes(
    inWorlds({
      id: '07.9',
      after: ['07.5', '07.6', '07.7', '07.8'],
      law: 'Three nodes converge and come to rest, whatever the network did before',
      points: 13,
      place: inGossip('giveUp'),
      demands: { everywhere: true, quiet: true, waives: isNotFor('07.9') },
      inputs: storms,
      proves: (count) =>
        `${count} schedules of 3 nodes: loss, copies, reordering, cuts, partitions`,
      isPriced: true,
    }),
    stormScenes,
  ),
  withScenes(
    inWorlds({
      id: '07.10',
      after: ['07.5', '07.7', '07.8', '07.9'],
      law: 'Any peer that asks gets everything, in as many short answers as that takes',
      points: 6,
      place: inGossip('pulled'),
      demands: { everywhere: true, waives: isNotFor('07.10') },
      inputs: lateJoiners,
      sharpen: notGreeted,
      proves: (count) =>
        `${count} late joiners, up to 16 entries behind: many short answers, or one in pieces`,
    }),
    lateScenes,
  ),
];
