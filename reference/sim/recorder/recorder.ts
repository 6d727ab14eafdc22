/**
 * Records a run of the simulator, so that `npm run sim` can draw it. The recorder wraps the gossip layer of every node
 * and only observes it, so recording does not change the run.
 *
 *   names.ts     short names of nodes and entries
 *   said.ts      descriptions of messages
 *   steps.ts     the faults of the plan, as steps of the recording
 *   words.ts     the sentences for those steps
 *   letters.ts   which message was received where, and which was lost
 *   finding.ts   the property that was violated, and where
 *   fitting.ts   shortens a long run to what a page can show
 */
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip, Gossip } from '#contracts/gossip.ts';
import type { Host } from '#contracts/host.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import type { Happening, Recording } from '#reference/picture/recording.ts';
import { foundCooperative, TOPIC } from '../founding.ts';
import type { Move } from '../members.ts';
import type { Plan } from '../nemesis/plan.ts';
import { SETTLE_MS, type SimulationReport } from '../simulation.ts';
import { stepsOf, type IsDown } from './steps.ts';
import { findingOf } from './finding.ts';
import { fitting } from './fitting.ts';
import { createLetters } from './letters.ts';
import { createNames, placeName } from './names.ts';
import { saidIn } from './said.ts';
import { entryText } from './words.ts';

export interface Recorder {
  /** Returns the same layers, with a gossip layer that is recorded. It is meant for `layersOf` of a simulation. */
  layers(index: number, layers: NodeLayers): NodeLayers;
  /** Notes that a node starts with this host. Call it from `hostOf`, before any fault is planted in the host. */
  started(index: number, host: Host): void;
  /** Notes that a node has crashed. It is meant for `stopped` of a simulation. */
  stopped(index: number): void;
  /** Notes that a member joins, leaves or returns. It is meant for `moved` of a simulation. */
  moved(index: number, move: Move): void;
  /** Returns the recording. Call it when the run is over. */
  recording(title: string, report: SimulationReport): Recording;
}

const stepOf = (words: string) => ({ on: 'step', step: words, words }) as const;

