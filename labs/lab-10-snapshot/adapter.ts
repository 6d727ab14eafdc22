/**
 * The adapter of lab 10 (snapshots): builds the node's snapshot layer from the learner's `save` and `load`.
 *
 * The reference serializes the node's state. `save` and `load` keep this string in a folder of their own, beside the
 * node's snapshot. They choose the files in that folder, so no other code knows which file is an older generation.
 */
import { readdirSync } from 'node:fs';
import { Fault, messageOf } from '#contracts/faults.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type {
  CoordinationState,
  CreateSnapshot,
  Snapshot,
  SnapshotStatus,
  SnapshotStore,
} from '#contracts/snapshot.ts';
import { otherFault } from '#reference/host/snapshot-file.ts';
import { create as createReference } from '#reference/layers/snapshot/snapshot.ts';
import type { Adapter } from '../checkpoint.ts';
import { openFolder } from './folder.ts';
import { killerOf } from './killing.ts';
import { functionsOf, wordsOf, type Functions } from './parts.ts';

/** Whether an error comes from the operating system, as for a full disk or a folder that cannot be written. */
const isOfSystem = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && 'syscall' in error;

const createStore = (
  { save, load }: Functions,
  reference: Pick<Snapshot, 'encode' | 'decode'>,
  path: string,
): SnapshotStore => {
  const folder = `${path}.lab-10`;
  let reached = (_call: string): void => {};
  const disk = openFolder(folder, (call) => reached(call));

  const read = (): Outcome<CoordinationState, SnapshotStatus> => {
    const text = load(disk);
    if (typeof text === 'string') return reference.decode(new TextEncoder().encode(text));
    if (readdirSync(folder).length === 0) return refused('none', `there is no file in ${folder}`);
    return refused('damaged', `load of lab 10 gives ${wordsOf(text)} for the files in ${folder}`);
  };

  return {
    async read(generation) {
      if (generation === 'current') return read();
      return refused('none', 'load of lab 10 looks for older generations by itself');
    },
    async load() {
      const found = read();
      return found.ok ? accepted({ state: found.value, generation: 'current' }) : found;
    },
    // This method is not async, so that an error in the learner's code is thrown at once. That stops the node in a
    // graft (a run of the learner's layer in a real node). An error of the system, such as a full disk, only rejects
    // the promise.
    save(state) {
      const found = read();
      if (found.ok && found.value.owner !== state.owner) {
        return Promise.reject(otherFault(folder, found.value.owner));
      }
      if (!found.ok && found.status === 'newer_version') {
        return Promise.reject(new Fault('snapshot_newer', found.reason));
      }
      reached = killerOf(path);
      try {
        save(disk, new TextDecoder().decode(reference.encode(state)));
        return Promise.resolve();
      } catch (cause) {
        if (!isOfSystem(cause)) throw cause;
        const message = `the snapshot in ${folder} cannot be written: ${messageOf(cause)}`;
        return Promise.reject(new Fault('store_failed', message, { cause }));
      }
    },
    sweep: () => Promise.resolve(0),
  };
};

export const adapter: Adapter = (parts) => {
  const create: CreateSnapshot = (options) => {
    const reference = createReference(options);
    return { ...reference, storeAt: (path) => createStore(functionsOf(parts), reference, path) };
  };
  return { snapshot: create };
};
