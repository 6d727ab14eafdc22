/** Private topics in whole simulated nodes: readers read, and nobody else is sent a word of it. */
import { describe, expect, it } from 'vitest';
import type { Host } from '#contracts/host.ts';
import type { Topic } from '#contracts/identifiers.ts';
import type { Message } from '#contracts/messages.ts';
import type { NoteBody } from '#contracts/records.ts';
import { RETENTION_DEFAULT, type TopicAccess, type TopicPolicy } from '#contracts/topics.ts';
import type { Link } from '#contracts/transport.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import {
  createCluster,
  type Cluster,
  type ClusterOptions,
  type NodePlace,
} from '#reference/sim/cluster.ts';
import type { LogLine } from '#reference/sim/host.ts';
import { createRandom } from '#reference/sim/random.ts';
import { nodeOf, run, runUntil } from '#test/support/clusters.ts';
import { brokenLaws, mixture } from '#test/support/mixed.ts';

const BOARD: Topic = 'board:a';
const SECRET = 'the key is under the mat';

const policy = (access: TopicAccess = { access: 'Public' }): TopicPolicy => ({
  topic: BOARD,
  access,
  scope: 'network',
  retention: RETENTION_DEFAULT,
});
const forThese = (...readers: readonly NodePlace[]): TopicPolicy =>
  policy({ access: 'Private', allowed: readers.map(({ did }) => did).sort() });

/** A cluster of which nothing runs yet, and every message that anybody sent, by the index of the receiver. */
const listening = (seed: string, nodes: number, more: Partial<ClusterOptions> = {}) => {
  const sent = Array.from({ length: nodes }, (): Message[] => []);
  const frames = referenceLayers.frames({ content: referenceLayers.content() });
  const cluster: Cluster = createCluster({
    seed,
    nodes,
    settings: readSettings(),
    layersOf: () => referenceLayers,
    ...more,
    hostOf: (_, host) => {
      const tap = (link: Link): Link => {
        const to = cluster.places.findIndex(({ did }) => did === link.proven);
        const send: Link['send'] = (frame) => {
          for (const read of frames.decoder().push(frame)) if (read.ok) sent[to]!.push(read.value);
          return link.send(frame);
        };
        return Object.create(link, { send: { value: send } }) as Link;
      };
      const { transport } = host;
      const tapped: Host['transport'] = {
        listen: (address, accepted) => transport.listen(address, (link) => accepted(tap(link))),
        dial: (address, expected, done) =>
          transport.dial(address, expected, (result) =>
            done(result.status === 'open' ? { ...result, link: tap(result.link) } : result),
          ),
        close: () => transport.close(),
      };
      return Object.create(host, { transport: { value: tapped } }) as Host;
    },
  });
  return { cluster, sentTo: (place: NodePlace): string => JSON.stringify(sent[place.index]) };
};

const started = async (seed: string, nodes: number) => {
  const listened = listening(seed, nodes);
  for (const { index } of listened.cluster.places) await listened.cluster.start(index);
  await run(listened.cluster, 2_000);
  return {
    ...listened,
    places: listened.cluster.places as [NodePlace, NodePlace, NodePlace, NodePlace],
  };
};

const textsOf = (place: NodePlace): readonly string[] =>
  nodeOf(place)
    .topics()
    .some(({ topic }) => topic === BOARD)
    ? nodeOf(place)
        .said(BOARD)
        .map(({ body }) => (body as NoteBody).text)
    : [];

const say = (place: NodePlace, text: string): void =>
  void nodeOf(place)
    .publish(BOARD, text)
    .then((outcome) => expect(outcome).toMatchObject({ ok: true }));

const reads = (cluster: Cluster, place: NodePlace, ...texts: readonly string[]) =>
  runUntil(cluster, () => texts.every((text) => textsOf(place).includes(text)));

const opened = (place: NodePlace, wanted = policy()): void =>
  expect(nodeOf(place).open(wanted)).toMatchObject({ ok: true });

