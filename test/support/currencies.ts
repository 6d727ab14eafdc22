/** The currency `eur`, which the stewards add after the founding. The first place of a cluster is the only steward. */
import type { Decision } from '#contracts/certificates.ts';
import { ledgerTopic, type Did, type RecordId } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { noticeOf } from '#reference/layers/council/notices.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { TOPIC, type Cluster, type NodePlace } from '#reference/sim/cluster.ts';
import { answerOf, membersIn, nodeOf, runUntil } from './clusters.ts';

export const EUR = ledgerTopic('eur');

/** The only steward of a network decides. */
export const decideAlone = async (
  { council }: Pick<Node, 'council'>,
  decision: Decision,
): Promise<void> => {
  const proposed = await council.propose(decision);
  const voted = proposed.ok ? await council.vote(proposed.value) : proposed;
  if (!voted.ok) throw new Error(voted.reason);
};

/** The currency `eur`, and then 100.00 of credit in it for each account. */
export const eurFor = (accounts: readonly Did[]): readonly Decision[] => [
  noticeOf(referenceLayers.content(), TOPIC, accounts[0]!, {
    currency: { name: 'eur', decimals: 2, shown: '€' },
  }),
  {
    kind: 'grant',
    grants: accounts.map((account) => ({
      account,
      currency: 'eur',
      baseline: 10_000,
      cap: 10_000,
      untilSequence: 1_000,
    })),
  },
];

/** The steward decides, and the running node of every member accepts it. */
export const decide = async (cluster: Cluster, decision: Decision): Promise<void> => {
  const steward = nodeOf(cluster.places[0]);
  await answerOf(cluster, decideAlone(steward, decision));
  const { certified } = steward.council.view();
  const isEverywhere = () =>
    membersIn(cluster).every(({ node }) => !node || node.council.view().accepted >= certified);
  if ((await runUntil(cluster, isEverywhere)) === undefined) throw new Error('not accepted');
};

/** The stewards add `eur`, and every place may owe 100.00 in it. */
export const addEur = async (cluster: Cluster): Promise<void> => {
  for (const decision of eurFor(cluster.places.map(({ did }) => did))) {
    await decide(cluster, decision);
  }
};

/** A checkpoint of everything that the steward has. */
export const settle = async (cluster: Cluster): Promise<void> => {
  const checkpoint = nodeOf(cluster.places[0]).council.checkpoint([]);
  if (!checkpoint.ok) throw new Error(checkpoint.reason);
  await decide(cluster, checkpoint.value);
};

export const payEur = (cluster: Cluster, from: NodePlace, to: NodePlace, amount: bigint) =>
  answerOf(cluster, nodeOf(from).pay({ currency: 'eur', to: to.did, amount }));

/** The steward rules that a dispute moves 2.00 eur. Gives the notice. */
export const ruleInEur = async (
  cluster: Cluster,
  dispute: RecordId,
  { from, to }: { readonly from: Did; readonly to: Did },
): Promise<Decision> => {
  const notice = nodeOf(cluster.places[0]).decisions.ruling({
    kind: 'ruling',
    topic: EUR,
    dispute,
    accounts: [
      { account: to, debit: '200' },
      { account: from, credit: '200' },
    ],
    reason: 'it never came',
  });
  if (!notice.ok) throw new Error(notice.reason);
  await decide(cluster, notice.value);
  return notice.value;
};
