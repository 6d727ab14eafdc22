/**
 * The guards of a learner's own node for the two layers that choose their own format on disk: quarantine and snapshot.
 * The reference goes on writing its formats, so a node that starts without the learner's layers finds everything.
 */
import { messageOf } from '#contracts/faults.ts';
import type { CreateQuarantine } from '#contracts/quarantine.ts';
import type { CoordinationState, CreateSnapshot, SnapshotStore } from '#contracts/snapshot.ts';
import { createSnapshotFile } from '#reference/host/snapshot-file.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import type { Reporter } from './reporter.ts';

/**
 * Guards the quarantine. People see the learner's quarantine, which lives in memory. Each start fills it with the items
 * of the reference.
 */
export const guardQuarantine =
  (create: CreateQuarantine): CreateQuarantine =>
  (options) => {
    const own = create({ ...options, read: (id) => structuredClone(options.read(id)) });
    const reference = referenceLayers.quarantine(options);
    return {
      ...reference,
      list: own.list,
      get: own.get,
      count: own.count,
      review: own.review,
      get evicted() {
        return own.evicted;
      },
      begin() {
        const [inbox, stored] = [own.begin(), reference.begin()];
        return {
          added(...given) {
            inbox.added(...structuredClone(given));
            stored.added(...given);
          },
          moved(ids) {
            inbox.moved(ids);
            stored.moved(ids);
          },
          note(...given) {
            inbox.note(...structuredClone(given));
            stored.note(...given);
          },
          close(now) {
            inbox.close(now);
            return stored.close(now);
          },
        };
      },
      drop(now, key) {
        const wasShown = own.drop(now, key) !== undefined;
        return reference.drop(now, key) ?? (wasShown ? [] : undefined);
      },
      restore([...entries]) {
        own.restore(entries);
        return reference.restore(entries);
      },
    };
  };

/**
 * Each snapshot is saved twice, and the learner's copy is read back. A start uses the reference's file, because the
 * learner's folder is out of date if the node has run without this layer.
 */
export const guardSnapshot =
  (create: CreateSnapshot, reporter: Reporter): CreateSnapshot =>
  (options) => {
    const snapshot = referenceLayers.snapshot(options);
    const isSame = (left: CoordinationState, right: CoordinationState): boolean =>
      Buffer.compare(snapshot.encode(left), snapshot.encode(right)) === 0;
    const warn = (symbol: string, what: string): void =>
      reporter.warn(['snapshot', symbol], `${what}; the snapshot of the reference is intact`);

    const storeAt = (path: string): SnapshotStore => {
      const file = createSnapshotFile({ path, snapshot });
      return {
        ...file,
        async save(state) {
          await file.save(state);
          // This makes the folder again, if the learner has deleted it.
          const own = create(options).storeAt?.(path);
          if (!own) return;
          const readBack = async (): Promise<void> => {
            const found = await own.load();
            if (found.ok && isSame(found.value.state, state)) return;
            warn('load', 'does not load the state that it has saved');
          };
          await own
            .save(state)
            .then(readBack)
            .catch((error: unknown) => warn('save', `cannot save and load: ${messageOf(error)}`));
        },
      };
    };
    return { ...snapshot, storeAt };
  };
