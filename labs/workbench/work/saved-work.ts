/**
 * Keeps a learner's work on one lab of the workbench under one key of the browser's storage, so that a reset and its
 * earlier copy are one write. Each write first merges what another tab has stored. Work that cannot be written stays in
 * memory.
 */
import type { Slot } from './storage.ts';
import { merged, withRescued, withStub, type Folder, type Work } from './work.ts';

export interface SavedWork {
  readonly work: Work;
  /** Whether closing the page would lose nothing. */
  readonly isSaved: boolean;
  /** Takes in the changes of other tabs. */
  refresh(): void;
  /** Changes the work as this tab last saw it, and tries to save it. */
  change(how: (work: Work) => Work): void;
}

const isFolder = ({ files, seed, stub }: Folder): boolean =>
  [seed, stub, ...Object.values(files)].every((text) => typeof text === 'string');

/** A damaged value becomes a file, so that nothing overwrites it. */
const parse = (text: string, fresh: Work): Work => {
  try {
    const work = JSON.parse(text) as Work;
    const whole = (folder: Folder): Folder => withStub(folder, fresh.files);
    if (isFolder(work) && isFolder(work.earlier ?? work))
      return { ...whole(work), earlier: work.earlier && whole(work.earlier) };
  } catch {
    // The value is no JSON, or has no files.
  }
  return { ...fresh, files: withRescued(fresh.files, 'storage', text) };
};

/** @param fresh The work of a learner who has not begun. */
export const openSavedWork = (slot: Slot, fresh: Work): SavedWork => {
  /** The text that this tab last read or wrote, and its value. */
  let [seen, base]: [string | null, Work] = [null, fresh];
  let work = fresh;

  const pull = (): void => {
    const text = slot.read();
    if (text === seen) return;
    const theirs = text === null ? fresh : parse(text, fresh);
    // If the storage was cleared, this tab has the only copy.
    if (text !== null) work = work === base ? theirs : merged(base, work, theirs);
    [seen, base] = [text, theirs];
  };
  const push = (): void => {
    const text = JSON.stringify(work);
    slot.write(text);
    [seen, base] = [text, work];
  };
  const attempt = (...steps: readonly (() => void)[]): void => {
    try {
      for (const step of steps) step();
    } catch {
      // The storage has refused the access. `isSaved` reports work that is not saved.
    }
  };

  attempt(pull);
  return {
    get work() {
      return work;
    },
    get isSaved() {
      return work === base;
    },
    refresh: () => attempt(pull),
    change(how) {
      work = how(work);
      attempt(pull, push);
    },
  };
};
