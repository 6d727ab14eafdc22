/**
 * Runs and judges the scenario of a gate, the integration test at the end of a phase. Of three simulated nodes, `yours`
 * runs all the layers that the learner has written so far, and ann and ben run the reference's.
 *
 * The scenario is a check like those of a lab. It gets the learner's layers in the same way as a check that is graded
 * `with mine`. The grader can therefore find the layer at fault, by running the scenario with one of them at a time.
 */
import type { NodeLayers } from '#contracts/layers.ts';
import { nodeName } from '#reference/commands/node-name.ts';
import { readSettings } from '#reference/config.ts';
import { createCluster, TOPIC, type Cluster } from '#reference/sim/cluster.ts';
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { listed } from '../context/layout.ts';
import { nodesWith } from './nodes.ts';
import { createStage, GARDEN, HOUR, NAMES, step, type Name, type Stage } from './stage.ts';

type Balances = { readonly [name in Name]: number };

/** One step of a scenario, and the state that every node must reach soon after it. */
export interface Act {
  /** What happens, as a sentence. */
  readonly text: string;
  readonly play: (stage: Stage) => void | Promise<void>;
  /**
   * The expected balances, in whole hours (the ledger's currency). If there are several choices, the learner's rule
   * decides, and all nodes must show the same one.
   */
  readonly balances: Balances | readonly Balances[];
  /** The number of certificates (decisions with the votes of a quorum) that every node must have accepted. */
  readonly certificates?: number;
  /** Why all nodes come to these balances. */
  readonly because: string;
}

/** What one node shows. */
interface View {
  readonly balances: string;
  /** Entries and notes that only others hold. They are counted when all balances are right. */
  readonly lacks: number;
  readonly certificates: number;
}

/** The result of an act. */
interface Outcome {
  readonly atMs: number;
  readonly seen: { readonly [name in Name]: View };
  readonly isAgreed: boolean;
}

/** The virtual time in which all nodes must agree. It is enough for several rounds of digests. */
const AGREEMENT_TIMEOUT_MS = 60_000;

const wordsOf = (balances: Balances): string =>
  NAMES.map((name) => `${name} ${balances[name] > 0 ? '+' : ''}${balances[name]}`).join(', ');

/** The balances that one node shows, in words. */
const shownBy = (cluster: Cluster, index: number): string => {
  const place = cluster.places[index]!;
  if (!place.node) return 'not running';
  const balances = place.balances(TOPIC);
  const hours = NAMES.map((name, account) => {
    const balance = balances.get(cluster.places[account]!.did) ?? 0n;
    return [name, Number(balance) / HOUR] as const;
  });
  return wordsOf(Object.fromEntries(hours) as unknown as Balances);
};

/** How many entries and notes each node lacks, of all that the three hold. */
const lackedBy = ({ places }: Cluster): readonly number[] => {
  const held = NAMES.map((_, index) => {
    const node = places[index]!.node;
    const isOpen = node?.topics().some(({ topic }) => topic === GARDEN) === true;
    const notes = isOpen ? node.said(GARDEN).map(({ id }) => id) : [];
    return [...(node?.knowledge(TOPIC).ordered() ?? []), ...notes];
  });
  const all = new Set(held.flat());
  return held.map(({ length }) => all.size - length);
};

const look = (cluster: Cluster, expected: readonly string[]): Outcome['seen'] => {
  const balances = NAMES.map((_, index) => shownBy(cluster, index));
  const areRight = balances.every((each) => each === balances[0] && expected.includes(each));
  const lacks = areRight ? lackedBy(cluster) : [];
  const views = NAMES.map((name, index): [string, View] => {
    const certificates = cluster.places[index]!.node?.council.view().accepted ?? 0;
    return [name, { balances: balances[index]!, lacks: lacks[index] ?? 0, certificates }];
  });
  return Object.fromEntries(views) as Outcome['seen'];
};

/** The balances that are correct after an act, in words. */
const expectedOf = ({ balances }: Act): readonly string[] => [balances].flat().map(wordsOf);

const isSettled = ({ certificates }: Act, view: View): boolean =>
  certificates === undefined || view.certificates === certificates;

const playActs = async (
  acts: readonly Act[],
  cluster: Cluster,
  stage: Stage,
): Promise<readonly Outcome[]> => {
  const beganMs = cluster.scheduler.now();
  const outcomes: Outcome[] = [];
  for (const act of acts) {
    const expected = expectedOf(act);
    await act.play(stage);
    const untilMs = cluster.scheduler.now() + AGREEMENT_TIMEOUT_MS;
    let seen: Outcome['seen'];
    let isAgreed: boolean;
    do {
      await step(cluster);
      seen = look(cluster, expected);
      isAgreed = NAMES.every(
        (name) =>
          expected.includes(seen[name].balances) &&
          seen[name].balances === seen.yours.balances &&
          seen[name].lacks === 0 &&
          isSettled(act, seen[name]),
      );
    } while (!isAgreed && cluster.scheduler.now() < untilMs);
    outcomes.push({ atMs: Math.round(cluster.scheduler.now() - beganMs), seen, isAgreed });
    if (!isAgreed) break;
  }
  return outcomes;
};

