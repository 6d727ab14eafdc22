/** Which labs go into the node: `with mine`, or `with gossip,ledger`. */
import { Fault } from '#contracts/faults.ts';
import { LABS, type Lab } from '#labs/catalog.ts';
import { statusOf } from '../commands/map.ts';
import { labsNamed } from '../commands/request.ts';
import type { CommandContext } from '../context/context.ts';
import { listed } from '../context/layout.ts';
import { isOfNode } from '../graft/layer-labs.ts';

const objectionTo = (lab: Lab): string | undefined => {
  if (!isOfNode(lab)) return 'is no layer of a node';
  const isOfCouncil = lab.layer === 'swarm' || lab.layer === 'council';
  return isOfCouncil
    ? 'counts the votes of the council, where only the reference votes'
    : undefined;
};

export interface Choice {
  /** In the order of the course. */
  readonly labs: readonly Lab[];
  /** What the learner may not expect. */
  readonly remark: string | undefined;
}

const notPassed = (labs: readonly Lab[], consequence: string): string | undefined => {
  const names = labs.map(({ layer, number }) => `${layer} (lab ${number})`);
  return labs.length === 0 ? undefined : `Not passed, ${consequence}: ${listed(names)}.`;
};

/** Throws Fault `usage` if a named lab cannot run in a node. */
export const choose = (names: string, { state }: Pick<CommandContext, 'state'>): Choice => {
  const status = (lab: Lab): string => statusOf(state.progress(lab.name));
  const possible = LABS.filter((lab) => objectionTo(lab) === undefined);
  if (names === 'mine') {
    const begun = possible.filter((lab) => status(lab) === 'begun');
    const labs = possible.filter((lab) => status(lab) === 'yours');
    return { labs, remark: notPassed(begun, 'and left to the reference') };
  }
  const named = labsNamed('with', names);
  const other = named.find((lab) => !possible.includes(lab));
  if (other) throw new Fault('usage', `with: ${other.layer} ${objectionTo(other)}: leave it out`);
  const labs = possible.filter((lab) => named.includes(lab));
  const unproven = labs.filter((lab) => status(lab) !== 'yours');
  return { labs, remark: notPassed(unproven, 'but in this node') };
};
