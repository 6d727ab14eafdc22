/**
 * Runs the "world" of lab 07: a few gossip nodes in one process, in a simulated network that a schedule of steps
 * drives.
 *
 *   member.ts    a node's gossip layer, and its host: store, timers, ledger
 *   network.ts   the gossip messages on the connections between nodes
 *   presence.ts  which nodes run, and which are connected
 *   registry.ts  every entry that exists, by name
 *   ../world/    the virtual clock, the fate of each message, and the event loop
 *
 * A message arrives at once and in order unless a step says otherwise, so a schedule and a seed give the same run every
 * time. Everything that happens is recorded, and nothing is judged here.
 */
import type { TopicMessage } from '#contracts/messages.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { createLoop } from '../world/loop.ts';
import { FATES } from '../world/network.ts';
import { createTimeline } from '../world/timeline.ts';
import { paying } from './books.ts';
import { TOPIC, signerOf } from './entries.ts';
import { initialLinks } from './links.ts';
import { createMember, type Member, type MemberLayers } from './member.ts';
import { createNetwork, type InFlightMessage } from './network.ts';
import { createPresence } from './presence.ts';
import { createRegistry, type Registry } from './registry.ts';
import { ACTS, type Play, type WorldHappening, type WorldRun } from './run.ts';
import { readStep, type Name, type ReadStep } from './step.ts';
import { forkOfLast, nextEntryOf } from './next-entry.ts';

export { SETTINGS } from './settings.ts';

/** Computes an outside peer's reply to a message. */
export type Answer = (message: TopicMessage) => TopicMessage | undefined;

export interface World {
  /** Plays a step; false once the nodes send without end. */
  play(step: string): boolean;
  /** Delivers a message from outside to a node, and then all messages that follow from it. */
  inject(from: string, to: Name, message: TopicMessage): void;
  /** Makes a node import these records, as from a file. */
  import(name: Name, records: readonly SignedRecord[]): void;
  /** A peer from outside subscribes to the topic at a node, and may answer its messages. */
  visit(from: string, to: Name, answer?: Answer): void;
  /** Sets how this outside peer replies from now on, whether or not it has subscribed. */
  answerAs(name: string, answer: Answer): void;
  /** Disconnects an outside peer from a node. */
  leave(from: string, to: Name): void;
  /** Signs and registers an entry that no node has written, for use with `inject`. */
  readonly note: Registry['note'];
  /** Records a step that the caller performs itself. */
  mark(step: string): void;
  run(): WorldRun;
}

/** Returns the layers of a node that replace the reference's. */
export type LayersOf = (name: Name) => MemberLayers;

export interface WorldOptions extends Omit<Play, 'steps'> {
  readonly layersOf?: LayersOf;
}

/** Plays a whole schedule. */
export const play = (given: Play, layersOf?: LayersOf): WorldRun => {
  const world = createWorld({ ...given, ...(layersOf && { layersOf }) });
  for (const step of given.steps) if (!world.play(step)) break;
  return world.run();
};

