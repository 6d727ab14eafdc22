/** The reference set of lab 18 (CRDTs): an observed-remove set with a version vector in place of tombstones. */
import type { SetState } from '../given.ts';
import { maxOf, replicaOf, type DataType } from './state-based.ts';

/** A tag that a replica has seen, and no longer has, is removed. */
const hasRemoved = ({ live, seen }: SetState, tag: string): boolean => {
  const [name = '', count] = tag.split('.');
  return !(tag in live) && Number(count) <= (seen[name] ?? 0);
};

export const SET: DataType<SetState, { kind: 'add' | 'remove'; item: string }, string[]> = {
  initial: { live: {}, seen: {} },
  update({ live, seen }, { kind, item }, self) {
    // An add also replaces the older tags of its item.
    const others = Object.fromEntries(Object.entries(live).filter(([, each]) => each !== item));
    if (kind === 'remove') return { live: others, seen };
    const count = (seen[self] ?? 0) + 1;
    return { live: { ...others, [`${self}.${count}`]: item }, seen: { ...seen, [self]: count } };
  },
  merge: (a, b) => ({
    live: Object.fromEntries(
      Object.entries({ ...a.live, ...b.live }).filter(
        ([tag]) => !hasRemoved(a, tag) && !hasRemoved(b, tag),
      ),
    ),
    seen: maxOf(a.seen, b.seen),
  }),
  read: ({ live }) => [...new Set(Object.values(live))].sort(),
};

export const replica = replicaOf(SET);
