/** Which layers are at fault: the learner's go into reference nodes, a few at a time, and the same is played again. */

/** Plays again with these layers of the learner's, and the reference's in all other places. */
type Fails<Layer> = (layers: readonly Layer[]) => Promise<boolean>;

export interface Suspects<Layer> {
  readonly layers: readonly Layer[];
  /**
   * `alone`: each of them fails without the others. `together`: they fail only together. `unsure`: the failure did not
   * come again.
   */
  readonly how: 'alone' | 'together' | 'unsure';
}

const pairsOf = <Layer>(layers: readonly Layer[]): (readonly [Layer, Layer])[] =>
  layers.flatMap((one, index) => layers.slice(index + 1).map((other) => [one, other] as const));

/**
 * For runs that are quick and always the same. One layer at a time names both of two faults; to take one at a time out
 * of a failing node does not, because the other fault is still there.
 */
export const suspectsOneByOne = async <Layer>(
  layers: readonly Layer[],
  fails: Fails<Layer>,
): Promise<Suspects<Layer>> => {
  if (layers.length === 1) return { layers, how: 'alone' };
  const alone: Layer[] = [];
  for (const layer of layers) if (await fails([layer])) alone.push(layer);
  if (alone.length > 0) return { layers: alone, how: 'alone' };
  for (const pair of pairsOf(layers)) {
    if (await fails(pair)) return { layers: pair, how: 'together' };
  }
  return { layers, how: 'together' };
};

/** For runs that take long and can differ: names one layer after few runs, and says if it is not sure. */
export const suspectsByHalves = async <Layer>(
  layers: readonly Layer[],
  fails: Fails<Layer>,
): Promise<Suspects<Layer>> => {
  let left = layers;
  while (left.length > 1) {
    const half = left.slice(0, Math.ceil(left.length / 2));
    left = (await fails(half)) ? half : left.slice(half.length);
  }
  if (await fails(left)) return { layers: left, how: 'alone' };
  return { layers, how: (await fails(layers)) ? 'together' : 'unsure' };
};
