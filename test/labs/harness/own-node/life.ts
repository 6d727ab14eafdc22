/** A learner's own node in the simulator: the life of a small cooperative, and what must hold after it. */
import { expect } from 'vitest';
import { asJson } from '#contracts/records.ts';
import type { Lab } from '#labs/catalog.ts';
import { createBundler } from '#labs/harness/grading/bundle.ts';
import { diskFiles } from '#labs/harness/grading/node/files.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { folderSubject, type Edit } from '#labs/harness/grading/subject.ts';
import { partsOf } from '#labs/harness/graft/guarding.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';
import type { Reporter } from '#labs/harness/own-node/guards/reporter.ts';
import { ownLayers, type LoadedLab } from '#labs/harness/own-node/layers.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createCluster, TOPIC } from '#reference/sim/cluster.ts';
import {
  balancesOf,
  exportOf,
  nodeOf,
  problemsOf,
  recordsOf,
  run,
} from '#test/support/clusters.ts';
import { createLiar } from '#test/support/liar.ts';
import { ann, ben, cleo, dan, names, over } from '#test/support/stewards.ts';

const unwatched = { called() {}, returned() {} };

export const load = async (lab: Lab, edits: readonly Edit[] = [], folder = solutionOf(lab)) => {
  const subject = folderSubject(diskFiles, lab, folder, edits);
  if ('kind' in subject) throw new Error(subject.reason);
  const bundler = await createBundler(nodeHost, subject);
  const bundle = await bundler.rebuild();
  await bundler.dispose();
  if (!bundle.ok) throw new Error(bundle.problem.reason);
  return { lab, parts: partsOf({ ...bundle, lab: lab.number }, unwatched) };
};

class Stopped extends Error {}

const unlessStopped = (error: unknown) => {
  if (!(error instanceof Stopped || (error as Error).cause instanceof Stopped)) throw error;
};

/** ann has these labs in her node. She and ben are the stewards, cleo is a member, and dan cheats. */
export const found = async (labs: readonly Omit<LoadedLab, 'watch'>[]) => {
  /** The warnings, by layer and function. */
  const warnings = new Map<string, string>();
  const failures: string[] = [];
  const logged: string[] = [];
  const stop = (words: string): never => {
    if (failures.length === 0) failures.push(words);
    cluster.crash(ann);
    throw new Stopped(words);
  };
  const reporter: Reporter = {
    warn: (culprit, what) => void warnings.set(culprit.join(' '), what),
    note: (sentence) => void warnings.set('note', sentence),
    fail: (culprit, what) => stop(`${culprit.join(' ')}: ${what}`),
  };
  const watch = { ...unwatched, failed: (error: unknown) => stop(String(error)) };
  let layers = referenceLayers;
  const cluster = createCluster({
    seed: 'own node',
    nodes: 4,
    stewards: 2,
    names: names.slice(0, 4),
    settings: readSettings(),
    layersOf: (index) => (index === ann ? layers : referenceLayers),
    log: (_, { event }) => void logged.push(event),
  });
  layers = await ownLayers(
    labs.map((each) => ({ ...each, watch })),
    reporter,
  );
  const place = (index: number) => cluster.places[index]!;
  const wait = (ms: number): Promise<void> =>
    run(cluster, ms, 500).catch((error) => {
      unlessStopped(error);
      return wait(ms);
    });
  for (const index of [ann, ben, cleo]) await cluster.start(index).catch(unlessStopped);
  await wait(3_000);

  return {
    ...over(cluster),
    cluster,
    layers,
    place,
    wait,
    warnings,
    failures,
    liar: createLiar(cluster, place(dan)),
    /** The balances that a node shows to people. */
    balances(index: number) {
      const node = nodeOf(place(index));
      const shown = node.shownBalances?.(TOPIC) ?? node.balances(TOPIC);
      return cluster.places.map(({ did }) => shown.get(did) ?? 0n);
    },
    async trade() {
      for (const from of [ann, ben, cleo]) cluster.pay(from, (from + 1) % 3, BigInt(100 + from));
      await wait(2_000);
    },
    /** ann starts without her layers. Nothing is lost or damaged, and her account goes on. */
    async expectWhole() {
      cluster.crash(ann);
      layers = referenceLayers;
      logged.length = 0;
      await cluster.start(ann);
      expect(logged.filter((event) => /damaged|lost/.test(event))).toEqual([]);
      await wait(60_000);
      const before = cluster.acknowledged.size;
      cluster.pay(ann, ben, 1n);
      await wait(30_000);
      expect(cluster.acknowledged.size).toBe(before + 1);
      expect(problemsOf(place(ann))).toEqual([]);
      expect(exportOf(place(ann))).toBe(exportOf(place(ben)));
      expect(balancesOf(cluster, place(ann))).toEqual(balancesOf(cluster, place(ben)));
      const held = recordsOf(place(ben)).map(({ id }) => id);
      expect(held).toEqual(expect.arrayContaining([...cluster.acknowledged]));
      expect(nodeOf(place(ben)).knowledge(TOPIC).forked()).not.toContain(place(ann).did);
    },
  };
};

/** Payments, a forgery, an entry over the limit, a cut with a fork, and a power cut. */
export const live = async (labs: Parameters<typeof found>[0]) => {
  const life = await found(labs);
  const { cluster, place, liar, wait, trade } = life;
  const show = async (index: number, ...records: Parameters<typeof asJson>[0][]) => {
    liar.tell(place(index), [
      { type: 'announce', topic: TOPIC, records: records.map(asJson), ids: [] },
    ]);
    await wait(2_000);
  };
  await trade();
  await trade();
  const first = liar.sign({ after: undefined, to: place(ann), amount: 7 });
  const second = liar.sign({ after: first, to: place(ann), amount: 999_999_999 });
  const forged = liar.sign({ after: undefined, to: place(ann), amount: 8 });
  await show(ann, second, first, first, { ...forged, signature: first.signature });
  await trade();
  await wait(30_000);

  life.cut([ann], [ben, cleo]);
  for (const index of [ann, ben]) {
    await show(index, liar.sign({ after: second, to: place(index), amount: 50 }));
  }
  await trade();
  cluster.network.heal();
  await wait(60_000);

  cluster.crash(ann);
  await trade();
  await cluster.start(ann).catch(unlessStopped);
  await trade();
  await wait(60_000);
  return life;
};
