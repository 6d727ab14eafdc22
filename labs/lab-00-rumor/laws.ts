/** The three nodes of lab 00, the warm-up, and the properties (laws) that must hold for the rumors that they show. */
import type { Place } from '#checkpoint';
import type { ProtocolCall, ProtocolRun } from '#contracts/protocol.ts';
import type { Cluster, Law } from '#labs/harness/protocol-world/cluster.ts';
import type { Spread } from './given.ts';

const NAMES = ['ann', 'ben', 'cleo'];

/** In each scene, one node starts the rumor and makes all corrections. */
const toldIn = ({ history }: ProtocolRun): { teller: string; texts: readonly string[] } => ({
  teller: history[0]?.node ?? '',
  texts: history.map(({ input }) => (input as Spread).text),
});

/** The function that lacks a line. If the learner has renamed it, the verdict points to the node. */
const placeOf = (symbol: string): Place => ({ file: 'rumor.ts', symbol, formerSymbol: 'node' });

const quoted = (view: unknown): string => JSON.stringify(view) ?? 'no text';

/**
 * Requires a view of each node. The other laws take a node without a view for one that has crashed, and so ask nothing
 * of it. Before the first fault, no node has crashed.
 */
const allHaveViews: Law = ({ faultless, views }) => {
  const name = NAMES.find((each) => !Object.hasOwn(views, each));
  if (!faultless || name === undefined) return undefined;
  return {
    diagnosis: 'no-view',
    headline: 'The checks cannot see what a node knows',
    saw: `${name} has no function view`,
    expected: 'a function view that returns the text of the rumor',
    because: 'the checks see only what each node shows',
  };
};

const tellerKeepsLatest: Law = (run) => {
  const { teller, texts } = toldIn(run);
  if (!Object.hasOwn(run.views, teller) || run.views[teller] === texts.at(-1)) return undefined;
  return {
    diagnosis: 'goes-back',
    headline: texts.length > 1 ? 'The correction is gone' : `${teller} forgets the rumor`,
    saw: `${teller} shows ${quoted(run.views[teller])}`,
    expected: `${teller} shows ${quoted(texts.at(-1))}`,
    because: 'older news must not replace newer news',
    place: placeOf('receive'),
  };
};

/**
 * The index of the newest text that each node has shown. A law gets only the present views, so this map remembers the
 * earlier ones. Its key is the first request of a run.
 */
const newestShown = new WeakMap<ProtocolCall, Map<string, number>>();

/** Without this law, the nodes could lose a correction after its teller has crashed, and agree on the old rumor. */
const nobodyGoesBack: Law = (run) => {
  const [first] = run.history;
  if (!first) return undefined;
  const { texts } = toldIn(run);
  const newest = newestShown.get(first) ?? new Map<string, number>();
  newestShown.set(first, newest);
  for (const [name, view] of Object.entries(run.views)) {
    if (typeof view !== 'string' || !texts.includes(view)) continue;
    const before = newest.get(name) ?? 0;
    // A correction may repeat an earlier text, so the search begins at the text that this node has shown.
    const now = texts.indexOf(view, before);
    if (now === -1) {
      return {
        diagnosis: 'goes-back',
        headline: `${name} goes back to the old rumor`,
        saw: `${name} shows ${quoted(view)}`,
        expected: `${name} still shows ${quoted(texts[before])}`,
        because: 'older news must not replace newer news',
        place: placeOf('receive'),
      };
    }
    newest.set(name, now);
  }
  return undefined;
};

/** Whether a chain of messages has led from the first request to this node. */
const isReached = ({ history, mayKnow }: ProtocolRun, node: string): boolean =>
  mayKnow(history[0]!, { node, input: undefined, invokedAt: 0, crashed: false, last: false });

/**
 * Requires that all running nodes show the latest rumor that any of them knows. A rumor that only a crashed node knew
 * need not spread.
 */
const allKnowLatest: Law = (run) => {
  const { teller, texts } = toldIn(run);
  const views = Object.entries(run.views);
  const latest = texts.findLast((text) => views.some(([, view]) => view === text));
  const behind = views.find(([, view]) => latest !== undefined && view !== latest);
  if (!behind) return undefined;
  const [name, view] = behind;
  const [knower] = views.find(([, other]) => other === latest)!;
  const facts = {
    saw: `after ten seconds without faults, ${name} shows ${quoted(view)}`,
    expected: `${name} shows ${quoted(latest)}`,
    because: `${knower} knows it, and can reach ${name}`,
    place: placeOf('receive'),
  };
  if (texts.some((text) => text === view))
    return { diagnosis: 'keeps-old', headline: `${name} is left with the old rumor`, ...facts };
  if (!Object.hasOwn(run.views, teller))
    return { diagnosis: 'stops-halfway', headline: 'The rumor stops halfway', ...facts };
  return isReached(run, name)
    ? { diagnosis: 'never-keeps', headline: `${name} gets a message, but does not keep the rumor`, ...facts }
    : { diagnosis: 'never-hears', headline: `${name} never hears the rumor`, ...facts, place: placeOf('tell') };
};

const secondTellerIn = (steps: readonly string[]): string | undefined => {
  const [first, second] = new Set(steps.flatMap((step) => /^ask (\S+)/.exec(step)?.[1] ?? []));
  return (
    second &&
    `${first} has started the rumor, so only ${first} can correct it. Two tellers need the vector clocks of lab 07`
  );
};

export const CLUSTERS: readonly Cluster[] = [
  {
    name: '3 nodes',
    file: 'rumor.ts',
    roles: {
      node: {
        names: NAMES,
        operations: ['friday', 'sunday'].map((text) => ({ kind: 'spread', text })),
        openRequestsMax: Infinity,
        mayDie: 1,
      },
    },
    faults: ['lose', 'duplicate'],
    always: [],
    invariants: [allHaveViews, tellerKeepsLatest, nobodyGoesBack],
    eventually: [allKnowLatest],
    refusalOf: secondTellerIn,
  },
];
