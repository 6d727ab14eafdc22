/** The three nodes of lab 00, the warm-up, and the properties (laws) that must hold for the rumors that they show. */
import type { Place } from '#checkpoint';
import type { ProtocolRun } from '#contracts/protocol.ts';
import type { Cluster, Law } from '#labs/harness/protocol-world/cluster.ts';
import type { Spread } from './given.ts';

/** In each scene, one node starts the rumor and makes all corrections. */
const toldIn = ({ history }: ProtocolRun): { teller: string; texts: readonly string[] } => ({
  teller: history[0]?.node ?? '',
  texts: history.map(({ input }) => (input as Spread).text),
});

/** The function that lacks a line. If the learner has renamed it, the verdict points to the node. */
const placeOf = (symbol: string): Place => ({ file: 'rumor.ts', symbol, formerSymbol: 'node' });

const quoted = (view: unknown): string => JSON.stringify(view) ?? 'no text';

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
  return Object.hasOwn(run.views, teller)
    ? { diagnosis: 'never-hears', headline: `${name} never hears the rumor`, ...facts, place: placeOf('tell') }
    : { diagnosis: 'stops-halfway', headline: 'The rumor stops halfway', ...facts };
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
        names: ['ann', 'ben', 'cleo'],
        operations: ['friday', 'sunday'].map((text) => ({ kind: 'spread', text })),
        openRequestsMax: Infinity,
        mayDie: 1,
      },
    },
    faults: ['lose', 'duplicate'],
    always: [],
    invariants: [tellerKeepsLatest],
    eventually: [allKnowLatest],
    refusalOf: secondTellerIn,
  },
];
