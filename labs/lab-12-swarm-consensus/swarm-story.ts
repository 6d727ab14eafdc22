/**
 * The first scenario that `graft` plays for lab 12 (swarm consensus): swarms of up to 1 000 agents run the learner's
 * functions.
 *
 * Each size is run with f faulty agents, and then with one more. At the end, a committee votes for all.
 */
import { Fault } from '#contracts/faults.ts';
import { committeeOf } from '#reference/swarm/sizing/committee.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { SwarmStory } from '../harness/graft/story.ts';
import { costOf, costText, playSwarm, type Setting } from './checks/swarm.ts';
import { functionsOf, type AgentRules } from './parts.ts';

const SIZES = [10, 100, 1_000] as const;
/** The limit is more than three times the number of rounds that 1 000 agents need. */
const ROUNDS_MAX = 40;
/**
 * The lower limit for runs with too many faults. An agent that has received all votes learns nothing in later rounds.
 */
const ROUNDS_FOR_NOTHING = 20;
const SEED = 1;
/** The number of crashed agents in the swarm in which a committee votes. */
const SILENT = 100;

const UNDECIDED = `after ${ROUNDS_MAX} rounds, some of your agents have decided nothing; check 12.3, 12.5 or 12.6 shows why`;

const LIES = { silent: 'crash', equivocate: 'equivocate' } as const;

interface Played {
  readonly text: string;
  readonly isSafe: boolean;
  /** Whether all honest agents have decided. */
  readonly isDecided: boolean;
}

const play = (rules: AgentRules, setting: Setting): Played => {
  const run = playSwarm(setting, rules);
  const accepted = [...run.accepted.values()];
  const deciding = accepted.reduce((sum, each) => sum + each, 0);
  const words = (): string => {
    if (!run.isSafe) return `split: ${accepted.join(' decide on one state, ')} on another`;
    if (deciding === run.correct) return `all ${deciding} others decide on the same state, after ${run.rounds.length} rounds`;
    return deciding === 0 ? 'nobody decides' : `only ${deciding} of ${run.correct} others decide`;
  };
  const { agents, liars, lie } = setting;
  return {
    text: `${agents} agents, ${liars} ${LIES[lie]}: ${words()}`,
    isSafe: run.isSafe,
    isDecided: deciding === run.correct,
  };
};

export const swarmStory: SwarmStory = {
  async tell(parts, say) {
    const { committee, ...rules } = functionsOf(parts);
    for (const agents of SIZES) {
      const { faultsMax } = quorumOf(agents);
      for (const liars of [faultsMax, faultsMax + 1]) {
        for (const lie of ['silent', 'equivocate'] as const) {
          const isTooMany = liars > faultsMax;
          const roundsMax = isTooMany ? ROUNDS_FOR_NOTHING : ROUNDS_MAX;
          const { text, isSafe, isDecided } = play(rules, { agents, liars, lie, seed: SEED, roundsMax });
          say(isTooMany ? `${text} (one fault more than tolerated)` : text);
          if (isTooMany) continue;
          if (!isSafe) throw new Fault('usage', 'your agents decide on two states of one version');
          if (!isDecided) throw new Fault('usage', UNDECIDED);
        }
      }
    }
    const agents = SIZES.at(-1)!;
    const voters = committee(agents, SILENT);
    const setting = { agents, liars: SILENT, lie: 'silent', seed: SEED, roundsMax: ROUNDS_MAX } as const;
    const drawn = committeeOf(agents, voters, { seed: SEED, epoch: 0 });
    for (const [who, members] of [['everybody votes', undefined], [`a committee of ${voters} votes`, drawn]] as const) {
      const run = playSwarm({ ...setting, ...(members && { committee: members }) }, rules);
      say(`${agents} agents, ${SILENT} crash, ${who}: ${costText(costOf(run, agents))}`);
      if (!run.isLive) throw new Fault('usage', UNDECIDED);
    }
  },
};
