/** The data directories and the export of each release open whole, and go on. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { inProcess, resultOf, temporary } from '#test/support/command.ts';
import { releasedHomes } from '#test/support/released-commands.ts';
import { VERSIONS } from '#test/support/released.ts';
import { balancesIn, balancesOf, expectUpgradable, MEMBERS, NIGHTLY } from './homes.ts';

describe.each(VERSIONS)('homes of %s', (version) => {
  const members = MEMBERS.filter((member) => !NIGHTLY[version]?.includes(member));

  it.each(members)('%s opens whole, goes on, and could go back', async (member) => {
    expect.hasAssertions();
    await expectUpgradable(version, member);
  });

  it('are imported from an export into a fresh one, with the same balances', async () => {
    const [homes, fresh] = [releasedHomes(version), temporary()];
    const network = join(homes, 'alice/network.json');
    resultOf(await inProcess('join', network, 'json', 'data', fresh));
    resultOf(await inProcess('import', join(homes, 'export.jsonl'), 'json', 'data', fresh));
    expect(await balancesIn(fresh)).toEqual(balancesOf(version));
  });
});
