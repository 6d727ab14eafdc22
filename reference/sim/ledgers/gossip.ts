/** The gossip ledger of `npm run sim ledgers`: the unchanged reference node with its default settings, simulated. */
import type { RecordId } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Node } from '#contracts/node.ts';
import { asJson, type EntryBody } from '#contracts/records.ts';
import { readSettings } from '#reference/config.ts';
import { createLiar } from '../adversary/liar.ts';
import { createCluster, CURRENCY, TOPIC } from '../cluster.ts';
import {
  CHEAT,
  conditionsOf,
  CREDIT_LIMIT,
  NAMES,
  nodesOf,
  type Answer,
  type Ledger,
  type Payment,
  type Setup,
} from './ledger.ts';

const MINOR_UNITS_PER_HOUR = 100;

export const createGossipLedger = async (setup: Setup, layers: NodeLayers): Promise<Ledger> => {
  const settings = readSettings();
  const names = [...NAMES.slice(0, setup.nodes), CHEAT];
  const cluster = createCluster({
    seed: setup.seed,
    nodes: setup.nodes,
    liars: 1,
    fixedLimit: CREDIT_LIMIT * MINOR_UNITS_PER_HOUR,
    dials: (_, to) => to < setup.nodes,
    conditions: conditionsOf(setup),
    settings,
    layersOf: () => layers,
  });
  const { scheduler, network, places } = cluster;
  const cheat = createLiar({ cluster, place: places.at(-1)!, layers, settings: settings.session });
  const didOf = (name: string) => places[names.indexOf(name)]!.did;
  /** The record of each payment, by the id of the payment. */
  const records = new Map<number, RecordId>();
  const unanswered = new Map<Payment, Answer>();

  const counts: Ledger['counts'] = (index, { id }) => {
    const [node, record] = [places[index]!.node, records.get(id)];
    if (!node || !record || !node.verdict(record)) return undefined;
    const { verdict, standing } = node.judged(record);
    return verdict.status === 'accepted' && standing === 'stands';
  };

  /** The member who spends twice signs each of her payments as her first, and hands it to the payee like a cheque. */
  const handOver = async (node: Node, { id, to, amount }: Payment): Promise<RecordId> => {
    const record = cheat.sign({
      after: undefined,
      to: didOf(to),
      amount: amount * MINOR_UNITS_PER_HOUR,
      memo: String(id),
    });
    await node.imported(TOPIC, [asJson(record)]);
    return record.id;
  };

  const pay = async (node: Node, { id, to, amount }: Payment): Promise<RecordId | undefined> => {
    const paid = await node.pay({
      currency: CURRENCY,
      to: didOf(to),
      amount: BigInt(amount * MINOR_UNITS_PER_HOUR),
      memo: String(id),
    });
    return paid.ok ? paid.value : undefined;
  };

  /** Finds the record of a payment by its memo. After a crash, this shows whether the payment was stored. */
  const stored = (node: Node, { id, from }: Payment): RecordId | undefined =>
    node
      .history(TOPIC, didOf(from))
      .find(({ record }) => (record.body as EntryBody).memo === String(id))?.record.id;

  const submit = async (payment: Payment, answer: Answer): Promise<void> => {
    const node = places[payment.node]!.node!;
    unanswered.set(payment, answer);
    const write = payment.from === CHEAT ? handOver : pay;
    const record = stored(node, payment) ?? (await write(node, payment));
    // A node that has crashed meanwhile answers nobody.
    if (places[payment.node]!.node !== node) return;
    unanswered.delete(payment);
    if (record) records.set(payment.id, record);
    answer(counts(payment.node, payment) === true);
  };

  for (const node of nodesOf(setup)) await cluster.start(node);
  return {
    scheduler,
    counts,
    submit: (payment, answer) => void submit(payment, answer),
    partition(sides) {
      network.heal();
      network.partition(...sides.map((side) => side.map((node) => places[node]!.address)));
    },
    stop: (node) => cluster.crash(node),
    async restart(node) {
      await cluster.start(node);
      for (const [payment, answer] of new Map(unanswered))
        if (payment.node === node) void submit(payment, answer);
    },
    balances(node) {
      const units = places[node]!.node?.balances(TOPIC);
      const hoursOf = (name: string): number =>
        Number(units?.get(didOf(name)) ?? 0) / MINOR_UNITS_PER_HOUR;
      return units && new Map(names.map((name) => [name, hoursOf(name)]));
    },
    messages: () => network.traffic().sent.frames,
  };
};
