/**
 * Manages the dials in progress for both transports, so that each dial gets exactly one result within its timeout.
 *
 * Several events can end a dial: the result of the attempt, the deadline, or the closing of the transport. The first
 * one counts. If the attempt opens a link later, that link is closed.
 */
import { messageOf } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { DialResult, Transport } from '#contracts/transport.ts';

/** Any result but a link. */
export type Refusal = Exclude<DialResult, { readonly status: 'open' }>;

/** The view that an attempt has of its dial. */
export interface DialUnderWay {
  /** Aborted when the dial is given up. What the attempt still has open must then end. */
  readonly givenUp: AbortSignal;
  /** Sets the result to report if the dial times out. With undefined, the result is that no peer answered. */
  foresee(result: Refusal | undefined): void;
}

export interface DialsOptions {
  readonly dialTimeoutMs: number;
  readonly isClosed: () => boolean;
  readonly attempt: (
    address: string,
    expected: Did | undefined,
    dial: DialUnderWay,
  ) => Promise<DialResult>;
}

export interface Dials {
  readonly dial: Transport['dial'];
  /** Answers the dials under way; call it when the transport is closed. */
  cancel(): void;
}

const CLOSED: DialResult = { status: 'refused', reason: 'this transport is closed' };

/** Calls `run` when the signal is aborted; at once if it is already. */
export const whenAborted = (signal: AbortSignal, run: () => void): void => {
  if (signal.aborted) run();
  else signal.addEventListener('abort', run, { once: true });
};

export const createDials = ({ dialTimeoutMs, isClosed, attempt }: DialsOptions): Dials => {
  const cancels = new Set<() => void>();

  const dial: Transport['dial'] = (address, expected, done) => {
    const givingUp = new AbortController();
    let isOver = false;
    let foreseen: Refusal | undefined;

    const answer = (result: DialResult): void => {
      if (!isOver) {
        isOver = true;
        clearTimeout(deadline);
        cancels.delete(cancel);
        done(result);
      } else if (result.status === 'open') result.link.close();
    };
    const giveUp = (result: DialResult): void => {
      answer(result);
      givingUp.abort();
    };
    const cancel = (): void => giveUp(CLOSED);
    const late = `no answer from ${address} within ${dialTimeoutMs} ms`;
    const deadline = setTimeout(
      () => giveUp(foreseen ?? { status: 'unreachable', reason: late }),
      dialTimeoutMs,
    );
    cancels.add(cancel);
    if (isClosed()) return queueMicrotask(cancel);

    const underWay: DialUnderWay = {
      givenUp: givingUp.signal,
      foresee: (result) => (foreseen = result),
    };
    void attempt(address, expected, underWay)
      .catch((error: unknown): DialResult => ({ status: 'unreachable', reason: messageOf(error) }))
      .then(answer);
  };

  return { dial, cancel: () => cancels.forEach((cancel) => cancel()) };
};
