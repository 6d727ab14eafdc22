/** The goal of 02.8 tells a buffer that grows from one that is reserved in advance. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { nodeMeter, setMemoryMeter } from '#labs/harness/checks/memory.ts';
import { drawFor } from '#labs/harness/grading/target.ts';
import { priceCheck } from '#labs/lab-02-frames/checks/prices.ts';
import * as growing from '#solutions/lab-02-frames/frames.ts';
import * as reserving from '#solutions/lab-02-frames/wheats/by-hints-2/frames.ts';

const slows = priceCheck.inputs(drawFor(priceCheck, { seed: '1', ownSeed: '1' }));

const meetsGoal = (frames: object): boolean => {
  const announced = slows.at(-1);
  return priceCheck.goal!([priceCheck.observe({ frames }, announced)], [announced]).isMet;
};

/** Keeps 16 MiB alive until the first reading is over, as the engine can do with the garbage of earlier code. */
const freeOtherMemoryLate = (): void => {
  const other = [new Uint8Array(16 * 2 ** 20)];
  const usedBytes = (): number => {
    const bytes = nodeMeter.usedBytes();
    other.length = 0;
    return bytes;
  };
  setMemoryMeter({ ...nodeMeter, usedBytes }, () => {});
  onTestFinished(() => setMemoryMeter(nodeMeter, () => {}));
};

describe.each([
  { name: 'growing', frames: growing, isMet: true },
  { name: 'reserving', frames: reserving, isMet: false },
])('a $name buffer', ({ frames, isMet }) => {
  it(`meets the goal: ${isMet}`, () => {
    expect(meetsGoal(frames)).toBe(isMet);
  });

  it('gets the same answer if other memory is freed during the measurement', () => {
    freeOtherMemoryLate();
    expect(meetsGoal(frames)).toBe(isMet);
  });
});

it.each(['waiting', 'idle'])('fails no %s decoder for memory that other code frees', (name) => {
  const slow = slows.find((each) => (each as { case: string }).case === name);
  freeOtherMemoryLate();
  expect(priceCheck.judge(slow, priceCheck.observe({ frames: growing }, slow))).toBeUndefined();
});

it.each([
  { yours: 70_000, shown: 'under 100 MiB' },
  { yours: 2 ** 18, shown: '250 MiB' },
])('shows $yours bytes for each of 1 000 peers as $shown', ({ yours, shown }) => {
  const price = { yours, reference: 3_000 };
  expect(priceCheck.proves(1, [price], [slows.at(-1)])).toContain(
    `this code holds ${shown}, reference under 100 MiB`,
  );
});
