/** The large data directories that are not compared with their release for each commit. */
import { describe, expect, it } from 'vitest';
import { VERSIONS } from '#test/support/released.ts';
import { expectUpgradable, NIGHTLY } from './homes.ts';

describe.each(VERSIONS.filter((version) => version in NIGHTLY))('homes of %s', (version) => {
  it.each(NIGHTLY[version]!)('%s opens whole, goes on, and could go back', async (member) => {
    expect.hasAssertions();
    await expectUpgradable(version, member);
  });
});
