/**
 * The pieces from which `scenes.ts` builds the schedules of lab 17 (two-phase commit). Most are the stages of one
 * payment from ann (on the shard `valley`) to dora (on the shard `hill`).
 */
import type { Scene } from '#labs/harness/protocol-world/inputs.ts';

export const PAY = 'ask c1 pay ann dora 5';
/** Both shards have voted, and the hill's vote is on its way. A coordinator may ask one shard after the other. */
export const IN_DOUBT = `${PAY}, round c1 valley, pass c1 hill`;
/** c1 has both votes, and no shard has its decision. */
export const DECIDED = `${PAY}, round c1 valley, round c1 hill`;
/** Only the valley has the decision. In the control (the scene without its fault), the hill has it too. */
export const HALF_TOLD = `${DECIDED}, round c1 valley, [drop hill|round c1 hill]`;
/** The valley will refuse this payment, and the hill has voted yes. */
export const DOOMED = 'ask c1 pay ann dora 11, round c1 hill';
export const PAID = `${PAY}, release`;

/** The nodes of that payment. */
export const NODES: readonly string[] = ['valley', 'hill', 'c1'];
export const POWER_CUT = NODES.map((node) => `stop ${node}`).join(', ');

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

export const times = (count: number, steps: string): string => Array(count).fill(steps).join(', ');

/** Returns a scene in which each payment runs alone and without faults. */
export const alone = (...payments: readonly string[]): Scene =>
  payments.map((payment) => `ask ${payment}, calm`).join(', ');

/** The last messages on this link arrive again, in their old order. */
export const again = (link: string, count: number): string =>
  upTo(count)
    .toReversed()
    .map((place) => `copy ${link}${place > 1 ? ` ${place}` : ''}`)
    .join(', ');

/** During the payment, a node crashes after each of its first actions in turn. */
export const TRIPPED: readonly string[] = NODES.flatMap((node) =>
  upTo(node === 'c1' ? 8 : 5).map((actions) => `[trip ${node} ${actions}], ${PAID}`),
);

const MIRROR: { readonly [name: string]: string } = {
  valley: 'hill',
  ann: 'dora',
  ben: 'eli',
  hill: 'valley',
  dora: 'ann',
  eli: 'ben',
};

/**
 * A coordinator may always ask the hill first, so each scene that delivers single messages is repeated with the two
 * shards swapped.
 */
export const bothWays = (scenes: readonly Scene[]): Scene[] => [
  ...scenes,
  ...scenes
    .filter((scene) => /\b(?:pass|round) /.test(scene))
    .map((scene) => scene.replaceAll(/\w+/g, (word) => MIRROR[word] ?? word)),
];
