/**
 * The writer of the resume point (`resume-point.ts`): moves it on while records arrive, and checks the records that a
 * start did not read.
 *
 * The own records are checked first, and nothing is signed before that. Then the hashes of all records are summed, and
 * compared with the tally of the point. If anything is missing or has changed, the point is dropped and the node ends:
 * it has announced to peers that it holds these records. The next start reads all records, and gets the lost ones from
 * peers.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { EffectRunner } from './effect-runner.ts';
import { advancePoint, DROP_POINT, type Packers, type ResumePoint } from './resume-point.ts';
import type { RecordStore } from './record-store.ts';
import type { Events } from '../operator/events.ts';
import { isLedger } from '../topics/policies.ts';

/** Own records that are checked before other work gets its turn. */
const SLICE_RECORDS = 64;

export interface ResumePointWriterOptions extends Packers {
  readonly self: Did;
  readonly host: Pick<Host, 'store' | 'log'>;
  readonly store: Pick<RecordStore, 'arrivals' | 'tallies' | 'stored' | 'holds'>;
  /** The point from which the node started. */
  readonly point: ResumePoint | undefined;
  /** The point moves when so many records have arrived after it. */
  readonly pageRecords: number;
  readonly write: EffectRunner['write'];
  readonly events: Pick<Events, 'emit' | 'watch'>;
}

export interface ResumePointWriter {
  /** The node starts: moves the point if it is behind, and begins the check. */
  start(): void;
  /** Whether the node started from a point, and has not checked all records before it. */
  isChecking(): boolean;
  /** Begins the check if need be. Resolves at its end, to false if the store is damaged. */
  check(): Promise<boolean>;
  /** Calls `run` when the own records are checked: at once if they are. Otherwise `lost` gets a Fault. */
  whenOwnChecked(run: () => void, lost: (error: Error) => void): void;
  stop(): void;
}

export const createResumePointWriter = (options: ResumePointWriterOptions): ResumePointWriter => {
  const { self, host, store, gossips, write, events, pageRecords, point: resumed } = options;
  const packers: Packers = { content: options.content, gossips, ledger: options.ledger };
  let point = resumed;
  /** False after arrivals that no page has: a later page would leave a gap. */
  let canMove = true;
  let unchecked: 'own' | 'others' | undefined = resumed && 'own';
  let checks: { readonly own: Promise<void>; readonly all: Promise<boolean> } | undefined;
  let isStopped = false;

  const move = (): void => {
    const arrivals = store.arrivals(pageRecords);
    if (!arrivals || !canMove) return;
    const moved = advancePoint(packers, point, arrivals, store.tallies().founding, pageRecords);
    canMove = moved !== undefined;
    if (!moved) return;
    ({ point } = moved);
    // A store that fails ends the node, and reports that itself.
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
      for (const [index, id] of ids.entries()) {
        if (index % SLICE_RECORDS === 0) await pause();
        if (knowledge.has(id) && !store.stored(id))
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

  /** Ends the node, unless it has ended: then that was the reason. */
  const fail = async (cause: unknown): Promise<never> => {
    if (isStopped) throw new Fault('node_not_running', 'the node has stopped');
    canMove = false;
    const reason = `the store has lost something: ${messageOf(cause)}. Start the node again, or repeat the command. It then reads all records. Peers can send the lost ones`;
    await write([DROP_POINT]);
    events.emit({ event: 'failed', reason });
    throw new Fault('store_failed', reason, { cause });
  };

  const checksOf = ({ tally }: ResumePoint): NonNullable<typeof checks> => {
    if (checks) return checks;
    const own = checkOwn().catch(fail);
    const all = own.then(() => checkOthers(tally).catch(fail)).catch(() => false);
    return (checks = { own, all });
  };

  return {
    start() {
      move();
      if (resumed) checksOf(resumed);
    },
    isChecking: () => unchecked !== undefined,
    check: () => (resumed ? checksOf(resumed).all : Promise.resolve(true)),
    whenOwnChecked(run, lost) {
      if (resumed && unchecked === 'own') checksOf(resumed).own.then(run, lost);
      else run();
    },
    stop: () => void (isStopped = true),
  };
};
