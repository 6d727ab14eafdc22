/**
 * Finds the layers at fault after a failure in the capstone. It repeats the failed run with only a few of the learner's
 * layers at a time, and the reference's layers for the rest.
 */

/** Repeats the run with these layers of the learner and the reference's other layers, and returns whether it fails. */
type Fails<Layer> = (layers: readonly Layer[]) => Promise<boolean>;

export interface Suspects<Layer> {
  readonly layers: readonly Layer[];
  /**
   * `alone`: each of the layers fails without the others. `together`: they fail only together. `unsure`: the failure
   * could not be reproduced.
   */
  readonly how: 'alone' | 'together' | 'unsure';
}

const pairsOf = <Layer>(layers: readonly Layer[]): (readonly [Layer, Layer])[] =>
  layers.flatMap((one, index) => layers.slice(index + 1).map((other) => [one, other] as const));

/**
 * Tries each layer alone, and then each pair. It is for runs that are quick and deterministic. If two layers are
 * faulty, trying one at a time finds both. Removing one at a time from the failing node would not, because the other
 * fault would still be there.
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

/**
 * Finds one faulty layer by bisection, and reports if it is not sure. It is for runs that are slow and not
 * deterministic.
 */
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
