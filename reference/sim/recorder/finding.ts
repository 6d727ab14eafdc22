/**
 * Turns the result of a simulation into the finding of its recording: which property ("law") was violated, on which
 * node, and by which entry.
 */
import { saidIn } from '#reference/picture/lookahead.ts';
import type { About, Entry, Event, Found } from '#reference/picture/recording.ts';
import type { Violation } from '../checkers.ts';
import type { SimulationReport } from '../simulation.ts';
import type { Names } from './names.ts';
import { hoursText } from './words.ts';

type Law = Violation['law'];

/** The properties of `checkers.ts`, each worded as a requirement. */
const LAWS: { readonly [law in Law]: string } = {
  conserved: 'on every node, all balances must add up to zero',
  kept: 'an entry whose author was told that it is safe must reach every node and stay there',
  genuine: 'no node may hold an entry that nobody wrote',
  agreed: 'in the end, all nodes must hold the same entries and show the same balances',
  alike: 'all nodes must judge an entry alike',
  causal: 'a node must take an entry after everything that the entry links to',
  single: 'no node may hold two entries under one number of an honest author',
  calm: 'a node may report damage only if there is some',
  bounded: 'no queue may grow without limit, and nothing may wait in the end',
  quiet: 'nodes that agree must send few messages',
  safe: 'each number must have at most one certificate, which a quorum has approved',
  live: 'the council must decide what a quorum has approved',
};

/**
 * The headline for each property: what the node did. It is made from the checker's text and the entries that this text
 * names.
 */
const DID: {
  readonly [law in Law]: (node: string, saw: string, entries: readonly Entry[]) => string;
} = {
  conserved: (node, saw) => {
    const sum = BigInt(/-?\d+$/.exec(saw)?.[0] ?? 0);
    return `the balances on ${node} add up to ${hoursText(sum)}`;
  },
  kept: (node, saw, [entry]) => `${node} ${saw.endsWith('gone') ? 'has lost' : 'lacks'} ${entry}`,
  genuine: (node, _, [entry]) => `${node} holds ${entry}, which nobody wrote`,
  agreed: (node) => `${node} does not agree with the others`,
  alike: (node, saw) => saw.replace(' here ', ` on ${node} `),
  causal: (node, _, [entry, link]) => `${node} takes ${entry} before ${link}, which ${entry} names`,
  single: (node, _, [one, other]) => `${node} holds two entries as one number: ${one} and ${other}`,
  calm: (node) => `${node} reports damage`,
  bounded: (node) => `too much waits on ${node}`,
  quiet: (node) => `${node} sends too many messages`,
  safe: (node) => `the council is not safe on ${node}`,
  live: () => 'the council does not decide',
};

/** The properties whose headline leaves out details, so that the finding also carries the checker's text. */
const IN_SHORT: readonly Law[] = ['agreed', 'calm', 'bounded', 'quiet', 'safe', 'live'];

type Taking = Extract<Event, { readonly on: 'store' | 'deliver' | 'forget' }>;

const isTaking = (event: Event): event is Taking => event.on === 'deliver';

/** The first entry that a remaining node has not delivered by the end of the run, and that node. */
const lackIn = (events: readonly Event[], left: ReadonlySet<string>): About | undefined => {
  const taken = events.filter(isTaking).filter(({ node }) => !left.has(node));
  const nodes = [...new Set(taken.map(({ node }) => node))];
  const holders = new Map<string, Set<string>>();
  for (const { entry, node } of taken) {
    holders.getOrInsertComputed(entry, () => new Set()).add(node);
  }
  for (const [entry, held] of holders) {
    const node = nodes.find((each) => !held.has(each));
    if (node !== undefined) return { node, entry };
  }
  return undefined;
};

/** The properties that a single event violates: the one in which the node delivers the entry. */
const OF_A_MOMENT: readonly Law[] = ['genuine', 'alike', 'causal', 'single'];

const aboutOf = (
  law: Law,
  node: string,
  named: readonly Entry[],
  events: readonly Event[],
): About => {
  // Of two entries with the same sequence number, the second one is the violation.
  const entry = law === 'single' ? named.at(-1) : named[0];
  if (entry === undefined) return { node };
  const event = OF_A_MOMENT.includes(law)
    ? events.findLastIndex((each) => isTaking(each) && each.node === node && each.entry === entry)
    : -1;
  return { node, entry, ...(event >= 0 && { event }) };
};

/** The headline for a missing entry. It distinguishes an entry that arrived at the node from one that never did. */
const missingText = ({ node, entry = '' }: About, events: readonly Event[]): string => {
  const hasArrived = events.some(
    (event) =>
      event.on === 'hear' &&
      event.node === node &&
      saidIn(events, event.of)?.entries.includes(entry),
  );
  return hasArrived ? `${node} never takes ${entry}` : `${entry} never reaches ${node}`;
};

/**
 * The finding for a violated property or a stalled run; otherwise undefined. Of several violations, it prefers the
 * first that a single event caused. `left` names the nodes that left permanently.
 */
export const findingOf = (
  { verdict, violations, members }: SimulationReport,
  names: Names,
  events: readonly Event[],
  left: ReadonlySet<string>,
): Found | undefined => {
  const violation = violations.find(({ law }) => OF_A_MOMENT.includes(law)) ?? violations[0];
  if (!violation && verdict !== 'stalled') return undefined;
  const law = violation?.law ?? 'agreed';
  const because = `broken law: ${LAWS[law]}`;
  const lack = law === 'agreed' ? lackIn(events, left) : undefined;
  if (lack) return { headline: missingText(lack, events), because, about: lack };
  if (!violation && members && members.paid < members.joined) {
    return {
      headline: 'a newcomer never pays',
      because: 'every newcomer must catch up, get credit and pay',
    };
  }
  if (!violation) return { headline: 'the nodes never agree', because };
  const node = names.inText(violation.node);
  const saw = names.inText(violation.detail);
  const named = saw.match(/\b(?:n|liar)\d+#\d+[a-z]?\b/g) ?? [];
  const about = aboutOf(law, node, named, events);
  return {
    headline: DID[law](node, saw, named),
    ...(IN_SHORT.includes(law) && { saw }),
    because,
    about,
  };
};
