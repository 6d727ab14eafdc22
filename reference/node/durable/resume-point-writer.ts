/**
 * Advances the node's resume point (`resume-point.ts`) while records arrive, and checks the stored records that the
 * node skipped at start because the point covers them.
 *
 * The node's own records are checked first, and the node signs nothing until that is done. Then the hashes of all
 * records are summed, and compared with the point's tally (count and checksum). If a record is missing or has changed,
 * the point is deleted and the node stops, because it has announced to its peers that it holds these records. The next
 * start reads all records, and gets the lost ones from peers.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { EffectRunner } from './effect-runner.ts';
import { advancePoint, DROP_POINT, type Packers, type ResumePoint } from './resume-point.ts';
import type { RecordStore } from './record-store.ts';
import type { Events } from '../operator/events.ts';
import { isLedger } from '../topics/policies.ts';

/** The number of own records that are checked before the check yields to other work. */
const SLICE_RECORDS = 512;

export interface ResumePointWriterOptions extends Packers {
  readonly self: Did;
  readonly host: Pick<Host, 'store' | 'log'>;
  readonly store: Pick<RecordStore, 'arrivals' | 'tallies' | 'isIntact' | 'holds'>;
  /** The point from which the node started. Undefined if it read all records. */
  readonly point: ResumePoint | undefined;
  /** The number of records in a page. The point advances when this many records have arrived after it. */
  readonly pageRecords: number;
  readonly write: EffectRunner['write'];
  readonly events: Pick<Events, 'emit' | 'watch'>;
}

export interface ResumePointWriter {
  /** Advances the point if it is behind, and begins the check. Call it when the node starts. */
  start(): void;
  /** Whether the node started from a point, and has not checked all records before it. */
  isChecking(): boolean;
  /** Begins the check unless it has begun. Resolves when the check ends, with false if the store is damaged. */
  check(): Promise<boolean>;
  /**
   * Calls `run` once the node's own records are checked, immediately if they already are. If the check fails, it calls
   * `lost` with a `Fault` instead. It does not begin the check of the other records.
   */
  whenOwnChecked(run: () => void, lost: (error: Error) => void): void;
  stop(): void;
}

export const createResumePointWriter = (options: ResumePointWriterOptions): ResumePointWriter => {
  const { self, host, store, gossips, write, events, pageRecords, point: resumed } = options;
  const packers: Packers = { content: options.content, gossips, ledger: options.ledger };
  let point = resumed;
  /** Becomes false if some arrivals could not be packed into a page, because a later page would leave a gap. */
  let canMove = true;
  let unchecked: 'own' | 'others' | undefined = resumed && 'own';
  let ownCheck: Promise<void> | undefined;
  let wholeCheck: Promise<boolean> | undefined;
  let isStopped = false;

  const move = (): void => {
    const arrivals = store.arrivals(pageRecords);
    if (!arrivals || !canMove) return;
    const moved = advancePoint(packers, point, arrivals, store.tallies().founding, pageRecords);
    canMove = moved !== undefined;
    if (!moved) return;
    ({ point } = moved);
    // The error can be ignored here: a failed commit stops the node, and is reported elsewhere.
    write(moved.writes).catch(() => undefined);
  };

  events.watch(({ event }) => {
    if (event === 'delivered') move();
  });

  /** Lets other work run. Unlike a timer, a read keeps the process alive, and fails when the store is closed. */
  const pause = async (): Promise<void> => {
    for await (const _ of host.store.load('format')) return;
  };

  const checkOwn = async (): Promise<void> => {
    for (const [topic, { knowledge }] of gossips) {
      const ids = isLedger(topic) ? knowledge.run(self, 1, knowledge.clock().get(self) ?? 0) : [];
      // The store is sorted by id, so in this order it unpacks each of its blocks only once.
      for (const [index, id] of ids.toSorted().entries()) {
        if (index % SLICE_RECORDS === 0) await pause();
        if (knowledge.has(id) && !store.isIntact(id))
          throw new Error(`own record ${id} is damaged or missing`);
      }
    }
    unchecked = 'others';
  };

  const checkOthers = async (tally: ResumePoint['tally']): Promise<boolean> => {
    if (!(await store.holds(tally))) throw new Error('a record is damaged or missing');
    unchecked = undefined;
    host.log('debug', 'store_checked', { records: tally.records });
    return true;
  };

  /**
   * Deletes the point and stops the node. If the node has already stopped, that is why the check failed, and the point
   * stays.
   */
  const fail = async (cause: unknown): Promise<never> => {
    if (isStopped) throw new Fault('node_not_running', 'the node has stopped');
    canMove = false;
    const reason = `the store has lost something: ${messageOf(cause)}. Start the node again, or repeat the command. It then reads all records. Peers can send the lost ones`;
    await write([DROP_POINT]);
    events.emit({ event: 'failed', reason });
    throw new Fault('store_failed', reason, { cause });
  };

  const ownChecked = (): Promise<void> => (ownCheck ??= checkOwn().catch(fail));

  const allChecked = ({ tally }: ResumePoint): Promise<boolean> =>
    (wholeCheck ??= ownChecked()
      .then(() => checkOthers(tally).catch(fail))
      .catch(() => false));

  return {
    start() {
      move();
      if (resumed) void allChecked(resumed);
    },
    isChecking: () => unchecked !== undefined,
    check: () => (resumed ? allChecked(resumed) : Promise.resolve(true)),
    whenOwnChecked(run, lost) {
      if (unchecked === 'own') ownChecked().then(run, lost);
      else run();
    },
    stop: () => void (isStopped = true),
  };
};
