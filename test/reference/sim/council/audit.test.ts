/** When the laws let the withdrawal of a liar excuse a decision that is missing, or the election of an old key. */
import { expect, test } from 'vitest';
import type { Decision } from '#contracts/certificates.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import { epochOf, type Step } from '#contracts/ordering.ts';
import { readSettings } from '#reference/config.ts';
import { noticeOf } from '#reference/layers/council/notices.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createCluster } from '#reference/sim/cluster.ts';
import { createAudit } from '#reference/sim/council/audit.ts';
import { keyOf, TOPIC } from '#reference/sim/founding.ts';
import { councilRecord } from '#test/support/council-records.ts';

const [ann, ben, liar] = [0, 1, 3];
const content = referenceLayers.content();

const audited = () => {
  const cluster = createCluster({
    seed: 'audit',
    nodes: 3,
    liars: 1,
    stewards: 3,
    lyingStewards: 1,
    settings: readSettings(),
    layersOf: () => referenceLayers,
  });
  const reports: string[] = [];
  const audit = createAudit({ cluster, content, report: (_, detail) => reports.push(detail) });
  const epochFor = (step?: Step) => (step ? epochOf({ step, index: 0 }) : 0);
  const propose = (by: number, number: number, decision: Decision, step?: Step) => {
    const body = { epoch: epochFor(step), number, certificate: null, decision };
    const record = councilRecord('icn/proposal/1', cluster.places[by]!.did, body);
    audit.add(record);
    return record.id;
  };
  const vote = (by: number, number: number, proposal: RecordId, step?: Step) => {
    const body = { epoch: epochFor(step), number, proposal };
    const record = councilRecord('icn/vote/1', cluster.places[by]!.did, body);
    audit.add(record);
    return record.id;
  };
  return { cluster, audit, reports, propose, vote };
};

/** Ann has proposed a grant, the stewards have changed, and the liar has proposed the same. */
const copied = () => {
  const { cluster, audit, propose, vote } = audited();
  const { stewards, quorum, grants } = cluster.cooperative.genesis;
  const grant: Decision = { kind: 'grant', grants };
  propose(ann, 1, grant, 'by_person');
  vote(liar, 1, propose(liar, 1, grant, 'by_person'), 'withdrawal');
  const list = propose(ben, 1, { kind: 'stewards', stewards, quorum });
  for (const steward of [ann, ben]) vote(steward, 1, list);
  const copy = propose(liar, 2, grant, 'by_person');
  return {
    sign: (by: number, step: Step) => vote(by, 2, copy, step),
    proposeAgain: (by: number) => propose(by, 2, grant, 'by_person'),
    isExcusedIn: (epoch: number) => audit.isWithdrawn(grant, epoch),
  };
};

test('it does only in the epoch in which no honest steward has proposed the decision', () => {
  const { sign, isExcusedIn } = copied();
  sign(ben, 'by_person');
  expect([isExcusedIn(0), isExcusedIn(1)]).toEqual([false, false]);
  sign(liar, 'withdrawal');
  expect([isExcusedIn(0), isExcusedIn(1)]).toEqual([false, true]);
});

test.each(['approves', 'proposes'])('it does not if the first proposer %s it again', (how) => {
  const { sign, proposeAgain, isExcusedIn } = copied();
  if (how === 'approves') sign(ann, 'by_person');
  else proposeAgain(ann);
  sign(liar, 'withdrawal');
  expect(isExcusedIn(1)).toBe(false);
});

test.each([
  [['withdrawal'], 0],
  [[], 1],
  [['withdrawal', 'motion'], 1],
])(
  "Ben approves a liar's copy of a replacement, holds %j, and elects the key: %i reports",
  (held, count) => {
    const { cluster, audit, reports, propose, vote } = audited();
    const { stewards, quorum } = cluster.cooperative.genesis;
    const replaces = cluster.places[2]!.did;
    const notice = noticeOf(content, TOPIC, replaces, { replaces, account: keyOf('new', 0).did });
    const motion = propose(ann, 1, notice, 'by_person');
    const copy = propose(liar, 1, notice, 'by_person');
    vote(ben, 1, copy, 'by_person');
    const ids = { motion, withdrawal: vote(liar, 1, copy, 'withdrawal') };
    const place = cluster.places[ben]!;
    Object.defineProperty(place, 'node', {
      value: { knowledge: () => new Set(held.map((name) => ids[name])) },
    });
    const list: Decision = { kind: 'stewards', stewards, quorum };
    audit.approved(place.did, list, 0);
    vote(ben, 2, propose(ben, 2, list, 'by_person'), 'by_person');
    expect(reports).toEqual(
      Array(count).fill(expect.stringContaining('then that key as a steward')),
    );
  },
);
