/** `explore`: its runs in a second, beside those of the release and of fast-check's scheduler. */
import * as fc from 'fast-check';
import type { Protocol, ProtocolHandlers, ProtocolHost } from '#contracts/protocol.ts';
import * as kit from '#reference/library/sim.ts';
import { paxos } from '#test/support/protocols/paxos.ts';
import { protocolOf, THREE_NAMES } from '#test/support/protocols/sample.ts';
import { counterLaw, shard } from '#test/support/protocols/shard.ts';
import { RELEASE, releasedModule } from '#test/support/released.ts';
import { median, timedAsync } from './measure.ts';
import type { Figure } from './report.ts';

const [ROUNDS, RUNS] = [5, 500];
/** How many posts each node of the causal broadcast writes. */
const POSTS = 5;

/** Tries `RUNS` runs with this seed, and returns whether one has failed. */
type Search = (seed: number) => boolean | Promise<boolean>;

interface Post {
  readonly author: string;
  /** How many posts of each node the author had delivered, this one included. */
  readonly clock: Readonly<Record<string, number>>;
}

interface Poster {
  message: Post;
  view: { delivered: Record<string, number>; latest: Post | null };
}

/**
 * Causal broadcast: a node holds a post back until it has all that the author had. Each node posts at its start and
 * after each delivery, so every run has the same 30 messages. With `isEager`, a post waits only for its own author's.
 */
const poster =
  (isEager: boolean) =>
  (host: Pick<ProtocolHost<Poster>, 'self' | 'send'>): ProtocolHandlers<Poster> => {
    const delivered = Object.fromEntries(THREE_NAMES.map((name) => [name, 0]));
    const held: Post[] = [];
    let latest: Post | null = null;
    const post = (): void => {
      if (delivered[host.self] === POSTS) return;
      delivered[host.self]!++;
      for (const to of THREE_NAMES)
        if (to !== host.self) host.send(to, { author: host.self, clock: { ...delivered } });
    };
    const isReady = ({ author, clock }: Post): boolean =>
      THREE_NAMES.every((name) =>
        name === author
          ? clock[name] === delivered[name]! + 1
          : isEager || clock[name]! <= delivered[name]!,
      );
    post();
    return {
      view: () => ({ delivered, latest }),
      receive(_, message) {
        held.push(message);
        for (let at; (at = held.findIndex(isReady)) >= 0; post()) {
          [latest] = held.splice(at, 1) as [Post];
          delivered[latest.author]!++;
        }
      },
    };
  };

const isCausal = (views: readonly Poster['view'][]): boolean =>
  views.every(({ delivered, latest }) =>
    THREE_NAMES.every((name) => (latest?.clock[name] ?? 0) <= delivered[name]!),
  );

const broadcast = (isEager: boolean): Protocol =>
  protocolOf<{ poster: Poster }>({
    roles: { poster: { code: poster(isEager), names: THREE_NAMES } },
    faults: ['reorder'],
    invariants: { causal: ({ views }) => isCausal(Object.values(views)) },
  });

/** The same nodes and the same law under fast-check, which copies and checks no message and no view. */
const broadcastWithFastCheck =
  (isEager: boolean): Search =>
  async (seed) => {
    const property = fc.asyncProperty(fc.scheduler(), async (scheduler) => {
      let holds = true;
      const send = async (from: string, to: string, message: Post): Promise<void> => {
        await scheduler.schedule(Promise.resolve());
        nodes[THREE_NAMES.indexOf(to)]!.receive(from, message);
        holds &&= isCausal(nodes.map((node) => node.view!()));
      };
      const nodes = THREE_NAMES.map((self) =>
        poster(isEager)({ self, send: (to, message) => void send(self, to, message) }),
      );
      await scheduler.waitIdle();
      return holds;
    });
    return fc.assert(property, { seed, numRuns: RUNS }).then(
      () => false,
      () => true,
    );
  };

const searchWith =
  ({ explore }: typeof kit, protocol: Protocol): Search =>
  (seed) =>
    explore(protocol, { seed, runs: RUNS }) !== undefined;

/** The median times of searches that take turns, after one round that warms them up. */
const mediansMs = async (searches: readonly Search[], mustFail: boolean): Promise<number[]> => {
  const times = searches.map((): number[] => []);
  for (let seed = 0; seed <= ROUNDS; seed++)
    for (const [place, search] of searches.entries()) {
      const tookMs = await timedAsync(async () => {
        if ((await search(seed)) !== mustFail) throw new Error('A search has the wrong result.');
      });
      if (seed > 0) times[place]!.push(tookMs);
    }
  return times.map(median);
};

const runsPerSecond = async (name: string, ours: Search, theirs: Search): Promise<Figure> => {
  const times = await mediansMs([ours, theirs], false);
  const [value, limit] = times.map((ms) => (1_000 * RUNS) / ms) as [number, number];
  return { name: `runs a second: ${name}`, value, limit, unit: '' };
};

export const SPEED_METHOD = `speed is the median of ${ROUNDS} searches of ${RUNS} runs; "limit" is that of the other program`;

export const measureSpeed = async (): Promise<Figure[]> => {
  const release = await releasedModule<typeof kit>('library/sim.ts');
  const shardWith = (version: typeof kit): Search =>
    searchWith(version, {
      ...shard.protocols('correct')[0]!,
      always: { linearizable: counterLaw(version.linearizable) },
    });
  const paxosWith = (version: typeof kit): Search =>
    searchWith(version, paxos.protocols('correct')[0]!);
  const speeds = [
    // Paxos has little state. It comes first, because the release slows down once it has copied many shapes of objects.
    await runsPerSecond(`Paxos, beside ${RELEASE}`, paxosWith(kit), paxosWith(release)),
    await runsPerSecond(`shard, beside ${RELEASE}`, shardWith(kit), shardWith(release)),
    await runsPerSecond(
      'broadcast, beside fast-check',
      searchWith(kit, broadcast(false)),
      broadcastWithFastCheck(false),
    ),
  ];
  const [value, limit] = (await mediansMs(
    [searchWith(kit, broadcast(true)), broadcastWithFastCheck(true)],
    true,
  )) as [number, number];
  return [...speeds, { name: '  until a mistake is shown', value, limit, unit: 'ms' }];
};
