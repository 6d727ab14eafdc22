/**
 * Lists the questions about each lab in each version of the paper exam. The answer key of a printed exam must be
 * reproducible, so a version never changes what it generates from a seed. Other questions need a new version.
 */
import type { Random } from '#reference/sim/random.ts';
import { SCHEMA_1, SCHEMA_2, type Schema } from '../files.ts';
import { commitFlaws } from './flaws/commit.ts';
import { forkFlaws } from './flaws/forks.ts';
import { gossipFlaws } from './flaws/gossip.ts';
import { ledgerFlaws } from './flaws/ledger.ts';
import { pullFlaws } from './flaws/pull.ts';
import { askAbout } from './flaws/question.ts';
import { quorumFlaws } from './flaws/quorums.ts';
import { raftFlaws } from './flaws/raft.ts';
import { registerFlaws } from './flaws/register.ts';
import { setFlaws } from './flaws/set.ts';
import { drawerOf, type Drawer, type LabTemplates } from './template.ts';
import * as adapted from './traces/adapted.ts';
import { histories } from './traces/histories.ts';
import { merge } from './traces/merge.ts';
import { recovery } from './traces/recovery.ts';
import { forks } from './version-1/forks.ts';
import { gossip } from './version-1/gossip.ts';
import { ledger } from './version-1/ledger.ts';
import { pull } from './version-1/pull.ts';
import { quorums } from './version-1/quorums.ts';
import { raft } from './version-1/raft.ts';

/** Chooses the two kinds of question that all sheets of an exam have about a lab. */
export type Page = (random: Random) => readonly Drawer[];

export const TEMPLATES_1: ReadonlyMap<string, LabTemplates> = new Map([
  ['lab-05-mini-ledger', ledger],
  ['lab-07-gossip-sync', gossip],
  ['lab-08-pull-protocol', pull],
  ['lab-09-merge-quarantine', forks],
  ['lab-12-swarm-consensus', quorums],
  ['lab-15-replicated-log', raft],
]);

const pageOfVersion1 =
  ({ trace, faults }: LabTemplates): Page =>
  (random) =>
    [trace, random.pick(faults)].map(drawerOf);

export const PAGES: Readonly<Record<Schema, ReadonlyMap<string, Page>>> = {
  [SCHEMA_1]: new Map(Array.from(TEMPLATES_1, ([lab, each]) => [lab, pageOfVersion1(each)])),
  [SCHEMA_2]: new Map<string, Page>([
    ['lab-05-mini-ledger', () => [adapted.ledgerTrace, askAbout(ledgerFlaws)]],
    ['lab-07-gossip-sync', () => [adapted.gossipTrace, askAbout(gossipFlaws)]],
    ['lab-08-pull-protocol', () => [adapted.pullTrace, askAbout(pullFlaws)]],
    ['lab-09-merge-quarantine', () => [adapted.forkTrace, askAbout(forkFlaws)]],
    ['lab-12-swarm-consensus', () => [adapted.quorumTrace, askAbout(quorumFlaws)]],
    ['lab-15-replicated-log', () => [adapted.raftTrace, askAbout(raftFlaws)]],
    ['lab-16-register', () => [histories, askAbout(registerFlaws)]],
    ['lab-17-two-phase-commit', () => [recovery, askAbout(commitFlaws)]],
    ['lab-18-crdts', () => [merge, askAbout(setFlaws)]],
  ]),
};
