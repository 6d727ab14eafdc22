/** The paths of the library work with each other. */
import { expect, it } from 'vitest';
import { createReplica, type Replica } from '#reference/library/gossip.ts';
import { createLedger, payment } from '#reference/library/ledger.ts';
import { createSigner, type Did } from '#reference/library/records.ts';
import { createSimulation } from '#reference/library/sim.ts';

const signers = [1, 2, 3, 4, 5].map((seed) => createSigner(new Uint8Array(32).fill(seed)));
const dids = signers.map(({ did }) => did);
const topic = 'ledger:hours';
const limits = Object.fromEntries(dids.map((did) => [did, 5]));

it('replicas of a ledger agree after a simulated cut, with the same run for the same seed', () => {
  const run = (seed: number) => {
    const world = createSimulation({ seed, loss: 0.3 });
    const neighbours = signers.map((signer) => {
      const ledger = createLedger({ topic, limits });
      const { send, after } = world.start(signer.did, (message, from) =>
        replica.receive(from as Did, message),
      );
      const { now, random } = world;
      const replica: Replica = createReplica({
        signer,
        network: 'orchard',
        topic,
        send,
        after,
        now,
        random: random.next,
        deliver: ledger.add,
        forget: ledger.forget,
      });
      for (const did of dids) replica.connect(did);
      return { signer, replica, ledger };
    });
    const balances = () => neighbours.map(({ ledger }) => dids.map((did) => ledger.balance(did)));

    const heal = world.partition(dids.slice(0, 2), dids.slice(2));
    for (const [place, { signer, replica }] of neighbours.entries()) {
      const to = dids[(place + 1) % dids.length]!;
      replica.publish('icn/entry/1', payment({ from: signer.did, to, amount: place + 1 }));
    }
    world.run(300_000);
    const apart = balances();
    heal();
    world.run(300_000);
    return { apart, together: balances() };
  };

  const { apart, together } = run(1);
  expect(apart[0]).toEqual(apart[1]);
  expect(apart[0]).not.toEqual(apart[2]);
  for (const each of together) expect(each).toEqual([4n, -1n, -1n, -1n, -1n]);
  expect(run(1)).toEqual({ apart, together });
});
