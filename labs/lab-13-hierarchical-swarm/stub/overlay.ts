/**
 * Overlay: which agents can contact each other.
 *
 * An agent belongs to one group, and a super-peer to one more in each
 * level that it reaches. In every round, each agent contacts one other
 * agent in each of its groups. If one of the two has the update, both
 * have it after the round.
 */
import { todo } from '#checkpoint';
import type {
  Design,
  Group,
  Rank,
} from '#given/lab-13-hierarchical-swarm';

/**
 * These members in groups. There can be a million members, in any
 * order. Their numbers are different, and below a million. `size` is at
 * least 1.
 *
 * 13.1 Each member is in exactly one group. No group has more than
 * `size` members, and there are no more groups than needed.
 *
 * 13.7 Ten times as many members cost about ten times as much work.
 */
export const groups = (
  members: Group,
  size: number,
): readonly Group[] => {
  return todo('13.1');
};

/**
 * 13.2 The super-peers of a group: the members that also take part one
 * level up.
 *
 * There are `count` of them, which is at least 1, or all members if the
 * group is smaller. Each member has the same chance. Nobody can know
 * them before the seed, and the same list with the same ranks gives the
 * same super-peers. The list `group` stays as it is. `rank(agent)` is a
 * random whole number from 0 to 2 ** 32 - 1, which the seed determines.
 */
export const ambassadors = (
  group: Group,
  count: number,
  rank: Rank,
): Group => {
  return todo('13.2');
};

/**
 * The groups of each level, for up to a million agents and for
 * any `design`. The lowest level comes first. Call `groups` and
 * `ambassadors`, so that a slip in one of them costs no points here.
 *
 * 13.3 The lowest level has all agents from 0 to `agents - 1`, in
 * groups of at most `design.size` unless it is the only level. Each
 * higher level has the super-peers of all groups of the level below,
 * once each, and nobody else. They are chosen with `rank`, or with
 * ranks that you derive from it. There are at most three levels.
 *
 * 13.4 An update that begins anywhere reaches everybody within
 * 250 rounds.
 */
export const levels = (
  agents: number,
  design: Design,
  rank: Rank,
): readonly (readonly Group[])[] => {
  return todo('13.3');
};

/**
 * Your decision for 10 000 agents: how large a group is, and how many
 * super-peers it has. One agent in ten crashes.
 *
 * 13.5 A group is cut off if all its super-peers have crashed, or all
 * those of a group above it. On average, at most 1 agent in 2 000 is
 * cut off.
 *
 * 13.6 A site has 100 agents with consecutive numbers. Until 95 %
 * of the running agents have the update, an agent makes at most 3
 * cross-site contacts on average.
 */
export const design = (): Design => {
  return todo('13.5');
};
