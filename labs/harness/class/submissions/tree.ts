/**
 * Lists the files of one commit in a student's clone. Nothing is checked out, and each file is read only when it is
 * needed.
 */
import type { Clone } from './clone.ts';
import { type Entry, isIgnored, LINK_REFUSAL, pathOf, refused } from './contents.ts';

const LINK_MODE = '120000';

/** @throws Error with git's own reason. */
export const treeEntries = async (clone: Clone, commit: string): Promise<readonly Entry[]> => {
  const listing = (await clone.ask('ls-tree', '-r', '-z', '--long', commit)).toString();
  return listing.split('\0').flatMap((line): Entry | [] => {
    const [, mode, blob = '', size, name = ''] =
      /^(\d+) blob (\w+) +(\S+)\t(.+)$/s.exec(line) ?? [];
    const path = pathOf(name);
    if (path === '' || isIgnored(path)) return [];
    if (mode === LINK_MODE) return refused(path, LINK_REFUSAL);
    // Git checks out no such name, but a tree that was made by hand can have it.
    if (path.split('/').includes('..')) return refused(path, 'its name leads out of the clone');
    return { path, blob, bytes: Number(size) || 0, read: (bytesMax) => clone.read(blob, bytesMax) };
  });
};
