/**
 * Defines how `versus` compares the learner's code with the reference in lab 10 (snapshot). Both must agree on what
 * `load` returns on an empty disk, and after each save that is followed by a power cut.
 */
import { comparison, type Comparison } from '#checkpoint';
import { createDisk } from '../disk.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { readerOf } from './cuts.ts';
import { drawState } from './states.ts';

interface VersusInput {
  readonly states: readonly string[];
  /** A number from 0 to 1 that selects one of the disk states that the power cut after each save can leave. */
  readonly place: number;
}

export const versus: Comparison = comparison<VersusInput>({
  noun: 'run',
  place: { file: 'store.ts', symbol: 'save' },
  inputs: ({ random }) =>
    // Most runs have 3 saves. The others have 11, so that a counter in a file or in a file name reaches two digits.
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
