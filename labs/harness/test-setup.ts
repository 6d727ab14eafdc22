/**
 * Vitest runs this before each test file of a learner. It announces what runs, so that another thread can end an
 * endless loop: vitest's own timeout needs the thread that the loop holds.
 *
 * Vitest reads the source, so this file lies outside of `commands/`, which the package has only compiled.
 */
import { afterEach, beforeEach, expect } from 'vitest';

export interface Running {
  /** The whole path of the test file. */
  readonly file: string;
  /** Missing while the file loads, and between its tests. */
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
