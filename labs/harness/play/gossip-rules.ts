/**
 * The rules of the `play` page for lab 07 (gossip). Steps are judged like a schedule from the learner's
 * `schedules.txt`: first as they are, and then with two endings, one without digests and one with them.
 */
import { own } from '#labs/lab-07-gossip-sync/checks/gossip.ts';
import type { Schedule } from '../gossip-world/draw.ts';
import {
  ENDINGS,
  lineOf,
  withDigests,
  withoutDigests,
  type Beginning,
} from '../gossip-world/own.ts';
import { recordingOf } from '../gossip-world/recording.ts';
import type { WorldRun } from '../gossip-world/run.ts';
import { readStep, type Step } from '../gossip-world/step.ts';
import { THREE_NODES } from '../gossip-world/three-nodes.ts';
import { playCheck } from './checkpoint.ts';
import type { Rules } from './rules.ts';

/** The opening steps. Messages wait from the first step on, so the learner has something to decide at once. */
export const FIRST_STEPS: readonly Step[] = ['hold', 'write ann'];

const FIRST: Beginning = { names: THREE_NODES, steps: FIRST_STEPS };

const isDeed = (step: string): boolean => step !== 'hold';

/** Shrinks a schedule, but keeps at least one step other than `hold`. */
const smaller = (schedule: unknown): readonly unknown[] =>
  own.check.smaller!(schedule).filter((each) => (each as Schedule).steps.some(isDeed));

export const gossipRules = ({ names, steps: first }: Beginning = FIRST): Rules<
  Schedule,
  WorldRun
> => ({
  names,
  steps: first,
  examples: `part ${names[0]} ${names[1]}, meet ${names[0]} ${names[1]}, wait 30`,
  playCheck,
  own: { ...own, check: { ...own.check, smaller } },
  emptyRun: { names, written: {}, events: [], endless: false, end: {} },
  isStep: (text) => readStep(text, names) !== undefined,
  inputOf: (steps) => ({ names, steps, seed: 'own' }),
  recordingOf,
  trialsOf: (steps: readonly Step[]) =>
    ENDINGS.map((ending) => {
      const schedule = ending({ names, steps });
      const goesOn = schedule.ending.length > 0;
      return { schedule, goesOn, isBeforeDigests: ending === withoutDigests };
    }),
  testsOf(given: readonly Step[]) {
    // A schedule needs at least one step, even for a fault that shows without any.
    const steps = given.some(isDeed) ? given : [`write ${names[0]!}` as const];
    return [withoutDigests, withDigests].map((ending) => ending({ names, steps }));
  },
  lineOf,
});
