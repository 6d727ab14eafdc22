/** Computes which nodes of a simulated gossip network are connected, from the initial connections and the steps. */
import { pairName } from '../world/network.ts';
import type { Play } from './run.ts';
import type { Name } from './step.ts';
import { pairsOf } from './draw.ts';

/** Returns the pairs of nodes that are connected at the start. */
export const initialLinks = ({
  names,
  apart = [],
}: Pick<Play, 'names' | 'apart'>): readonly (readonly [Name, Name])[] => {
  const strangers = new Set(apart.map((pair) => pairName(...pair)));
  return pairsOf(names).filter((pair) => !strangers.has(pairName(...pair)));
};

/** Returns the nodes that each node can reach at the end, directly or through others. Each node reaches itself. */
export const reachable = (
  play: Pick<Play, 'names' | 'steps' | 'apart'>,
): ReadonlyMap<string, ReadonlySet<string>> => {
  const { names, steps } = play;
  const linked = new Set(initialLinks(play).map((pair) => pairName(...pair)));
  for (const step of steps) {
    const [verb, left = '', right = ''] = step.split(' ');
    if (verb === 'part') linked.delete(pairName(left, right));
    if (verb === 'meet') linked.add(pairName(left, right));
  }
  return new Map(
    names.map((name) => {
      const reached = new Set<string>([name]);
      for (const each of reached) {
        for (const other of names) if (linked.has(pairName(each, other))) reached.add(other);
      }
      return [name, reached];
    }),
  );
};
