/**
 * Gives Vitest the clock of `clock.mjs` for its own timeouts. Vitest saves these two functions when a test's thread
 * starts, so that fake timers cannot affect it. The thread therefore loads this file first, and `restore.mjs` later.
 */
import { now, setFairTimeout } from './clock.mjs';

Object.assign(globalThis, { setTimeout: setFairTimeout });
performance.now = now;
