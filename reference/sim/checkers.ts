/**
 * Checks the properties ("laws") of a simulated cluster from outside the nodes. The checkers ask every node what an
 * operator could ask, and compare the answers with the simulator's own record of the run. They share no code with what
 * they check. `witness.ts` checks the properties for which every event must be observed.
 *
 *   conserved   on every node, at every moment, each currency sums to zero
 *   kept        a record that was acknowledged to a payer is on every node in the end, and no node loses it
 *   genuine     no node holds a record that nobody authored
 *   agreed      in the end all nodes export the same bytes and show the same balances
 *   alike       no two nodes give one record different verdicts
 *   causal      no node delivers a record before its parents
 *   single      no honest author signs one sequence number twice
 *   calm        no node wrongly reports a copied data directory or a damaged disk
 *   bounded     no record waits for ancestors in the end, and no queue ever exceeds its limit
 *   quiet       nodes that agree send few frames
 *   safe        no number has two certificates, and a quorum has approved each one (`council/audit.ts`)
 *   live        the council decides what a quorum has approved (`council/council.ts`)
 *
 * A node whose key is replaced or not admitted gets no records, so it need not agree in the end. The others must still
 * get its entries.
 *
 * Under churn, "every node" in the end means every member who has joined and has not left for good. A record is *gone*
 * if only members who left for good have stored it. `kept` does not ask for such a record, and `bounded` lets it wait.
 */
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';

/** The resources that a node uses at this moment, as its simulated network and host measure them. */
export interface Load {
  readonly links: number;
  /** The bytes that wait in the send queues of its links. */
  readonly unsentBytes: number;
  readonly timers: number;
  /** Frames sent since the beginning. */
  readonly frames: number;
}

/** A node as a checker sees it. */
export interface Observed {
  readonly name: string;
  topics(): readonly {
    readonly topic: Topic;
    readonly waiting: number;
    readonly missing: number;
    readonly fingerprint: string;
  }[];
  balances(topic: Topic): ReadonlyMap<Did, bigint>;
  /** The records in canonical form, one for each line. */
  exported(topic: Topic): Iterable<string>;
  /** The status of a record's verdict. */
  verdict(id: RecordId): string | undefined;
  load(): Load;
}

/** The names of the laws above. */
export const LAWS = [
  'conserved',
  'kept',
  'genuine',
  'agreed',
  'alike',
  'causal',
  'single',
  'calm',
  'bounded',
  'quiet',
  'safe',
  'live',
] as const;

export interface Violation {
  readonly law: (typeof LAWS)[number];
  readonly node: string;
  readonly detail: string;
}

/** The limits that no node may ever exceed. */
export interface Bounds {
  readonly waitingMax: number;
  readonly unsentBytesMax: number;
  readonly timersMax: number;
}

/**
 * For each member of a cluster, a node needs about six timers: for dialling, for the link and its Hello, and for a
 * subscription. It needs twice as many while a new link replaces an old one.
 */
const TIMERS_PER_MEMBER = 16;
/** The allowance for the gossip timers of a topic: `digest`, `pull` and `wants`. */
const TIMERS_PER_NODE = 16;
/** The send queue of a link holds a mebibyte, plus the frame that crosses this limit. */
const UNSENT_BYTES_PER_LINK = 2 * 1_048_576;

/** The limits for a node in a cluster with this many members. */
export const boundsFor = (members: number, waitingMax: number): Bounds => ({
  waitingMax,
  unsentBytesMax: 2 * members * UNSENT_BYTES_PER_LINK,
  timersMax: TIMERS_PER_NODE + members * TIMERS_PER_MEMBER,
});

type Topics = ReturnType<Observed['topics']>;

const exceeding = (node: Observed, topics: Topics, bounds: Bounds): string[] => {
  const { unsentBytes, timers } = node.load();
  const figures: readonly (readonly [what: string, figure: number, max: number])[] = [
    ...topics.flatMap(({ topic, waiting, missing }): [string, number, number][] => [
      [`records of ${topic} wait for ancestors`, waiting, bounds.waitingMax],
      // A waiting record lacks at most the 17 records that it names: 16 parents and `previous`.
      [`ancestors in ${topic} are missing`, missing, 17 * bounds.waitingMax],
    ]),
    ['bytes wait for links', unsentBytes, bounds.unsentBytesMax],
    ['timers are set', timers, bounds.timersMax],
  ];
  return figures
    .filter(([, figure, max]) => figure > max)
    .map(([what, figure, max]) => `${figure} ${what}, at most ${max} may`);
};

