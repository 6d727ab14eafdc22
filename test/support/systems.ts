/**
 * Tests that need a certain operating system, or git. Such a test says so in its name, and counts as skipped on the others.
 *
 *     itOnLinux('answers a folder below /proc', async () => { ... });
 */
import { spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { it, type TestContext, type TestFunction } from 'vitest';

const needing =
  (system: string, isHere: boolean) =>
  (name: string, test: TestFunction): void =>
    // oxlint-disable-next-line vitest/expect-expect -- the assertions are in `test`
    it.runIf(isHere)(`${name} (needs ${system})`, test);

/** Declares a test that needs `/proc`, `/dev/full`, or loopback addresses other than 127.0.0.1. */
export const itOnLinux = needing('Linux', process.platform === 'linux');

/** Declares a test that needs modes of files, symbolic links to files, or names that Windows forbids. */
export const itOnUnix = needing('Linux or macOS', process.platform !== 'win32');

/** Declares a quick test that needs git. The quick tests also run in a kit that was downloaded without git. */
export const itWithGit = needing('git', spawnSync('git', ['--version']).status === 0);

/** Makes a link to a folder. On Windows that is a junction, which NTFS has and Wine lacks: there the test is skipped. */
export const linkFolder = (folder: string, link: string, context: TestContext): void => {
  try {
    symlinkSync(folder, link, 'junction');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    context.skip(process.platform === 'win32' && code === 'ENOTSUP', 'needs junctions');
    throw error;
  }
};
