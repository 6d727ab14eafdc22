/**
 * Time that this process had. A machine that keeps it waiting gives it less, so what must come in time is
 * not called late for a reason that is not its own.
 */
const BEAT_MS = 10;

/**
 * Measures code that waits, by counting the beats of a timer. A loop that blocks the thread counts as nothing. The
 * returned function stops the timer, and gives milliseconds.
 */
export const countBeats = (): (() => number) => {
  let beats = 0;
  const timer = setInterval(() => (beats += 1), BEAT_MS).unref();
  return () => {
    clearInterval(timer);
    return beats * BEAT_MS;
  };
};

/** Measures code that computes. The returned function gives the processor time used since this call, in ms. */
export const countWork = (): (() => number) => {
  const before = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000;
  };
};
