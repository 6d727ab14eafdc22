/** Every byte that reaches an old node, read by the schemas that it has: today's nodes say nothing new to it. */
import { expect, it } from 'vitest';
import type { Json } from '#contracts/identifiers.ts';
import { readSettings } from '#reference/config.ts';
import { TOPIC, type NodePlace } from '#reference/sim/cluster.ts';
import { nodeOf, run, runUntil } from '#test/support/clusters.ts';
import { trade } from '#test/support/lives.ts';
import { startMixed } from '#test/support/mixed.ts';
import { policyOf } from '#test/support/proof.ts';
import { releasedProgram } from '#test/support/released.ts';
import { tapped } from '#test/support/tapped.ts';
import { signersOfSteps } from './ordering-steps.ts';

/** Every message and every kind of record that released nodes know. A run in which one is missing proves little. */
const KNOWN = [
  'hello',
  'hello-proof',
  'ping',
  'pong',
  'subscribe',
  'unsubscribe',
  'subscribe-ack',
  'announce',
  'request',
  'response',
  'digest',
  'pull-request',
  'pull-response',
  'icn/entry/1',
  'icn/dispute/1',
  'icn/trust/1',
  'icn/note/1',
  'icn/proposal/1',
  'icn/vote/1',
];

it('today’s nodes send nothing that the release cannot read', async () => {
  const { layers } = await releasedProgram();
  const content = layers.content();
  const frames = layers.frames({ content });
  const seen = new Set<string>();
  const unread: string[] = [];
  const records: string[] = [];
  const note = (claim: Json): void => {
    const { kind, network } = claim as { readonly kind: string; readonly network: string };
    const opened = layers.records({ content, network: network as never }).open(claim);
    seen.add(kind);
    records.push(JSON.stringify(claim));
    if (!opened.ok) unread.push(`${kind}: ${opened.reason}`);
  };
  const listen = () => {
    const decoder = frames.decoder();
    return (bytes: Uint8Array): void => {
      for (const outcome of decoder.push(bytes)) {
        if (!outcome.ok) {
          unread.push(outcome.reason);
          continue;
        }
        seen.add(outcome.value.type);
        if ('records' in outcome.value) outcome.value.records.forEach(note);
      }
    };
  };

  const { cluster, brokenLaws } = await startMixed('on the wire', 4, {
    stewards: 2,
    // A record above this is named, and who lacks it asks.
    settings: readSettings({ pingMissesMax: 10, pushBytesMax: 512 }),
    conditions: { dropRate: 0.1 },
    hostOf: (index, host) => (index % 2 === 1 ? tapped(host, listen) : host),
  });
  const [anna, ben, cara] = cluster.places as [NodePlace, NodePlace, NodePlace, NodePlace];
  await run(cluster, 3_000);
  for (const place of cluster.places) nodeOf(place).open(policyOf('garden:plans'));
  await trade(cluster, 10);
  // Only today's nodes speak from here on; the old ones are told.
  const [entry] = nodeOf(anna).history(TOPIC, anna.did);
  void nodeOf(anna).dispute(TOPIC, entry!.record.id, 'too much');
  void nodeOf(cara).attest(ben.did, 0.7, 30);
  void nodeOf(cara).publish('garden:plans', 'carrots');
  const { council } = nodeOf(anna);
  const checkpoint = council.checkpoint([]);
  if (checkpoint.ok) void council.propose(checkpoint.value);
  await runUntil(cluster, () => council.view().accepted === 1);
  // Who was away asks for what is missing.
  cluster.crash(ben.index);
  await trade(cluster, 10);
  await cluster.start(ben.index);
  await run(cluster, 20_000);
  nodeOf(cara).close('garden:plans');

  expect(await brokenLaws()).toEqual([]);
  expect(unread).toEqual([]);
  expect([...seen].sort()).toEqual(KNOWN.sort());
  const both = [anna.did, ben.did].sort();
  expect(signersOfSteps(records, 1)).toMatchObject({ prevote: both, precommit: both });
});
