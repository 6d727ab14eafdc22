/**
 * The loop in which a steward's node looks for a record to sign automatically. It runs after every change of the
 * council, and when its timer expires.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import type { Cancel, Host } from '#contracts/host.ts';

/** The pause after a refusal, because the same refusal may follow. */
const RETRY_MS = 1_000;

/**
 * One pass of the loop. Returns the promise of a signature in progress, or the milliseconds until the next pass. If it
 * returns undefined, the next pass waits for a change of the council.
 */
export type Look = () => Promise<{ readonly ok: boolean }> | number | undefined;

export interface Loop {
  start(): void;
  stop(): void;
}

export const createLoop = (
  host: Pick<Host, 'after'>,
  council: Pick<CouncilLayer, 'onChange' | 'objection'>,
  look: Look,
): Loop => {
  let timer: Cancel | undefined;
  let isRunning = false;
  let isSigning = false;

  const lookIn = (delayMs: number): void => {
    timer?.();
    timer = isRunning && !isSigning ? host.after(Math.max(0, delayMs), run) : undefined;
  };

  const run = (): void => {
    const next = council.objection() ? undefined : look();
    if (next === undefined) return;
    if (typeof next === 'number') return lookIn(next);
    isSigning = true;
    const goOn = (delayMs: number): void => {
      isSigning = false;
      lookIn(delayMs);
    };
    // A rejection means that the store has failed or the node has stopped. Both are reported elsewhere.
    void next.then(
      ({ ok }) => goOn(ok ? 0 : RETRY_MS),
      () => goOn(RETRY_MS),
    );
  };

  return {
    start() {
      isRunning = true;
      council.onChange(() => lookIn(0));
      lookIn(0);
    },
    stop() {
      isRunning = false;
      timer?.();
    },
  };
};