describe('a topic for some', () => {
  it.each(['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight'])(
    'is read by them and sent to nobody else, whoever starts and opens first: %s',
    async (seed) => {
      // Dan is a reader too, and runs the released program.
      const { options, refusals } = await mixture((index) => index === 3);
      const { cluster, sentTo } = listening(seed, 4, options);
      const [alice, bob, charlie, dan] = cluster.places as [
        NodePlace,
        NodePlace,
        NodePlace,
        NodePlace,
      ];
      const random = createRandom(`order ${seed}`);
      const steps = cluster.places.map((place) => [
        () => cluster.start(place.index),
        async () => opened(place, place === alice ? forThese(alice, bob, dan) : policy()),
      ]);
      steps[0]!.push(async () => say(alice, SECRET));
      while (steps.some(({ length }) => length > 0)) {
        await steps[Math.floor(random.next() * steps.length)]!.shift()?.();
        await run(cluster, Math.floor(random.next() * 4_000));
      }
      expect(await reads(cluster, bob, SECRET)).toBeDefined();
      say(bob, 'then I shall come in');
      expect(await reads(cluster, alice, 'then I shall come in')).toBeDefined();
      await run(cluster, 60_000);
      for (const text of [SECRET, 'then I shall']) {
        expect(sentTo(bob) + sentTo(alice)).toContain(text);
        expect(sentTo(charlie)).not.toContain(text);
      }
      // Charlie is not even told that there is such a topic.
      expect(sentTo(charlie)).not.toMatch(/trust:(?!attestations)|opener/);
      expect(textsOf(dan)).toContain(SECRET);
      expect(await brokenLaws(cluster, refusals)).toEqual([]);
    },
  );
});

/** Somebody hears of the topic, however long that takes, and accepts. */
const accepts = async (cluster: Cluster, place: NodePlace): Promise<void> => {
  expect(await runUntil(cluster, () => nodeOf(place).invitations().length > 0)).toBeDefined();
  opened(place);
};

describe('people who open it for each other', () => {
  it('hear each other, and each text goes to those alone whom its author named', async () => {
    const { cluster, places, sentTo } = await started('for each other', 3);
    const [alice, bob, charlie] = places;
    opened(alice, forThese(bob));
    opened(bob, forThese(alice, charlie));
    await accepts(cluster, charlie);
    say(alice, SECRET);
    say(bob, 'hello both');
    expect(await reads(cluster, bob, SECRET)).toBeDefined();
    expect(await reads(cluster, alice, 'hello both')).toBeDefined();
    expect(await reads(cluster, charlie, 'hello both')).toBeDefined();
    say(charlie, 'hello too');
    expect(await reads(cluster, bob, 'hello too')).toBeDefined();
    await run(cluster, 60_000);
    expect(sentTo(charlie)).not.toContain(SECRET);
    expect(sentTo(alice)).toContain('hello too');
  });
});

describe('while the opener is away', () => {
  it('readers talk, and one of them invites the next', async () => {
    const { cluster, places } = await started('opener away', 3);
    const [alice, bob, carol] = places;
    cluster.crash(carol.index);
    opened(alice, forThese(bob, carol));
    await accepts(cluster, bob);
    say(alice, SECRET);
    expect(await reads(cluster, bob, SECRET)).toBeDefined();
    cluster.crash(alice.index);
    await cluster.start(carol.index);
    await accepts(cluster, carol);
    expect(await reads(cluster, carol, SECRET)).toBeDefined();
    say(carol, 'thanks');
    expect(await reads(cluster, bob, 'thanks')).toBeDefined();
    await cluster.start(alice.index);
    expect(await reads(cluster, alice, 'thanks')).toBeDefined();
  });
});

