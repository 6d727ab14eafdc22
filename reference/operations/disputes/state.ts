/**
 * Decides whether a dispute has ended. The ledger only recognises refunds to the filer, who opened the dispute. But a
 * filer who was paid by mistake ends the dispute by giving everything back, and every node can see that in the same
 * records.
 */
import type { Dispute, DisputeState } from '#contracts/ledger.ts';
import type { Node } from '#contracts/node.ts';
import type { EntryBody, SignedRecord } from '#contracts/records.ts';

const accountsIn = ({ body }: SignedRecord) =>
  (body as EntryBody).accounts.map(({ account }) => account);

/** How much the disputed entry changed the filer's balance, and how much the filer has given back, in minor units. */
export const effectOf = (node: Node, { entry, filer, topic }: Dispute) => {
  const rows = node.history(topic, filer);
  const disputed = rows.find(({ record }) => record.id === entry);
  const parties = disputed ? accountsIn(disputed.record) : [];
  // A payment can name the entry as a refund, and go to somebody else.
  const refunds = rows.filter(
    ({ record }) =>
      record.author === filer &&
      (record.body as EntryBody).refunds === entry &&
      accountsIn(record).every((account) => parties.includes(account)),
  );
  return {
    moved: disputed?.change ?? 0n,
    givenBack: refunds.reduce((sum, { change }) => sum - change, 0n),
  };
};

/** The state in the ledger, but `settled` if the filer has given back all that the entry gave. */
export const stateOf = (node: Node, dispute: Dispute): DisputeState => {
  if (dispute.state !== 'open') return dispute.state;
  const { moved, givenBack } = effectOf(node, dispute);
  return moved > 0n && givenBack >= moved ? 'settled' : 'open';
};
