/**
 * The table of checks 15.1 to 15.11 of lab 15 (Raft). Each has its own laws (properties), its scenes (fixed schedules)
 * and its random schedules.
 */
import type { CheckDefinition } from '#checkpoint';
import type { RaftRun, Schedule } from '#labs/harness/raft-world/run.ts';
import { repairFigure } from './figure.ts';
import { returnsEffects } from './judge.ts';
import { executesOnce } from './laws/clients.ts';
import * as commits from './laws/commits.ts';
import * as elections from './laws/elections.ts';
import { inRaft, inService, type Law } from './laws/law.ts';
import * as logs from './laws/logs.ts';
import * as storage from './laws/storage.ts';
import * as timers from './laws/timers.ts';
import type { Nemesis } from './nemesis.ts';
import * as scenes from './scenes.ts';
import type { Walks } from './walks.ts';

type Definition = CheckDefinition<Schedule, RaftRun>;

export interface Task extends Pick<
  Definition,
  'id' | 'law' | 'points' | 'place' | 'after' | 'figure' | 'figureInputs'
> {
  /**
   * The part of the learner's code that runs. The default is Raft alone. With `service`, the learner's service runs on
   * the reference's Raft.
   */
  readonly subject?: 'service' | 'both';
  readonly laws: readonly Law[];
  readonly scenes: readonly Schedule[];
  readonly nemesis?: Nemesis;
  /**
   * A replay token contains the index of its input. These scenes and the walks come after the schedules of the nemesis,
   * so that they do not shift those indexes.
   */
  readonly lastScenes?: readonly Schedule[];
  readonly walks?: Walks;
  /** What the schedules contain, for the message of a pass. */
  readonly tried: string;
  /** A departure from figure 2 that breaks no property. It costs no points. */
  readonly probe?: {
    readonly name: string;
    readonly text: string;
    readonly scene: Schedule;
    readonly law: Law;
  };
}

export const TASKS: readonly Task[] = [
  {
    id: '15.1',
    law: 'A cluster elects a leader, and keeps it',
    points: 8,
    place: inRaft('onElectionTimeout'),
    laws: [returnsEffects],
    scenes: scenes.CALM,
    tried: 'no faults',
  },
  {
    id: '15.2',
    law: 'A term has at most one leader, and the newest term wins',
    points: 10,
    place: inRaft('onRequestVote'),
    after: ['15.1'],
    laws: [
      elections.followsNewerTerm,
      elections.rejectsOlderTerm,
      elections.oneVote,
      elections.keepsVote,
      elections.electedByMajority,
      elections.speaksInItsRole,
    ],
    scenes: scenes.RIVALS,
    nemesis: { runs: 6, echoes: true },
    tried: 'rival candidates, and late and doubled messages',
  },
  {
    id: '15.3',
    law: 'After the faults end, there is a leader again',
    points: 8,
    place: inRaft('onElectionTimeout'),
    after: ['15.1'],
    laws: [timers.keepsATimer, timers.timesOut, timers.waitsForTimeout, elections.grantsToEqualLog],
    scenes: scenes.FAULTS,
    nemesis: { runs: 4, goal: 'leader' },
    tried: 'partitions and stopped servers',
  },
  {
    id: '15.4',
    law: 'A term and a vote survive a restart',
    points: 6,
    place: inRaft('start'),
    after: ['15.1'],
    laws: [storage.storesVote, storage.restoresVote, storage.keepsStored],
    scenes: scenes.RESTARTS,
    nemesis: { runs: 4, restarts: true, echoes: true },
    tried: 'restarts',
  },
  {
    id: '15.5',
    law: "Every follower ends up with the leader's log",
    points: 10,
    place: inRaft('onAppendEntries'),
    after: ['15.1'],
    laws: [
      storage.restoresLog,
      logs.leaderAppendsOnly,
      logs.sendsItsLog,
      logs.checksConsistency,
      logs.copiesLeader,
    ],
    scenes: scenes.REPAIRS,
    tried: 'missing entries, wrong tails and figure 7',
    ...repairFigure,
  },
  {
    id: '15.6',
    law: 'No late or doubled message and no restart damages a log',
    points: 8,
    place: inRaft('onAppendEntries'),
    after: ['15.1', '15.5'],
    laws: [logs.deletesOnlyConflicts, storage.storesLog],
    scenes: scenes.ECHOES,
    nemesis: { runs: 4, load: 'commands', echoes: true, goal: 'logs' },
    lastScenes: scenes.UNCOMMITTED_ECHOES,
    tried: 'copies of old requests and replies',
  },
  {
    id: '15.7',
    law: 'Only a candidate with an up-to-date log gets a vote',
    points: 6,
    place: inRaft('onRequestVote'),
    after: ['15.1', '15.5'],
    laws: [elections.statesItsLog, elections.electionRestriction, elections.grantsToNewerLog],
    scenes: scenes.CANDIDATES,
    tried: 'shorter, longer, older and newer logs',
    probe: {
      name: 'new-term-restarts-timer',
      text: 'a candidate that cannot win delays all other elections',
      scene: scenes.HOPELESS_CANDIDATE,
      law: timers.timesOutAsInFigure2,
    },
  },
  {
    id: '15.8',
    law: 'A commit needs a majority, and all apply the log in order',
    points: 9,
    place: inRaft('advanceCommitIndex'),
    after: ['15.1', '15.5'],
    laws: [commits.commitsByMajority, commits.followsCommit, commits.appliesInOrder],
    scenes: scenes.COMMITS,
    tried: 'minorities, late replies and wrong tails',
    probe: {
      name: 'commits-beyond-request',
      text: 'a follower is safe only if a request has all entries',
      scene: scenes.SHORT_REQUEST,
      law: commits.followsCommit,
    },
  },
  {
    id: '15.9',
    law: 'No later leader overwrites a committed entry',
    points: 7,
    place: inRaft('advanceCommitIndex'),
    after: ['15.1', '15.5', '15.8'],
    laws: [commits.commitsOwnTerm, commits.leaderCompleteness],
    scenes: scenes.FIGURE_8,
    nemesis: { runs: 6, load: 'commands', restarts: true, echoes: true, goal: 'applied' },
    lastScenes: [...scenes.COMMAND_BEFORE_REPLY, scenes.REPEATED_CANDIDATE],
    walks: { runs: 34, load: 'commands' },
    tried: 'figure 8, many leaders, and messages in any order',
  },
  {
    id: '15.10',
    law: 'A retried payment takes effect once, and gets its answer',
    points: 8,
    place: inService('apply'),
    subject: 'service',
    laws: [executesOnce],
    scenes: scenes.RETRIES,
    tried: "lost answers and late requests, on the reference's Raft",
  },
  {
    id: '15.11',
    law: 'The history of the clients is linearizable',
    points: 8,
    place: inService('request'),
    after: ['15.1', '15.5', '15.8', '15.10'],
    subject: 'both',
    laws: [],
    scenes: scenes.READS,
    nemesis: { runs: 8, load: 'clients', restarts: true, echoes: true, goal: 'answers' },
    lastScenes: scenes.UNCONFIRMED_READS,
    walks: { runs: 14, load: 'clients' },
    tried: 'three clients and every kind of fault',
  },
];
