/**
 * Takes the newcomers of a simulation with churn from an empty store to their first payment, with the steps that people
 * take in a real cooperative:
 *
 * 1. The node of the newcomer starts with the founding document, which does not name its key, and gets no records.
 * 2. The steward proposes a grant of credit for the newcomer, and votes for it.
 * 3. The members now serve the node. When it has caught up, the newcomer pays.
 *
 * A crash can undo a step. So a periodic review reads from the nodes which step is next.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { Cluster, NodePlace } from './cluster.ts';
import { grantFor, TOPIC } from './founding.ts';
import type { FaultAction } from './nemesis/plan.ts';

/** Time between two reviews. It is also the precision of `catchUpMs`. */
const REVIEW_MS = 100;

type Join = Extract<FaultAction, { do: 'join' }>;

/** How far the newcomers of one run have come. */
export interface Arrivals {
  readonly joined: number;
  /** Newcomers whose node held every record that was acknowledged before they joined, except records that are gone. */
  readonly caughtUp: number;
  /** The median and the longest time from joining to catching up. Undefined if no newcomer caught up. */
  readonly catchUpMs: { readonly median: number; readonly all: number } | undefined;
  readonly paid: number;
}

export interface NewcomersOptions {
  readonly cluster: Cluster;
  /** Calls `run` later, between two steps of the simulation. */
  readonly later: (delayMs: number, run: () => void) => void;
  /** The records that no remaining node can get. */
  readonly gone: () => ReadonlySet<RecordId>;
}

export interface Newcomers {
  /** A newcomer joins now. */
  add(join: Join): void;
  /** Whether the newcomer at this place has caught up and has credit. */
  isReady(index: number): boolean;
  haveAllPaid(): boolean;
  arrivals(): Arrivals;
}

interface Newcomer {
  readonly place: NodePlace;
  readonly join: Join;
  readonly joinedAtMs: number;
  /** The records that were acknowledged before it joined. */
  readonly backlog: readonly RecordId[];
  catchUpMs: number | undefined;
}

const workingNodeOf = ({ node, failed }: NodePlace): Node | undefined =>
  failed ? undefined : node;

const hasCreditOn = (node: Node, { did }: NodePlace): boolean => node.credit(TOPIC, did).limit > 0n;

const isReady = ({ place, catchUpMs }: Newcomer): boolean => {
  const node = workingNodeOf(place);
  return node !== undefined && catchUpMs !== undefined && hasCreditOn(node, place);
};

const hasPaid = ({ place: { node, did } }: Newcomer): boolean =>
  node !== undefined && node.knowledge(TOPIC).clock().has(did);

/** Gives a function that takes the steward's next step towards credit for these places: a proposal, or the vote. */
const createAdmission = (steward: NodePlace): ((places: readonly NodePlace[]) => void) => {
  /** The node that has not answered the last step. After a crash, the steward has another node. */
  let busy: Node | undefined;
  return (places) => {
    const node = workingNodeOf(steward);
    if (node === undefined || node === busy) return;
    const grants = places
      .filter((each) => !hasCreditOn(node, each))
      .map(({ did }) => grantFor(did));
    if (grants.length === 0) return;
    const { council } = node;
    const [open] = council.view().open;
    const step = open ? council.vote(open.record.id) : council.propose({ kind: 'grant', grants });
    const answered = (): void => {
      if (busy === node) busy = undefined;
    };
    busy = node;
    // If the step is refused or the store fails, a later review repeats the step.
    void step.then(answered, answered);
  };
};

export const createNewcomers = ({ cluster, later, gone }: NewcomersOptions): Newcomers => {
  const { scheduler, honest, acknowledged } = cluster;
  const newcomers: Newcomer[] = [];
  const admit = createAdmission(honest[0]!);

  const hasCaughtUp = ({ place, backlog }: Newcomer): boolean => {
    const knowledge = workingNodeOf(place)?.knowledge(TOPIC);
    if (!knowledge) return false;
    const excused = gone();
    return backlog.every((id) => knowledge.has(id) || excused.has(id));
  };

  const review = (): void => {
    admit(newcomers.map(({ place }) => place));
    for (const newcomer of newcomers) {
      const { place, join, joinedAtMs } = newcomer;
      if (newcomer.catchUpMs === undefined && hasCaughtUp(newcomer)) {
        newcomer.catchUpMs = scheduler.now() - joinedAtMs;
      }
      if (hasPaid(newcomer) || place.unanswered > 0 || !isReady(newcomer)) continue;
      cluster.pay(join.node, join.to, BigInt(join.amount));
    }
    later(REVIEW_MS, review);
  };

  return {
    add(join) {
      if (newcomers.length === 0) later(REVIEW_MS, review);
      newcomers.push({
        place: honest[join.node]!,
        join,
        joinedAtMs: scheduler.now(),
        backlog: [...acknowledged],
        catchUpMs: undefined,
      });
    },
    isReady: (index) => newcomers.some((each) => each.place.index === index && isReady(each)),
    haveAllPaid: () => newcomers.every(hasPaid),
    arrivals() {
      const timesMs = newcomers
        .flatMap(({ catchUpMs }) => catchUpMs ?? [])
        .sort((left, right) => left - right);
      const median = timesMs[Math.floor((timesMs.length - 1) / 2)];
      return {
        joined: newcomers.length,
        caughtUp: timesMs.length,
        catchUpMs: median === undefined ? undefined : { median, all: timesMs.at(-1)! },
        paid: newcomers.filter(hasPaid).length,
      };
    },
  };
};