/** A recorder for one run of this plan; `founding` are the layers with which the cooperative is founded. */
export const createRecorder = (plan: Plan, founding: NodeLayers): Recorder => {
  const { signers } = foundCooperative(plan, founding);
  const names = createNames(
    signers.map(({ did }) => did),
    plan.nodes,
  );
  const records = new Map<RecordId, SignedRecord>();
  const letters = createLetters();
  /** The first host was made when the run began, and its monotonic clock survives the node. */
  let first: Host | undefined;
  /** The periods in which nodes were down. */
  const downs: { readonly index: number; readonly fromMs: number; untilMs: number }[] = [];
  /** The nodes that left for good. */
  const left = new Set<string>();
  const nowMs = (): number => Math.round(first?.monotonic() ?? 0);
  const note = (happening: Happening): void => letters.note({ atMs: nowMs(), ...happening });

  /** Whether the node was down at some time in this period. Times count from the beginning of the faults. */
  const isDown: IsDown = (node, fromMs, untilMs) =>
    downs.some(
      ({ index, fromMs: downMs, untilMs: upMs }) =>
        index === node && downMs <= SETTLE_MS + untilMs && upMs > SETTLE_MS + fromMs,
    );

  const currentDownOf = (index: number) =>
    downs.find((down) => down.index === index && down.untilMs === Infinity);

  const noteDown = (index: number, verb: string): void => {
    const name = placeName(index, plan.nodes);
    if (!currentDownOf(index)) downs.push({ index, fromMs: nowMs(), untilMs: Infinity });
    note({ ...stepOf(`${name} ${verb}`), stopped: [name] });
  };

  /** Notes nothing for a node that is not down. */
  const noteUp = (index: number, verb: string): void => {
    const name = placeName(index, plan.nodes);
    const down = currentDownOf(index);
    if (!down) return;
    down.untilMs = nowMs();
    note({ ...stepOf(`${name} ${verb}`), started: [name] });
  };

  for (let index = plan.nodes - (plan.newcomers ?? 0); index < plan.nodes; index++) {
    noteDown(index, 'is not a member at first');
  }

  const noteRecord = (record: SignedRecord): string => {
    records.set(record.id, record);
    return names.note(record);
  };

  const noteSent = (node: string, to: string, message: TopicMessage): void =>
    letters.say({ atMs: nowMs(), node, to }, message);

  const noteEffect = (node: string, effect: Effect): void => {
    switch (effect.effect) {
      case 'store':
      case 'deliver':
        note({ on: effect.effect, node, entry: noteRecord(effect.record) });
        break;
      case 'forget':
        note({ on: 'forget', node, entry: names.entry(effect.id) });
        break;
      case 'send':
        noteSent(node, names.member(effect.peer), effect.message);
        break;
      case 'broadcast':
        for (const peer of effect.peers) noteSent(node, names.member(peer), effect.message);
        break;
      case 'log':
        note({ on: 'note', node, what: effect.event });
        break;
      case 'schedule':
        break;
    }
  };

  const recorded =
    (create: CreateGossip, node: string): CreateGossip =>
    (options) => {
      const gossip = create(options);
      if (options.topic !== TOPIC) return gossip;
      let shown = '';

      const noteState = (): void => {
        const { count } = gossip.knowledge;
        const waiting = gossip.waiting().records;
        if (shown === `${count} ${waiting}`) return;
        shown = `${count} ${waiting}`;
        const clock = Object.fromEntries(
          [...gossip.knowledge.clock()].map(([did, held]) => [names.member(did), held]),
        );
        note({ on: 'state', node, state: { clock, count, waiting } });
      };

      const noting = (effects: readonly Effect[]): readonly Effect[] => {
        for (const effect of effects) noteEffect(node, effect);
        noteState();
        return effects;
      };

      const wrapped: Gossip = {
        ...gossip,
        // The spread omits `knowledge` if it is a getter of a class.
        knowledge: gossip.knowledge,
        start: (now) => noting(gossip.start(now)),
        publish(now, record) {
          note(stepOf(entryText(record, names)));
          note({ on: 'write', node, entry: noteRecord(record) });
          return noting(gossip.publish(now, record));
        },
        import: (now, claims) => noting(gossip.import(now, claims)),
        joined: (now, peer) => noting(gossip.joined(now, peer)),
        left: (now, peer) => noting(gossip.left(now, peer)),
        receive(now, peer, message) {
          letters.hear({ atMs: nowMs(), node: names.member(peer), to: node }, message);
          // The state is noted again, because only the number of waiting entries shows which ones the node has dropped.
          if ('records' in message) shown = '';
          return noting(gossip.receive(now, peer, message));
        },
        elapsed: (now, timer) => noting(gossip.elapsed(now, timer)),
      };
      const { certified } = gossip;
      return certified
        ? { ...wrapped, certified: (now, id) => noting(certified(now, id)) }
        : wrapped;
    };

  return {
    layers: (index, layers) =>
      index < 0
        ? layers
        : { ...layers, gossip: recorded(layers.gossip, placeName(index, plan.nodes)) },
    started(index, host) {
      first ??= host;
      noteUp(index, 'starts again');
    },
    stopped(index) {
      // A member who leaves is already noted as down.
      if (!currentDownOf(index)) noteDown(index, 'crashes');
    },
    moved(index, move) {
      if (move === 'leaves for good') left.add(placeName(index, plan.nodes));
      if (move === 'joins' || move === 'returns') noteUp(index, move);
      else noteDown(index, move);
    },
    recording(title, report) {
      const steps = stepsOf(plan, isDown).map(({ atMs, step }) => ({
        atMs: Math.floor(SETTLE_MS + atMs),
        ...step,
      }));
      const endMs = nowMs();
      const written = Object.fromEntries(
        [...records.values()].map((record) => {
          const links = linksOf(record).map(names.entry);
          const facts = { author: names.member(record.author), sequence: record.sequence, links };
          return [names.entry(record.id), facts];
        }),
      );
      const events = letters.events(steps, endMs, (message) => saidIn(message, names));
      const finding = findingOf(report, names, events, left);
      const held = `every law held, and all ${left.size > 0 ? 'remaining ' : ''}nodes agree`;
      return fitting({
        format: 'run/1',
        title,
        names: signers.map((_, index) => placeName(index, plan.nodes)),
        written,
        events,
        endMs,
        ...(finding ? { finding } : { held }),
      });
    },
  };
};
