/**
 * The command `node stop`: asks the running node to end, and waits until it has.
 *
 * It sends no signal. The process id in `control.json` may belong to another process by then, and on Windows a signal
 * ends a process without closing anything.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Fault } from '#contracts/faults.ts';
import { accepted } from '#contracts/outcome.ts';
import { runningOr } from '#reference/daemon/ask.ts';
import { notRunning, type Home } from '#reference/daemon/home/home.ts';
import { isInUse, nobodyRuns, refuseIfInUse } from '#reference/daemon/home/running-nodes.ts';
import { callNode, isAlive, requestStop, type Control } from '#reference/daemon/serving/client.ts';
import { unconfirmedLines, type Unconfirmed } from '#reference/operations/network/unconfirmed.ts';
import type { MethodAnswer } from '#reference/operations/shared/method.ts';
import { show, subcommand } from '../subcommand.ts';

const POLL_MS = 50;
const LOCK_POLL_MS = 500;
/** This timeout is far longer than the time that a node allows itself for closing. */
const WAIT_MS_MAX = 30_000;

interface Stopped {
  readonly pid: number;
  readonly unconfirmed: readonly Unconfirmed[];
}

/** Waits until the process has ended or the store is unlocked. A program that embeds a node may outlive the node. */
const untilEnded = async (home: Home, pid: number): Promise<void> => {
  for (let waitedMs = POLL_MS; waitedMs <= WAIT_MS_MAX; waitedMs += POLL_MS) {
    await sleep(POLL_MS);
    if (!isAlive(pid) || (waitedMs % LOCK_POLL_MS === 0 && !(await isInUse(home)))) return;
  }
  throw new Fault(
    'deadline_exceeded',
    `the node (process ${pid}) has not ended after ${WAIT_MS_MAX / 1_000} s: look at its log`,
  );
};

const stopRunning = async (home: Home, control: Control): Promise<MethodAnswer<Stopped>> => {
  const { pid } = control;
  // A copy of a directory has the `control.json` of the original.
  if (!(await isInUse(home))) throw notRunning(home);
  const status = await callNode(control, 'network.status');
  await requestStop(control);
  await untilEnded(home, pid);
  return accepted({ pid, unconfirmed: status.ok ? status.value.unconfirmed : [] });
};

export const stop = subcommand({
  summary: 'ends the running node, even one in the background',
  async run(home, args) {
    const answer = await runningOr(
      home,
      (control) => stopRunning(home, control),
      async () => {
        await refuseIfInUse(home);
        const reason = `no node runs in ${home.directory}, so there is nothing to stop`;
        throw await nobodyRuns(home, new Fault('node_not_running', reason));
      },
    );
    return show(answer, args, ({ pid, unconfirmed }) => [
      `the node has stopped (process ${pid})`,
      ...unconfirmedLines(unconfirmed),
    ]);
  },
});
