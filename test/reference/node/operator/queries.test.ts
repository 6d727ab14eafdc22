/** `verify` finds what it says it looks for: ids, signatures, verdicts, standing and balances. */
import { describe, expect, it } from 'vitest';
import type { Gossip } from '#contracts/gossip.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { create as createLog } from '#reference/layers/gossip/topic-log.ts';
import { createQueries } from '#reference/node/operator/queries.ts';
import { create as createLedger } from '#reference/layers/ledger/ledger.ts';
import { create as createReconciliation } from '#reference/layers/reconciliation/plain.ts';
import { answerOf, nodeOf, startCluster } from '#test/support/clusters.ts';
import { councilOver } from '#test/support/council-records.ts';
import { HOURS, NETWORK, content, records, signerOf } from '#test/support/village.ts';

const [ann, ben] = [signerOf('ann'), signerOf('ben')];

const payment = records.sign(
  {
    kind: 'icn/entry/1',
    network: NETWORK,
    topic: HOURS,
    author: ann.did,
    sequence: 1,
    previous: null,
    parents: [],
    timestamp: 1,
    body: {
      accounts: [
        { account: ben.did, debit: '5' },
        { account: ann.did, credit: '5' },
      ],
    },
  },
  ann,
);

const grant = { account: ann.did, currency: 'hours', baseline: 10, cap: 10, untilSequence: 9 };
const genesis: Genesis = {
  kind: 'icn/genesis/1',
  name: 'queries',
  stewards: [],
  quorum: 1,
  currencies: [{ name: 'hours', decimals: 0 }],
  grants: [grant],
  trust: [],
  names: {},
};
const freshLedger = (): Ledger => createLedger({ genesis });

/** What `verify` says where the store holds `onDisk` and the ledger answers as `tampered` makes it. */
const verifying = (
  onDisk: SignedRecord,
  tampered: (ledger: Ledger) => Ledger = (ledger) => ledger,
): readonly string[] => {
  const log = createLog(HOURS);
  log.add(payment);
  const ledger = freshLedger();
  ledger.add(payment);
  const gossip = { knowledge: log } as unknown as Gossip;
  const queries = createQueries({
    content,
    records,
    gossips: new Map([[HOURS, gossip]]),
    policies: { of: () => undefined },
    ledger: tampered(ledger),
    reconciliation: createReconciliation({ content }),
    council: councilOver({ self: ann.did, genesis, ledger: freshLedger() }),
    history: () => [],
    latestNow: () => 0,
    createLedgerAndCouncil() {
      const fresh = freshLedger();
      return { ledger: fresh, council: councilOver({ self: ann.did, genesis, ledger: fresh }) };
    },
    store: { read: () => payment, stored: () => onDisk },
  });
  const run = queries.verify();
  for (;;) {
    const { done, value } = run.next();
    if (done) return value;
  }
};

describe('verify', () => {
  it('finds nothing where nothing is wrong', () => {
    expect(verifying(payment)).toEqual([]);
  });

  it('finds nothing wrong in a payment that is made while it runs', async () => {
    const cluster = await startCluster('verify and pay', 2);
    const node = nodeOf(cluster.places[0]);
    const pay = () =>
      answerOf(cluster, node.pay({ currency: 'hours', to: cluster.places[1]!.did, amount: 1n }));
    await pay();
    const run = node.verify();
    let step = run.next();
    for (; !step.done; step = run.next()) expect(await pay()).toMatchObject({ ok: true });
    expect(step.value).toEqual([]);
  });

  it('reads the store and not the memory: a changed body is another id', () => {
    const problems = verifying({ ...payment, timestamp: 2 });
    expect(problems[0]).toContain(`${payment.id}: id_mismatch`);
    expect(problems.join()).toContain(`${ben.did}: 5 held, 0 recomputed`);
  });

  it('finds a changed signature', () => {
    const { signature } = records.sign({ ...payment, timestamp: 2 }, ann);
    expect(verifying({ ...payment, signature })[0]).toContain('signature_invalid');
  });

  it('finds a verdict, a standing and a balance that do not follow from the records', () => {
    const refused = { status: 'over_limit', reason: '' } as const;
    expect(verifying(payment, (ledger) => ({ ...ledger, verdict: () => refused }))).toEqual([
      `${payment.id}: over_limit, stands, provisional held, accepted, stands, provisional recomputed`,
    ]);
    expect(verifying(payment, (ledger) => ({ ...ledger, standing: () => 'fork' }))).toEqual([
      `${payment.id}: accepted, fork, provisional held, accepted, stands, provisional recomputed`,
    ]);
    const minted = new Map([[ben.did, 6n]]);
    expect(
      verifying(payment, (ledger) => ({
        ...ledger,
        balances: () => minted,
        balance: (topic, account) => minted.get(account) ?? ledger.balance(topic, account),
      })),
    ).toEqual([`${HOURS} ${ben.did}: 6 held, 5 recomputed`]);
  });
});
