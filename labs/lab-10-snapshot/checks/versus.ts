/** Two correct stores do this alike: what `load` gives after a save, with and without a power cut. */
import { comparison, type Comparison } from '#checkpoint';
import { createDisk } from '../disk.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { readerOf } from './cuts.ts';
import { drawState } from './states.ts';

interface VersusInput {
  readonly states: readonly string[];
  /** After each save the power is cut. This chooses what is left. */
  readonly place: number;
}

export const versus: Comparison = comparison<VersusInput>({
  noun: 'run',
  place: { file: 'store.ts', symbol: 'save' },
  inputs: ({ random }) =>
    // Three saves in most runs. In the others, a number in a file or a name gets a second digit.
    Array.from({ length: 20 }, (_, run) => ({
      states: Array.from({ length: run % 5 === 4 ? 11 : 3 }, () =>
        drawState(random, 1 + random.integer(4)),
      ),
      place: random.next(),
    })),
  observe(parts, { states, place }, _others, start = () => parts) {
    const { save } = functionsOf(start());
    const { load } = functionsOf(readerOf(parts, start));
    let image = createDisk().image();
    const costs = { syncs: 0, writes: 0 };
    const points = [
      { at: 'an empty disk', shows: { load: wordsOf(load(createDisk({ image }))) } },
      ...states.map((state, index) => {
        const disk = createDisk({ image });
        save(disk, state);
        for (const step of disk.steps) {
          if (step.startsWith('sync')) costs.syncs += 1;
          if (step.startsWith('write')) costs.writes += 1;
        }
        const images = disk.cut();
        image = images[Math.floor(place * images.length)]!;
        return {
          at: `save number ${index + 1}, then a power cut`,
          shows: { load: wordsOf(load(createDisk({ image }))) },
        };
      }),
    ];
    return { points, costs };
  },
  inputText: ({ states }) => `${states.length} saves, and a power cut after each`,
});