describe('the readers', () => {
  it('may become more: whoever is listed later reads what was said before', async () => {
    const { cluster, places, sentTo } = await started('listed later', 3);
    const [alice, bob, carol] = places;
    opened(alice, forThese(bob));
    await accepts(cluster, bob);
    say(alice, SECRET);
    expect(await reads(cluster, bob, SECRET)).toBeDefined();
    expect(sentTo(carol)).not.toContain(SECRET);
    opened(alice, forThese(bob, carol));
    await accepts(cluster, carol);
    expect(await reads(cluster, carol, SECRET)).toBeDefined();
    say(carol, 'thanks');
    expect(await reads(cluster, bob, 'thanks')).toBeDefined();
    expect(await reads(cluster, alice, SECRET, 'thanks')).toBeDefined();
  });

  it('may become fewer: whoever was removed is sent nothing more, and the others follow', async () => {
    const { cluster, places, sentTo } = await started('removed', 3);
    const [alice, bob, carol] = places;
    opened(alice, forThese(bob, carol));
    await accepts(cluster, bob);
    await accepts(cluster, carol);
    say(alice, 'hello both');
    expect(await reads(cluster, carol, 'hello both')).toBeDefined();
    nodeOf(alice).close(BOARD);
    opened(alice, forThese(bob));
    say(alice, SECRET);
    expect(await reads(cluster, bob, SECRET)).toBeDefined();
    say(bob, 'for alice');
    expect(await reads(cluster, alice, 'for alice')).toBeDefined();
    await run(cluster, 60_000);
    for (const text of [SECRET, 'for alice']) expect(sentTo(carol)).not.toContain(text);
  });

  it('may become more after a close: the topic goes on, and nobody who stayed has lost anything', async () => {
    const { cluster, places } = await started('closed and opened', 3);
    const [alice, bob, carol] = places;
    opened(alice, forThese(bob));
    await accepts(cluster, bob);
    say(alice, 'first');
    expect(await reads(cluster, bob, 'first')).toBeDefined();
    say(bob, 'second');
    expect(await reads(cluster, alice, 'second')).toBeDefined();
    nodeOf(alice).close(BOARD);
    await run(cluster, 20_000);
    opened(alice, forThese(bob, carol));
    say(alice, 'third');
    await accepts(cluster, carol);
    for (const place of [alice, bob, carol]) {
      expect(await reads(cluster, place, 'first', 'second', 'third')).toBeDefined();
    }
    expect(
      nodeOf(bob)
        .topics()
        .find(({ topic }) => topic === BOARD)?.forked,
    ).toEqual([]);
  });

  it('are whom the opener trusts so far, and no longer than that', async () => {
    const { cluster, places, sentTo } = await started('trusted', 3);
    const [alice, bob, carol] = places;
    opened(alice, policy({ access: 'TrustGated', minTrust: 'Partner' }));
    await accepts(cluster, bob);
    await accepts(cluster, carol);
    say(alice, 'hello both');
    expect(await reads(cluster, carol, 'hello both')).toBeDefined();
    void nodeOf(alice).attest(carol.did, 0, 1);
    say(alice, SECRET);
    expect(await reads(cluster, bob, SECRET)).toBeDefined();
    say(bob, 'for alice');
    expect(await reads(cluster, alice, 'for alice')).toBeDefined();
    await run(cluster, 30_000);
    for (const text of [SECRET, 'for alice']) expect(sentTo(carol)).not.toContain(text);
  });
});

describe('a note that waits for its turn', () => {
  it('goes to those who are still trusted when it is signed', async () => {
    const { cluster, places, sentTo } = await started('waiting note', 3);
    const [alice, bob, carol] = places;
    void nodeOf(alice).attest(carol.did, 0.9, 1);
    await run(cluster, 5_000);
    opened(alice, policy({ access: 'TrustGated', minTrust: 'Partner' }));
    // A new topic takes no note before peers had time to say what they know of it.
    say(alice, SECRET);
    await run(cluster, 500);
    void nodeOf(alice).attest(carol.did, 0, 1);
    await accepts(cluster, bob);
    expect(await reads(cluster, bob, SECRET)).toBeDefined();
    await run(cluster, 30_000);
    expect(sentTo(carol)).not.toContain(SECRET);
    // The list of readers waited too.
    expect(nodeOf(carol).invitations()).toEqual([]);
  });
});

