/**
 * Warns the user if a command waits for a node that does not answer. The system accepts connections for a suspended
 * process, so no error shows it. A second, cheap request distinguishes such a node from one with a slow method.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { printWarning } from '#reference/terminal/print.ts';
import type { Control } from './client.ts';
import { requestDirectly } from './direct-request.ts';

const PROBE_INTERVAL_MS = 1_000;
const PROBE_TIMEOUT_MS = 3_000;

/** How to let a suspended node continue. */
export const resumeAdvice = ({ pid }: Control): string =>
  process.platform === 'win32'
    ? 'If text is selected in its window, press Esc there'
    : `If it was suspended with Ctrl-Z, type "fg" in its terminal, or "kill -CONT ${pid}" in another`;

/** Whether a request gets neither a response nor an error in time. Any status counts, so every version can answer. */
export const isSilent = async (
  { address, token }: Control,
  cancel?: AbortSignal,
): Promise<boolean> => {
  const timeout = AbortSignal.timeout(PROBE_TIMEOUT_MS);
  try {
    const response = await requestDirectly(address, '/probe', {
      headers: { authorization: `Bearer ${token}` },
      signal: cancel ? AbortSignal.any([timeout, cancel]) : timeout,
    });
    response.destroy();
    return false;
  } catch {
    return timeout.aborted;
  }
};

/** Rejects when it is cancelled. */
const untilSilent = async (control: Control, cancel: AbortSignal): Promise<void> => {
  do {
    await sleep(PROBE_INTERVAL_MS, undefined, { signal: cancel });
  } while (!(await isSilent(control, cancel)));
};

/** Waits for a request to a node. Warns once, on standard error, if the node stops answering meanwhile. */
export const warningOfSilence = <Value>(
  control: Control,
  request: Promise<Value>,
): Promise<Value> => {
  const answered = new AbortController();
  const warning = `waiting for the node (process ${control.pid}), which is busy or suspended. ${resumeAdvice(control)}. If this command pays or changes something, do not type it again: the node may still do it, even after Ctrl-C`;
  untilSilent(control, answered.signal).then(
    () => printWarning(warning),
    () => undefined,
  );
  return request.finally(() => answered.abort());
};
