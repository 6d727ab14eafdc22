/** Chooses the rules of the `play` page for a lab, and the steps with which the page begins. */
import type { Check, OwnInputs } from '#checkpoint';
import { Fault } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import type { OwnSchedule } from '#labs/lab-15-replicated-log/checks/own-line.ts';
import type { Schedule } from '../gossip-world/draw.ts';
import { beginningOf } from '../gossip-world/own.ts';
import type { Scripted } from '../protocol-world/inputs.ts';
import type { OwnSchedules } from '../protocol-world/own.ts';
import { gossipRules } from './gossip-rules.ts';
import { protocolRules } from './protocol-rules.ts';
import { raftRules } from './raft-rules.ts';
import type { Rules } from './rules.ts';
import { hasSteps } from './turns.ts';
import type { Beginning } from './world.ts';

/** The run with which a play begins. */
export interface OpenedRun {
  readonly check: Check;
  readonly input: unknown;
  readonly hasFailed: boolean;
}

/** @throws Fault `usage` if the opened run has no steps. */
export const rulesOf = (lab: Lab, own: OwnInputs, opened: OpenedRun | undefined): Rules => {
  if (opened && !hasSteps(opened.input)) {
    throw new Fault(
      'usage',
      'this run is no list of steps, so it cannot be played by hand: use html or text',
    );
  }
  if ('clusters' in own)
    return protocolRules(lab.name, own as OwnSchedules, opened?.input as Scripted | undefined);
  const isRaft = lab.layer === 'raft';
  if (!opened) return isRaft ? raftRules() : gossipRules();
  const { check, input, hasFailed } = opened;
  const isOwn = check === own.check;
  // The learner's own schedule is opened without its ending, because the rules add an ending to whatever is played.
  if (!isRaft) return gossipRules(isOwn ? (input as Schedule) : beginningOf(input as Schedule));
  return raftRules({ ...(input as OwnSchedule), ...(hasFailed && !isOwn && { check: check.id }) });
};

/** Returns what the page must know of these rules. */
export const beginningFor = (lab: Lab, rules: Rules, lacksReference: boolean): Beginning => {
  const { names, steps, subtitle, operations, verbs, examples } = rules;
  const title = `Lab ${lab.number}, ${lab.title.toLowerCase()}${subtitle ? `: ${subtitle}` : ''}`;
  return { title, names, steps, operations, verbs, examples, lacksReference };
};