describe('a restart', () => {
  it('of everybody keeps the topic, its readers and what was said', async () => {
    const { cluster, places } = await started('restart of all', 2);
    const [alice, bob] = places;
    opened(alice, forThese(bob));
    await accepts(cluster, bob);
    say(alice, 'first');
    expect(await reads(cluster, bob, 'first')).toBeDefined();
    for (const { index } of [alice, bob]) cluster.crash(index);
    for (const { index } of [alice, bob]) await cluster.start(index);
    await run(cluster, 2_000);
    say(alice, SECRET);
    say(bob, 'thanks');
    expect(await reads(cluster, bob, SECRET)).toBeDefined();
    expect(await reads(cluster, alice, 'thanks')).toBeDefined();
    for (const place of [alice, bob]) expect(textsOf(place)).toContain('first');
    const [view] = nodeOf(alice)
      .topics()
      .filter(({ topic }) => topic === BOARD);
    expect(view).toMatchObject({ access: forThese(bob).access, forked: [] });
  });

  it('of everybody removes nobody who is trusted by what others said', async () => {
    // Alice knows Carol by Bob's word alone: neighbours in this row trust each other from the first day.
    const row = [0, 1, 3, 2];
    const { cluster } = listening('restart of the trusted', 4, {
      neighboursOf: (index) => row.filter((_, at) => Math.abs(at - row.indexOf(index)) === 1),
    });
    const [alice, bob, carol] = cluster.places as [NodePlace, NodePlace, NodePlace];
    for (const { index } of cluster.places) await cluster.start(index);
    await run(cluster, 2_000);
    expect(nodeOf(alice).trust(carol.did).score).toBe(0);
    void nodeOf(bob).attest(carol.did, 0.5, 30);
    await runUntil(cluster, () => nodeOf(alice).trust(carol.did).score === 0.3);
    opened(alice, policy({ access: 'TrustGated', minTrust: 'Known' }));
    for (const index of row.slice(1)) await accepts(cluster, cluster.places[index]!);
    say(alice, 'first');
    expect(await reads(cluster, carol, 'first')).toBeDefined();
    for (const { index } of cluster.places) cluster.crash(index);
    for (const { index } of cluster.places) await cluster.start(index);
    await run(cluster, 10_000);
    say(carol, 'thanks');
    expect(await reads(cluster, alice, 'first', 'thanks')).toBeDefined();
    for (const place of [bob, carol]) {
      expect(await reads(cluster, place, 'first', 'thanks')).toBeDefined();
    }
  });

  it('with a snapshot of an earlier program goes on among those whom its rules named', async () => {
    const { cluster, sentTo } = listening('earlier snapshot', 3);
    const [alice, bob, charlie] = cluster.places as [NodePlace, NodePlace, NodePlace];
    const left = (place: NodePlace, topics: readonly TopicPolicy[]) => ({
      owner: place.did,
      topics,
      subscriptions: { [BOARD]: [bob.did, charlie.did].sort() },
      clocks: {},
      ownTips: {},
    });
    await cluster.start(alice.index, left(alice, [forThese(alice, bob)]));
    await cluster.start(bob.index, left(bob, [forThese(alice, bob)]));
    await cluster.start(charlie.index, left(charlie, [policy()]));
    expect(nodeOf(alice).coordination().topics).toContainEqual(forThese(alice, bob));
    await run(cluster, 10_000);
    expect(nodeOf(alice).coordination().topics).not.toContainEqual(forThese(alice, bob));
    say(alice, SECRET);
    say(bob, 'thanks');
    expect(await reads(cluster, bob, SECRET)).toBeDefined();
    expect(await reads(cluster, alice, 'thanks')).toBeDefined();
    say(charlie, 'anybody here?');
    await run(cluster, 60_000);
    expect(sentTo(charlie)).not.toContain(SECRET);
    expect(textsOf(alice)).not.toContain('anybody here?');
  });

  it('with a snapshot of another topic of that name keeps the private one, and says so', async () => {
    const logged: LogLine[] = [];
    const { cluster } = listening('name taken', 1, { log: (_, line) => logged.push(line) });
    const [alice] = cluster.places as [NodePlace];
    await cluster.start(0);
    opened(alice, forThese(alice));
    await run(cluster, 2_000);
    const kept = nodeOf(alice).coordination();
    cluster.crash(0);
    await cluster.start(0, { ...kept, topics: [...kept.topics, policy()] });
    expect(
      nodeOf(alice)
        .topics()
        .find(({ topic }) => topic === BOARD)?.opener,
    ).toBe(alice.did);
    const lines = logged.filter(({ event }) => event === 'topic_name_taken');
    expect(lines).toMatchObject([{ level: 'warn', fields: { topic: BOARD } }]);
  });
});