/** Checks the properties that must hold at every moment: `bounded` and `conserved`. */
export const checkAlways = (node: Observed, bounds: Bounds): Violation[] => {
  const topics = node.topics();
  const violations = exceeding(node, topics, bounds).map((detail): Violation => ({
    law: 'bounded',
    node: node.name,
    detail,
  }));
  for (const { topic } of topics) {
    let sum = 0n;
    for (const balance of node.balances(topic).values()) sum += balance;
    if (sum !== 0n) {
      violations.push({ law: 'conserved', node: node.name, detail: `${topic} sums to ${sum}` });
    }
  }
  return violations;
};

interface Line {
  readonly id: RecordId;
}

const idOf = (line: string): RecordId => (JSON.parse(line) as Line).id;

/** Whether all nodes show the same fingerprints. Then the run may end and be checked in full. */
export const agreed = (nodes: readonly Observed[]): boolean => {
  const shownBy = (node: Observed): string =>
    node
      .topics()
      .map(({ topic, fingerprint }) => `${topic} ${fingerprint}`)
      .join();
  const first = nodes[0] && shownBy(nodes[0]);
  return nodes.every((node) => shownBy(node) === first);
};

const disagreements = (nodes: readonly Observed[]): Violation[] => {
  const [first, ...others] = nodes;
  if (!first) return [];
  return others.flatMap((other) =>
    first.topics().flatMap(({ topic }) => compareTwo(first, other, topic)),
  );
};

const compareTwo = (left: Observed, right: Observed, topic: Topic): Violation[] => {
  const violations: Violation[] = [];
  const [leftLines, rightLines] = [[...left.exported(topic)], [...right.exported(topic)]];
  if (leftLines.join('\n') !== rightLines.join('\n')) {
    const detail = `${topic}: ${rightLines.length} records, ${left.name} has ${leftLines.length}, and the exports differ`;
    violations.push({ law: 'agreed', node: right.name, detail });
  }
  const show = (balances: ReadonlyMap<Did, bigint>): string =>
    [...balances].map(([account, balance]) => `${account} ${balance}`).join('\n');
  if (show(left.balances(topic)) !== show(right.balances(topic))) {
    const detail = `${topic}: balances differ from ${left.name}`;
    violations.push({ law: 'agreed', node: right.name, detail });
  }
  const rightIds = new Set(rightLines.map(idOf));
  const judged = leftLines
    .map(idOf)
    .find((id) => rightIds.has(id) && left.verdict(id) !== right.verdict(id));
  if (judged !== undefined) {
    const detail = `${judged} is ${right.verdict(judged)} here and ${left.verdict(judged)} on ${left.name}`;
    violations.push({ law: 'alike', node: right.name, detail });
  }
  return violations;
};

/** What the run knows about its records in the end. */
export interface History {
  readonly acknowledged: ReadonlySet<RecordId>;
  readonly authored: ReadonlySet<RecordId>;
  /** Records that only members who left for good have stored. Each may wait on a node for another one of them. */
  readonly gone: ReadonlySet<RecordId>;
  /**
   * Whether a Byzantine member may have signed descendants of a record that no honest node got. These descendants wait
   * until the nodes give them up, minutes later.
   */
  readonly mayWait: boolean;
}

/** Checks the properties of the end of a run. Call it when all faults have ended and the nodes had time to repair. */
export const checkFinally = (
  nodes: readonly Observed[],
  { acknowledged, authored, gone, mayWait }: History,
): Violation[] => {
  const violations = disagreements(nodes);
  // The earliest record that is gone has no missing ancestor, so it cannot wait.
  const waitingMax = Math.max(0, gone.size - 1);
  for (const node of nodes) {
    const held = new Set(node.topics().flatMap(({ topic }) => [...node.exported(topic)].map(idOf)));
    const lost = [...acknowledged].filter((id) => !held.has(id) && !gone.has(id));
    if (lost.length > 0) {
      const detail = `${lost.length} of ${acknowledged.size} acknowledged records are missing, the first ${lost[0]}`;
      violations.push({ law: 'kept', node: node.name, detail });
    }
    const strange = [...held].filter((id) => !authored.has(id));
    if (strange.length > 0) {
      violations.push({ law: 'genuine', node: node.name, detail: `nobody authored ${strange[0]}` });
    }
    for (const { topic, waiting } of node.topics()) {
      if (waiting <= waitingMax || mayWait) continue;
      const detail = `${topic}: ${waiting} records still wait for ancestors`;
      violations.push({ law: 'bounded', node: node.name, detail });
    }
  }
  return violations;
};
