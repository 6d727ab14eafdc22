/** Under partitions, restarts, forks, checkpoints and rulings, a till that only follows the feed ends with the node's books. */
import { expect, it } from 'vitest';
import { asJson } from '#contracts/records.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { createRandom } from '#reference/sim/random.ts';
import { village } from '#test/reference/operations/keys-village.ts';
import { answerOf, nodeOf, run } from '#test/support/clusters.ts';
import { createTill } from '#test/support/till.ts';

const SEEDS = Array.from({ length: 8 }, (_, seed) => `till ${seed}`);
const ROUNDS = 90;
/** ann is the steward, ben and dan pay, and a thief signs with the key of emil. */
const [ANN, BEN, CLEO, DAN] = [0, 1, 2, 3];

const play = async (seed) => {
  const random = createRandom(seed);
  const { cluster, sign, agree, ask } = await village();
  const { places, network } = cluster;
  const at = (index) => nodeOf(places[index]);
  // Each till reads at its own pace, so that some are in the middle of a range when the ledger changes.
  const tills = [1, 3, 20, 1_000].map((stepsMax) => ({ till: createTill(), stepsMax }));
  const stolen = [];
  const seen = new Set();

  const pay = () => cluster.pay(random.pick([BEN, CLEO, DAN]), random.pick([ANN, CLEO, CLEO]), 10n);
  const steal = async () => {
    const standing = stolen.filter(
      ({ id }) => at(CLEO).verdict(id) && at(CLEO).judged(id).standing === 'stands',
    );
    const after = random.pick([standing.at(-1), standing.at(-1), standing.at(-2), stolen.at(-1)]);
    // Of three rivals, a node deletes the one with the largest id.
    for (let rival = random.pick([1, 1, 1, 3]); rival > 0; rival--) {
      const timestamp = cluster.scheduler.now();
      stolen.push(sign(after, places[random.pick([CLEO, CLEO, DAN])], rival, { timestamp }));
    }
    await answerOf(cluster, at(random.pick([ANN, CLEO])).imported(TOPIC, stolen.map(asJson)));
  };
  const checkpoint = () => {
    const held = stolen.filter(({ id }) => at(ANN).knowledge(TOPIC).has(id));
    const deciding = held.length > 0 && random.integer(2) ? [random.pick(held).id] : [];
    return ask(at(ANN), 'council.propose', { kind: 'checkpoint', deciding });
  };
  const rule = async () => {
    const { value } = await ask(at(BEN), 'ledger.pay', { to: 'cleo', amount: '1' });
    const dispute = await ask(at(BEN), 'ledger.dispute', { entry: value.id, reason: 'late' });
    await run(cluster, 1_000);
    const terms = { from: 'cleo', to: 'ben', amount: '0.25', reason: 'late' };
    await ask(at(ANN), 'council.propose', { kind: 'ruling', dispute: dispute.value.id, ...terms });
  };
  const partition = () => {
    const addresses = random.shuffle(places.map(({ address }) => address));
    network.heal();
    network.partition(addresses.slice(0, 3), addresses.slice(3));
  };
  const restart = async () => {
    // A payment is under way.
    pay();
    cluster.crash(CLEO, random.integer(2));
    await cluster.start(CLEO);
  };
  const heal = () => network.heal();
  const acts = [
    pay,
    pay,
    pay,
    steal,
    steal,
    steal,
    steal,
    checkpoint,
    rule,
    partition,
    heal,
    restart,
  ];

  for (let round = 0; round < ROUNDS; round++) {
    await Promise.resolve(random.pick(acts)());
    await run(cluster, random.pick([1, 100, 2_000]));
    const { till, stepsMax } = random.pick(tills);
    const { items, removed } = await answerOf(cluster, till.readPage(at(CLEO), stepsMax));
    for (const { kind, standing } of items) seen.add(kind).add(standing);
    if (removed.length > 0) seen.add('removed');
  }
  heal();
  await run(cluster, 30_000);
  await agree();
  for (const { till, stepsMax } of [...tills, { till: createTill(), stepsMax: 7 }]) {
    await till.catchUp(at(CLEO), stepsMax);
    const [booked, held] = await till.compare(at(CLEO));
    expect(booked, `${seed}, ${stepsMax} steps a page`).toEqual(held);
    expect(till.beginnings).toBe(0);
  }
  return seen;
};

it('a till that only follows the feed ends with the books of its node', async () => {
  const seen = new Set();
  for (const seed of SEEDS) for (const each of await play(seed)) seen.add(each);
  expect(seen).toEqual(new Set(['entry', 'ruling', 'stands', 'fork', 'removed']));
});
