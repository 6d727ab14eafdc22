/** The protocols on which `explore` is tested and measured. */
import { commit } from './commit.ts';
import { lease } from './lease.ts';
import { paxos } from './paxos.ts';
import { register } from './register.ts';
import type { Sample } from './sample.ts';
import { set } from './set.ts';
import { shard } from './shard.ts';
import { snapshot } from './snapshot.ts';
import { swim } from './swim.ts';

/** A search should find every mistake of these samples, and no failure in a correct variant. */
export const SAMPLES: readonly Sample[] = [
  register,
  commit,
  set,
  paxos,
  lease,
  swim,
  snapshot,
  shard,
];
