/** Three stewards of 9d15d83 have ordered certificate 7. It is there after an upgrade, and they order the next one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Daemon } from '#reference/daemon/daemon.ts';
import { cleanUp, inProcess, temporary } from '#test/support/command.ts';
import {
  ask,
  blameBy,
  councilOf,
  councilsAgree,
  fingerprintOf,
  linked,
  ours,
  proposeGrant,
  vote,
  type Member,
} from '#test/support/processes.ts';
import { ownedHome, releasedHomes, runIn, today } from '#test/support/released-commands.ts';
import { RELEASED } from '#test/support/released.ts';
import { signersOfSteps } from './ordering-steps.ts';

const VERSION = '9d15d83';

const DIDS = {
  alice: 'did:key:z6MktsLNghksCRjS3L6YXRSYdaYqgEGXABZDLKzPcuAmBerD',
  bob: 'did:key:z6MkqT95RZshq7qFHYnEx83rgk1zvTNeu68X4wPFBzivHqfN',
  charlie: 'did:key:z6MkonezST1ZadDrL3GgM9dgx4yv9i1M4fkY6Tpccn4FWQBL',
};
type Name = keyof typeof DIDS;
const ALL = Object.values(DIDS).sort();

/** Alice moved to give Charlie more credit, and Bob approved. The certificate is Bob's binding proposal. */
const MOTION = 'e70679c050667f58dd70c49870a0e698f6ddd9376db31ebc919b646b038511cd';
const CERTIFICATE = '67d8aacd613d8d5e26c32d313299c22d1653cdbea88536caf21457efa7e73034';

/** The fingerprint of all 28 records of the council, as the release computed it. */
const FINGERPRINT = '47b3eb6c13dddedca826b0ac0d1a8f8eadebfd9573dc4ad7a089877826a0cf1b';

/** A member who uses today's program in this directory. */
const upgraded = (name: Name, home: string): Member => ({
  name,
  home,
  did: DIDS[name],
  program: ours,
});

const decisionAt = async (member: Member) => {
  const { out } = await inProcess('export', 'data', member.home);
  return {
    status: await councilOf(member),
    fingerprint: await fingerprintOf(member, COUNCIL_TOPIC),
    signers: signersOfSteps(out.trim().split('\n'), 7),
  };
};

const ORDERED = {
  status: {
    stewards: ['alice', 'bob', 'charlie'],
    certified: 7,
    accepted: 7,
    last: { id: MOTION, certificate: CERTIFICATE, kind: 'grant' },
    ordering: { mode: 'ordered', unannounced: [], isBlocked: false },
    open: [],
    evidence: [],
  },
  fingerprint: FINGERPRINT,
  signers: { announcement: ALL, by_person: [DIDS.bob, DIDS.alice], prevote: ALL, precommit: ALL },
};

afterAll(cleanUp);

it.each(['alice', 'bob', 'charlie'] as const)(
  'the directory of %s has the decision and its ordering records',
  async (name) => {
    const steward = upgraded(name, join(releasedHomes(VERSION), name));
    expect(await decisionAt(steward)).toMatchObject(ORDERED);
  },
);

it('an import of the export has them too', async () => {
  const homes = releasedHomes(VERSION);
  const auditor: Member = { name: 'auditor', home: temporary(), did: '', program: ours };
  await ask(auditor, 'join', join(homes, 'alice/network.json'));
  await ask(auditor, 'import', join(homes, 'export.jsonl'));
  expect(await decisionAt(auditor)).toMatchObject(ORDERED);
});

it('a backup is restored with them, and with all entries', async () => {
  const [homes, backup] = [releasedHomes(VERSION), join(RELEASED, VERSION, 'alice.backup')];
  const alice = upgraded('alice', join(temporary(), 'alice'));
  await ask(alice, 'restore', backup);
  expect(await decisionAt(alice)).toMatchObject(ORDERED);
  const { out } = await inProcess('export', 'data', alice.home);
  // A failed `toBe` would print megabytes.
  expect(out === readFileSync(join(homes, 'export.jsonl'), 'utf8')).toBe(true);
});

it('the upgraded stewards order the next decision', async () => {
  const stewards: Member[] = [];
  const daemons: Daemon[] = [];
  for (const name of ['alice', 'bob', 'charlie'] as const) {
    const steward = upgraded(name, await ownedHome(VERSION, name));
    const peers = daemons.map(({ address }) => address);
    daemons.push(await runIn(today, steward.home, peers));
    stewards.push(steward);
  }
  const [alice, bob, charlie] = stewards as [Member, Member, Member];
  await linked(stewards);

  const id = await proposeGrant(charlie, bob);
  await vote(alice, id);
  await councilsAgree(stewards, ({ accepted, last }) => accepted === 8 && last?.id === id);
  const { precommit = [] } = signersOfSteps(daemons[0]!.node.exported(COUNCIL_TOPIC), 8);
  // Two of the three are a quorum.
  expect(precommit.length).toBeGreaterThanOrEqual(2);
  expect(await blameBy(stewards)).toEqual([]);
  await Promise.all(daemons.map((daemon) => daemon.stop()));

  const status = await councilOf(bob);
  expect(status).toMatchObject({ accepted: 8, last: { id }, open: [], evidence: [] });
});