const traceOf = (acts: readonly Act[], outcomes: readonly Outcome[]): readonly TraceLine[] =>
  outcomes.map(({ atMs, isAgreed }, index) => ({
    atMs,
    text: `${acts[index]!.text}: ${isAgreed ? 'all three agree' : 'wrong result'}`,
    ...(!isAgreed && { bad: true, mark: `after ${AGREEMENT_TIMEOUT_MS / 1_000} s` }),
  }));

const listedNodes = (names: readonly Name[]): string => listed(names.map(nodeName));

/** `on your node: 24 entries are missing; on ann and ben: ...` */
const groupedBy = (names: readonly Name[], words: (name: Name) => string): string =>
  [...new Set(names.map(words))]
    .map((each) => `on ${listedNodes(names.filter((name) => words(name) === each))}: ${each}`)
    .join('; ');

const judge = (acts: readonly Act[], outcomes: readonly Outcome[]): Finding | undefined => {
  const { seen, isAgreed } = outcomes.at(-1)!;
  if (isAgreed) return undefined;
  const act = acts[outcomes.length - 1]!;
  const expected = expectedOf(act);
  const rest = { because: act.because, trace: traceOf(acts, outcomes) };
  const isAlike = NAMES.every((name) => seen[name].balances === seen.yours.balances);
  // If the learner's rule chooses among several results and the nodes disagree, none of them counts as right.
  const areAllWrong = expected.length > 1 && !isAlike;
  const wrong = NAMES.filter((name) => areAllWrong || !expected.includes(seen[name].balances));
  if (wrong.length > 0) {
    return {
      diagnosis: 'no-agreement',
      headline:
        isAlike || expected.length === 1
          ? `${listedNodes(wrong)} ${wrong.length === 1 ? 'shows' : 'show'} wrong balances`
          : 'ann, ben and your node show different balances',
      saw: groupedBy(wrong, (name) => seen[name].balances),
      expected: `on all three: ${expected.join('; or ')}`,
      ...rest,
    };
  }
  const unsettled = NAMES.filter((name) => !isSettled(act, seen[name]));
  if (unsettled.length > 0) {
    return {
      diagnosis: 'not-settled',
      headline: `${listedNodes(unsettled)} ${unsettled.length === 1 ? 'does' : 'do'} not accept the certificate`,
      saw: groupedBy(unsettled, (name) => `${seen[name].certificates} accepted`),
      expected: `on all three: ${act.certificates} accepted`,
      ...rest,
    };
  }
  const lacking = NAMES.filter((name) => seen[name].lacks > 0);
  return {
    diagnosis: 'entries-missing',
    headline: `${listedNodes(lacking)} ${lacking.length === 1 ? 'lacks' : 'lack'} entries`,
    saw: groupedBy(lacking, (name) => `${seen[name].lacks} missing`),
    expected: 'all three hold the same entries',
    ...rest,
  };
};

/**
 * Makes the check of a gate that plays these acts. `stewards` is the number of nodes that vote on certificates. ann,
 * ben and yours are the first of them.
 */
export const scenario = (
  id: string,
  law: string,
  acts: readonly Act[],
  { stewards = 1 }: { readonly stewards?: number } = {},
): Check =>
  check({
    id,
    verb: 'implement',
    law,
    points: 0,
    place: { file: '', symbol: '' },
    hints: ['', '', ''],
    waits: true,
    inputs: () => ['gate'],
    async observe(_, seed: string, layers = {}) {
      const { own, others } = nodesWith(layers);
      const layersOf = (index: number): NodeLayers => (NAMES[index] === 'yours' ? own : others);
      const cluster = createCluster({
        seed,
        nodes: Math.max(NAMES.length, stewards),
        stewards,
        liars: 1,
        settings: readSettings({ pullBytesMax: 16_384, waitingMax: 8 }),
        layersOf,
        // Frames arrive in pieces.
        conditions: { cut: true },
      });
      // The stewards that have no part in the acts start here.
      for (const { index } of cluster.honest.slice(NAMES.length)) await cluster.start(index);
      const stage = createStage(cluster, layersOf);
      try {
        return await playActs(acts, cluster, stage);
      } finally {
        stage.close();
      }
    },
    judge: (_, outcomes) => judge(acts, outcomes),
    describe: (_, outcomes) => traceOf(acts, outcomes),
    proves: (_, [outcomes = []]) =>
      traceOf(acts, outcomes)
        .map(({ text }) => text)
        .join('\n'),
  });
