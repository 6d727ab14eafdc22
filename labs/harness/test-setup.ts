/**
 * The setup file that Vitest runs before each of a learner's own test files. It announces which test is running, so
 * that another thread can end an endless loop. Vitest's own timeout cannot, because it needs the thread that the loop
 * blocks.
 *
 * Vitest reads this file as source. It therefore lies outside of `commands/`, which the npm package has only in
 * compiled form.
 */
import { afterEach, beforeEach, expect } from 'vitest';

export interface Running {
  /** The whole path of the test file. */
  readonly file: string;
  /** The running test. It is missing while the file loads, and between its tests. */
  readonly test?: { readonly name: string; readonly timeoutMs: number };
}

const channel = new BroadcastChannel('running test');
channel.unref();
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- Only a window has an origin.
const announce = (running: Running): void => channel.postMessage(running);

const file = expect.getState().testPath!;
announce({ file });
beforeEach(({ task: { name, timeout } }) => announce({ file, test: { name, timeoutMs: timeout } }));
afterEach(() => announce({ file }));
