/**
 * The shapes of the simulator's network partitions: Jepsen's partition specs, and one-way cuts. Each function takes the
 * nodes in a random order, and returns which of them cannot reach which.
 */
import type { Cut } from './plan.ts';

const apart = (left: readonly number[], right: readonly number[]): Cut[] => [
  { from: left, to: right },
  { from: right, to: left },
];

/** Splits the first `size` nodes from the others. */
export const halves = (order: readonly number[], size: number): Cut[] =>
  apart(order.slice(0, size), order.slice(size));

/** Cuts one node off from all others. */
export const alone = (order: readonly number[]): Cut[] => halves(order, 1);

/** Cuts a third of the nodes off from the rest, rounded down but at least one node. */
export const minorityThird = (order: readonly number[]): Cut[] =>
  halves(order, Math.max(1, Math.floor(order.length / 3)));

/**
 * Each node reaches a different majority: the nodes form a ring, and each reaches its nearest neighbours. A ring of up
 * to three nodes would cut nothing, so there one pair is cut instead.
 */
export const majoritiesRing = (order: readonly number[]): Cut[] => {
  const count = order.length;
  const reach = Math.floor((Math.floor(count / 2) + 1) / 2);
  const cuts = order.flatMap((node, at) => {
    const unheard = order.filter((_, other) => {
      const distance = Math.abs(other - at);
      return Math.min(distance, count - distance) > reach;
    });
    return unheard.length === 0 ? [] : [{ from: unheard, to: [node] }];
  });
  return cuts.length > 0 ? cuts : apart(order.slice(0, 1), order.slice(1, 2));
};

/** The first `size` nodes cannot send to the others, but still receive from them. */
export const oneWay = (order: readonly number[], size: number): Cut[] => [
  { from: order.slice(0, size), to: order.slice(size) },
];
