/** A command that exits while its bundler waits for the answer to a ping. */
import { afterAll, expect, it } from 'vitest';
import { cleanUp, launch } from '#test/support/command.ts';

afterAll(cleanUp);

it("leaves no message of esbuild on the user's terminal", async () => {
  const program = `
    import { nativeBundler } from '#labs/harness/grading/node/bundler.ts';
    await nativeBundler.context({ plugins: [] }, false);
    // esbuild sends a ping each second, and a blocked thread cannot answer it.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1200);
    process.exit(7);`;
  const words = ['--import', 'tsx', '--input-type=module', '--eval', program];
  expect(await launch(process.execPath, words).ended).toMatchObject({ code: 7, err: '' });
});