/** Creates a world in which all pairs of members are connected, except those in `apart`. */
export const createWorld = ({ layersOf = () => ({}), ...options }: WorldOptions): World => {
  const { names, lostGreetings = false, pieceMax = Infinity } = options;
  const timeline = createTimeline<WorldHappening>();
  const registry = createRegistry();
  const network = createNetwork(timeline, registry, pieceMax);
  const members = new Map<string, Member>();
  /** Members whose state may have changed since states were last noted. */
  const active = new Set<Member>();
  const visitors = new Map<string, Answer>();
  const presence = createPresence(members, network);
  const { running, meet, part } = presence;

  const deliver = ({ from, to, message, of }: InFlightMessage): void => {
    if (!network.isLinked(from, to)) return;
    const member = running(to);
    if (member) {
      timeline.note({ on: 'hear', node: to, of });
      member.receive(from, message);
      return;
    }
    const answer = visitors.get(to)?.(message);
    if (answer) network.send(to, from, answer);
  };

  const isRunning = (member: Member): boolean => running(member.name) !== undefined;
  let steps = 0;
  const loop = createLoop({
    timeline,
    network,
    running: () => [...members.values()].filter(isRunning),
    deliver,
    limit: {
      get acts() {
        return Math.min(ACTS.least + ACTS.perInput * (steps + registry.names.size), ACTS.most);
      },
      withinMs: 10_000,
    },
  });

  const noteStates = (): void => {
    for (const member of active) member.noteState();
    active.clear();
  };

  /** Performs a step. The messages that it causes arrive afterwards. */
  const take = (step: ReadStep): void => {
    switch (step.verb) {
      case 'write': {
        const member = running(step.who);
        member?.publish(registry.note(step.who, nextEntryOf(member)));
        break;
      }
      case 'stop':
        presence.stop(step.who);
        break;
      case 'start':
        presence.start(step.who);
        break;
      case 'hold':
        network.hold();
        break;
      case 'release':
        network.release();
        break;
      case 'pay': {
        const member = running(step.who);
        if (!member) break;
        const lines = paying(member.did, signerOf(step.to).did, step.amount);
        member.publish(registry.note(step.who, nextEntryOf(member, lines)));
        break;
      }
      case 'fork': {
        const draft = forkOfLast(members.get(step.who)!, signerOf(step.to).did);
        const records = [asJson(registry.note(step.who, draft))];
        network.send(step.who, step.to, { type: 'announce', topic: TOPIC, records, ids: [] });
        break;
      }
      case 'wait':
        loop.wait(step.seconds * 1_000);
        break;
      case 'cut':
        network.cut(step.left, step.right);
        break;
      case 'mend':
        network.mend(step.left, step.right);
        break;
      case 'meet':
        if (!network.isLinked(step.left, step.right)) meet(step.left, step.right);
        break;
      case 'part':
        part(step.left, step.right);
        break;
      case 'pass':
      case 'lose':
      case 'twice':
      case 'late':
        network.decide(step.left, step.right, FATES[step.verb], step.place);
        break;
    }
  };

  for (const name of names) {
    const acted = (member: Member): void => void active.add(member);
    const around = { timeline, registry, network, acted };
    members.set(name, createMember({ name, layers: layersOf(name), play: options, ...around }));
  }
  for (const member of members.values()) member.start();
  const met = initialLinks(options);
  if (lostGreetings) for (const pair of met) network.cut(...pair);
  for (const pair of met) meet(...pair);
  for (const pair of met) network.mend(...pair);
  loop.settle();
  noteStates();

  return {
    play(text) {
      const step = readStep(text, names);
      if (!step) throw new Error(`no step of a schedule: ${text}`);
      if (loop.endless) return false;
      steps += 1;
      timeline.note({ on: 'step', step: text });
      take(step);
      loop.settle();
      noteStates();
      return !loop.endless;
    },
    inject(from, to, message) {
      network.link(from, to);
      deliver(network.inject(from, to, message));
      loop.settle();
      noteStates();
    },
    import(name, records) {
      const entries = records.map(registry.recordOf);
      timeline.note({ on: 'step', step: `${name} imports ${entries.join(' ')} from a file` });
      running(name)?.import(records.map(asJson));
      loop.settle();
      noteStates();
    },
    visit(from, to, answer) {
      if (answer) visitors.set(from, answer);
      meet(from, to);
      loop.settle();
    },
    answerAs: (name, answer) => void visitors.set(name, answer),
    leave(from, to) {
      part(from, to);
      loop.settle();
      noteStates();
    },
    note: registry.note,
    mark: (step) => void timeline.note({ on: 'step', step }),
    run: () => ({
      names: [...names],
      written: registry.written,
      events: timeline.events,
      endless: loop.endless,
      end: Object.fromEntries([...members].map(([name, member]) => [name, member.state()])),
    }),
  };
};
