/**
 * Measures the cost of the learner's way to save in lab 10 (snapshots), by counting and not by timing: the fsyncs in
 * one save, and the number of generations (saved states) that `load` can find.
 */
import { quietly } from '#labs/harness/checks/quietly.ts';
import { createDisk, type DiskImage } from '../disk.ts';
import { functionsOf } from '../parts.ts';
import { loadFrom, settled, type Start } from './cuts.ts';

export interface Price {
  /** Calls of `sync` and `syncFolder` in one save. */
  readonly syncs: number;
  /**
   * The number of states that `load` finds one after the other, if the file of the state that it found is damaged each
   * time.
   */
  readonly generations: number;
}

const STATES = ['one', 'two', 'three', 'four', 'five', 'six'].map((word) => `state ${word}`);

/** The same disk with one wrong byte in the middle of a file. */
const damaged = ({ names, contents }: DiskImage, file: number): DiskImage => {
  const bytes = new Uint8Array(contents.get(file)!);
  bytes[bytes.length >> 1]! ^= 1;
  return { names, contents: new Map(contents).set(file, bytes) };
};

export const priceOf = (start: Start): Price => {
  const parts = start();
  let disk = createDisk();
  let syncs = 0;
  for (const state of STATES) {
    disk = settled(disk);
    quietly(() => functionsOf(parts).save(disk, state));
    syncs = disk.steps.filter((step) => step.startsWith('sync')).length;
  }
  let image = disk.image();
  let generations = 0;
  const left = new Set(STATES);
  for (;;) {
    const { text } = loadFrom(start(), image);
    if (text === undefined || !left.delete(text)) return { syncs, generations };
    generations += 1;
    const worse = [...new Set(image.names.values())].map((file) => damaged(image, file));
    const next = worse.find((each) => loadFrom(start(), each).text !== text);
    if (!next) return { syncs, generations };
    image = next;
  }
};
