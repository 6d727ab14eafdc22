/**
 * The checks of lab 00, the warm-up, in which three nodes spread a rumor. They test a lost message, a crash of the node
 * that started the rumor, and an old rumor that comes back.
 */
import { withHints, type Check, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { protocolChecks, type Task } from '#labs/harness/protocol-world/checks.ts';
import { scheduleIn } from '#labs/harness/protocol-world/inputs.ts';
import { ownSchedules } from '#labs/harness/protocol-world/own.ts';
import { hints, hintsByDiagnosis } from './hints.ts';
import { CLUSTERS } from './laws.ts';

const TASKS: readonly Task[] = [
  {
    id: '00.1',
    law: 'Retries get the rumor past a lost message',
    points: 30,
    scenes: [
      'ask ann spread friday, pass ann ben, lose ann cleo, calm',
      'ask ben spread monday, drop ben, calm',
      'ask ann spread friday, wait 5, drop ann, calm',
      'ask cleo spread friday, wait 30, drop cleo, calm',
    ],
  },
  {
    id: '00.2',
    law: 'Gossip keeps the rumor going when its teller crashes',
    points: 30,
    scenes: [
      'ask ann spread friday, pass ann ben, drop ann, calm ann',
      'ask ben spread monday, wait 5, pass ben cleo, drop ben, calm ben',
      'ask ann spread friday, pass ann ben, wait 5, drop cleo, calm ann',
    ],
  },
  {
    id: '00.3',
    law: 'A version keeps an old rumor from coming back',
    points: 40,
    scenes: [
      'ask ann spread friday, pass ann ben, wait 1, ask ann spread sunday, pass ben ann, calm',
      'ask ann spread friday, pass ann ben, wait 10, ask ann spread sunday, pass ben ann, calm',
      'ask ben spread sunday, pass ben cleo, wait 10, ask ben spread friday, pass cleo ben, calm',
      'ask ann spread friday, ask ann spread sunday, pass ann ben 2, pass ann ben, calm ann',
      'ask ann spread friday, pass ann cleo, drop ann, ask ann spread sunday, pass ann ben, drop ann, calm ann',
    ],
  },
];

/**
 * Further scenes, for programs to which nothing happens in the scenes above. They count even if an earlier check fails.
 * Their tokens spell out the steps, so they take no index from `scenes`.
 */
const FURTHER_SCENES: { readonly [check: string]: readonly string[] } = {
  '00.2': [
    // A rumor may die with its teller. Without faults it must spread, or a node that keeps no rumor would pass.
    'ask ann spread friday, calm',
    // ben learns the rumor even if he has to ask for it.
    'ask ann spread friday, wait 10, exchange ben ann, drop ann, calm ann',
  ],
  '00.3': [
    // An old message follows a new one even if ann sends only from a timer.
    'ask ann spread friday, wait 10, pass ann ben, drop ben, ' +
      'ask ann spread sunday, wait 10, pass ann ben, copy ann ben 2, calm',
  ],
};

const withFurtherScenes = (check: Check): Check => ({
  ...check,
  inputs: (draw) => [
    ...check.inputs(draw),
    ...(FURTHER_SCENES[check.id] ?? []).map((line) => ({
      ...scheduleIn(CLUSTERS, line),
      isQuiet: true,
    })),
  ],
});

/** `laws.ts` has the nodes and the laws. */
export const checkpoint: Checkpoint = {
  budget: BUDGET,
  checks: withHints(hints, protocolChecks(CLUSTERS, TASKS).map(withFurtherScenes)),
  hintsByDiagnosis,
  own: ownSchedules(CLUSTERS, '00.4', 'ask ann spread friday'),
  notCovered: 'two tellers at once, and a node that restarts (lab 07)',
  reference: {},
};
