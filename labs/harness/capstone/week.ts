/**
 * The short runs of the capstone's stage "simulation", each called a bad week. Four nodes pay each other while frames
 * are lost, the network is partitioned, nodes lose power and one member is Byzantine. The check judges properties that
 * must always hold.
 *
 * It is a check like those of a lab, so the learner's layers run in the process in which labs are graded.
 */
import { createRandom } from '#reference/sim/random.ts';
import type { Violation } from '#reference/sim/checkers.ts';
import { planWith } from '#reference/sim/nemesis/draw.ts';
import type { Plan } from '#reference/sim/nemesis/plan.ts';
import { simulate, type SimulationReport } from '#reference/sim/simulation.ts';
import { check, type Checkpoint } from '#checkpoint';
import { nodesWith } from '../gates/nodes.ts';
import { playLongRun } from './long-run.ts';

/** One run. */
export interface Week {
  readonly seed: string;
  /** How many of the four nodes run the learner's layers. */
  readonly yours: number;
}

const NODES = 4;
const PAYMENTS = 30;
/**
 * Looser limits on traffic. Lab 07 allows a gossip layer that asks for one entry at a time, which sends more than the
 * reference may, and for longer.
 */
const PACE = { framesPerLinkSecondMax: 400, drainMs: 30_000 };
/**
 * The Byzantine behaviours to choose from. In none of them does a member sign more than two entries with the same
 * sequence number. A reference node would keep only two of those, and no lab requires that behaviour.
 */
const LIES = ['forge', 'flood', 'replay', 'digest', 'unsolicited'];

/**
 * Returns `among` runs in which one of the four nodes has the learner's layers, and then `alone` runs in which all four
 * have them.
 */
export const weeksOf = (seed: string, among: number, alone: number): readonly Week[] =>
  Array.from({ length: among + alone }, (_, index) => ({
    seed: `${seed}.${index + 1}`,
    yours: index < among ? 1 : NODES,
  }));

const planOf = ({ seed }: Week): Plan =>
  planWith({
    seed,
    nodes: NODES,
    entries: PAYMENTS,
    loss: 0.2,
    duplicates: 0.1,
    reorder: true,
    partitions: 1,
    crashes: 1,
    nemeses: [createRandom(seed).fork('lie').pick(LIES)],
  });

type Seen = Pick<SimulationReport, 'verdict' | 'violations' | 'acknowledged'>;

/** The properties that must hold, as a report words them. */
const LAWS: { readonly [law in Violation['law']]: string } = {
  conserved: 'on every node, the balances add up to zero at every moment',
  kept: 'a payment that was confirmed to its payer reaches every node, and none loses it',
  genuine: 'no node has an entry that nobody signed',
  agreed: 'in the end, all nodes have the same entries and show the same balances',
  alike: 'two nodes give the same verdict about an entry',
  causal: 'an entry is delivered after all its parents',
  single: 'no honest member signs two entries with the same sequence number',
  calm: 'a healthy node never reports that its key is in use elsewhere, or that its disk is damaged',
  bounded: 'nothing waits for ever, and no queue grows without a limit',
  quiet: 'nodes that agree send few messages',
  safe: 'no two certificates have the same number',
  live: 'the council decides what a quorum has approved',
};

export const checkpoint: Checkpoint = {
  reference: {},
  notCovered: '',
  checks: [
    check({
      id: 'week',
      verb: 'implement',
      law: 'No law is broken in a bad week',
      points: 0,
      place: { file: '', symbol: '' },
      hints: ['', '', ''],
      waits: true,
      inputs: (): readonly Week[] => [],
      async observe(_, week, layers = {}): Promise<Seen> {
        const { own, others } = nodesWith(layers);
        const layersOf = (index: number) => (index >= 0 && index < week.yours ? own : others);
        const { verdict, violations, acknowledged } = await simulate({
          plan: planOf(week),
          layersOf,
          pace: PACE,
        });
        return { verdict, violations: violations.slice(0, 1), acknowledged };
      },
      judge({ yours }, { verdict, violations: [violation] }) {
        if (verdict === 'held' || verdict === 'unknown') return undefined;
        const isStalled = verdict === 'stalled' || !violation;
        const detail = [
          ...(isStalled ? ['the nodes never agree, although all faults have ended'] : []),
          ...(violation ? [`${violation.node}: ${violation.detail}`] : []),
        ].join('; ');
        // If only one node has the learner's layers, it is the first node.
        const saw = yours === 1 ? detail.replaceAll('node-1', 'your node') : detail;
        return {
          diagnosis: isStalled ? 'stalled' : violation.law,
          headline: 'a law is broken',
          saw: `${saw}${yours === 1 ? '' : ' (all four nodes run your code)'}`,
          expected: '',
          because: LAWS[isStalled ? 'agreed' : violation.law],
        };
      },
      proves: (count) => `${count} weeks`,
    }),
    check({
      id: 'long run',
      verb: 'implement',
      law: 'No law is broken in a long run',
      points: 0,
      place: { file: '', symbol: '' },
      hints: ['', '', ''],
      waits: true,
      inputs: (): readonly string[] => [],
      observe: async (_, seed, layers = {}) =>
        (await playLongRun(seed, nodesWith(layers).own)) ?? null,
      // The stage reads the observation, which is the failure itself.
      judge: () => undefined,
      proves: (count) => `${count} long runs`,
    }),
  ],
};
