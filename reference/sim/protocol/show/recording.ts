/** Converts a run of `explore`, the simulator for any protocol, into the recording from which `picture/` draws it. */
import type { Card, Event, Found, Happening, Recording } from '#reference/picture/recording.ts';
import type { Cause, Effect, Message } from '../events.ts';
import { tagOf, valueLines, valueText } from '../json.ts';
import type { World } from '../world.ts';
import { isSame } from './diff.ts';
import { GAP_HINT, storyOf, type Detail, type Story } from './story.ts';
import {
  causeText,
  effectText,
  has,
  isEffect,
  sentIn,
  turnsOf,
  type DescribedEffect,
} from './turns.ts';

const cardAfter = (card: Card, effect: Cause | Effect): Card => {
  if (effect.on === 'view')
    return { ...card, view: effect.value === undefined ? [] : valueLines(effect.value) };
  if (effect.on === 'store') return { ...card, stored: valueText(effect.value) };
  return effect.on === 'emit' ? { ...card, emitted: valueText(effect.value) } : card;
};

/**
 * The first outcome of each message, such as `receive` or `lose`. A message that has none is still in the network when
 * the run ends.
 */
const fatesIn = (causes: readonly (Cause | Effect | undefined)[]): ReadonlyMap<Message, string> =>
  new Map(
    causes
      .toReversed()
      .flatMap((cause) =>
        cause && 'message' in cause && cause.on !== 'send' ? [[cause.message, cause.on]] : [],
      ),
  );

const breaksAlways = ({ subject, broken }: World): boolean =>
  broken !== undefined && Object.hasOwn(subject.protocol.always ?? {}, broken.law);

/**
 * The nodes that take part, because the others would only take room. A property that reads views is about all nodes.
 */
const namesIn = (world: World, { turns }: Story): readonly string[] => {
  const active = new Set(turns.flatMap((turn) => [turn.node, ...sentIn(turn).map(({ to }) => to)]));
  const kept = world.nodes.names.filter((name) => active.has(name));
  return breaksAlways(world) && kept.length > 0 ? kept : world.nodes.names;
};

/**
 * Describes the failure of the run. `lastTurn` has the index in `events` at which the last turn begins, and its node.
 */
const foundIn = (
  world: World,
  events: readonly Event[],
  lastTurn: { readonly at: number; readonly node: string | undefined },
): Found => {
  const { law, message: headline, saw, where } = world.broken!;
  // Properties see answers and outputs, so the last of these in the turn is the one that violates the property.
  const seenAt = events.findLastIndex(
    (event) => event.on === 'return' || (event.on === 'act' && event.reaction.effect === 'emit'),
  );
  // An invariant may read views, so it is the last change of a node's state that violates it.
  const changedAt = events.findLastIndex(({ on }) => on === 'act');
  const isInvariant = Object.hasOwn(world.subject.protocol.invariants ?? {}, law);
  const causeAt = breaksAlways(world) ? seenAt : isInvariant ? changedAt : -1;
  const event = causeAt >= lastTurn.at ? causeAt : events.findLastIndex(({ on }) => on !== 'card');
  const { node } = lastTurn;
  return {
    headline,
    ...(saw !== undefined && { saw }),
    // The folder is removed from the path, because people share these pages.
    ...(where !== undefined && { where: where.replace(/^.*[\\/]/, '') }),
    ...(world.endsInTurn && node && { about: { node, event } }),
  };
};

/** How a run is shown. */
interface Showing {
  /** With more than what is `needed`, the recording has every node. */
  readonly detail?: Detail;
  /** In a run that is played by hand, for each step of its schedule, the number of the world's events before it. */
  readonly stepsAt?: readonly number[];
  /** Whether the reader has called `explore`, and so can ask it for the events that are left out. */
  readonly hasHint?: boolean;
}

/** The recording of a run that is shown. */
export const recordingOf = (
  world: World,
  { detail = 'needed', stepsAt, hasHint }: Showing = {},
): Recording => {
  const story = storyOf(world, detail);
  const names = detail === 'needed' ? namesIn(world, story) : world.nodes.names;
  const cards = new Map<string, Card>(names.map((name) => [name, { view: [] }]));
  // The view of a start is missing among its effects if it only repeats the disk.
  const startsAt = new Set(story.starts.map(({ at }) => at));
  for (const { at, node, effects } of turnsOf(world.nodes.events))
    if (startsAt.has(at) && cards.has(node))
      cards.set(node, effects.reduce(cardAfter, { view: [] }));
  const firstCards = Object.fromEntries(cards);
  const trueFates = fatesIn(world.nodes.events.map(({ what }) => what));
  const shownFates = fatesIn(story.turns.map(({ cause }) => cause));
  const events: Event[] = [];
  /**
   * The index in the recording of each message, and of the cause of each turn. A turn's key is its index in the run.
   */
  const places = new Map<Message | number, number>();
  let atMs = 0;
  const add = (happening: Happening): number => events.push({ atMs, ...happening }) - 1;

  /** A loss in a turn that is shown is an event of its own, so that message is drawn up to its receiver. */
  const fateOf = (message: Message): 'waits' | 'is lost' | 'arrives' => {
    if (!trueFates.has(message)) return 'waits';
    return trueFates.get(message) === 'lose' && !shownFates.has(message) ? 'is lost' : 'arrives';
  };

  /** The index of a message's sending in the recording. Adds it if it is missing, as when its turn is left out. */
  const placeOf = (message: Message, isBeforeCrash = false): number => {
    const { from: node, to, body } = message;
    const text = valueText(body);
    const said = { type: tagOf(body) ?? 'message', entries: [], ids: [], text, label: text };
    return places.getOrInsertComputed(message, () =>
      add({
        on: 'say',
        node,
        to,
        said,
        fate: fateOf(message),
        ...(isBeforeCrash && { isBeforeCrash }),
      }),
    );
  };

  const happeningOf = (node: string, cause: Cause): Happening => {
    const words = causeText(node, cause);
    const step = {
      on: 'step',
      step: `${cause.on} ${node}`.trim(),
      words,
      ...(node && { node }),
    } as const;
    switch (cause.on) {
      case 'receive':
      case 'copy': {
        const isCopy = cause.on === 'copy' && { isCopy: true as const };
        return { on: 'hear', node, of: placeOf(cause.message), reaction: { words }, ...isCopy };
      }
      case 'lose':
        return { on: 'miss', node, of: placeOf(cause.message) };
      case 'request':
        return { on: 'invoke', node, text: valueText(cause.value) };
      case 'timer':
        return { on: 'timer', node, timer: cause.name };
      case 'stop':
        return { ...step, stopped: [node] };
      case 'restart':
        return { ...step, started: [node] };
      default:
        return step;
    }
  };

  const addEffect = (node: string, effect: DescribedEffect, isBeforeCrash: boolean): void => {
    if (effect.on === 'send') {
      const { message } = effect;
      const isLeftOut = trueFates.get(message) === 'receive' && !shownFates.has(message);
      if (!isLeftOut) placeOf(message, isBeforeCrash);
    } else if (effect.on === 'crash') {
      add({
        on: 'step',
        step: `stop ${node}`,
        words: `${node} ${effectText(effect)}`,
        node,
        stopped: [node],
      });
    } else if (effect.on === 'print') {
      add({ on: 'print', node, text: effect.text });
    } else if (effect.on === 'answer') {
      const text = effect.value === undefined ? '' : valueText(effect.value);
      add({ on: 'return', node, text, invokedAt: places.get(effect.invokedAt)! });
    } else {
      const card = cardAfter(cards.get(node)!, effect);
      cards.set(node, card);
      const words = `${node} ${effectText(effect)}`;
      add({ on: 'act', node, reaction: { words, effect: effect.on, card } });
    }
  };

  let read = 0;
  /** Brings the cards up to the end of the turn at this index, with the changes that have no words or are left out. */
  const updateCards = (turnAt: number): void => {
    const all = world.nodes.events;
    const isInTurn = (at: number): boolean => isEffect(all[at]!.what) && all[at]!.atMs === atMs;
    const latest = new Map<string, Card>();
    for (; read < all.length && (read <= turnAt || isInTurn(read)); read++) {
      const { node, what } = all[read]!;
      if (cards.has(node)) latest.set(node, cardAfter(latest.get(node) ?? cards.get(node)!, what));
    }
    for (const [node, card] of latest) {
      if (!isSame(card, cards.get(node))) add({ on: 'card', node, card });
      cards.set(node, card);
    }
  };

  const addGap = (place: number): void => {
    if (place !== story.gap?.before) return;
    add({ on: 'step', step: 'gap', words: story.gap.words + (hasHint ? `; ${GAP_HINT}` : '') });
  };
  const stepStarts: number[] = [];
  const noteSteps = (until: number): void => {
    while ((stepsAt?.[stepStarts.length] ?? Infinity) <= until) stepStarts.push(events.length);
  };
  let lastTurnAt = 0;
  for (const [place, turn] of story.turns.entries()) {
    addGap(place);
    noteSteps(turn.at);
    [atMs, lastTurnAt] = [turn.atMs, events.length];
    if (turn.cause) places.set(turn.at, add(happeningOf(turn.node, turn.cause)));
    const crashes = has(turn, 'crash');
    // The cards follow at the turn's last change of state, and do not wait for the messages after it.
    const changesEnd =
      turn.effects.findLastIndex(({ on }) => on === 'store' || on === 'emit' || on === 'view') + 1;
    for (const effect of turn.effects.slice(0, changesEnd)) addEffect(turn.node, effect, crashes);
    if (turn.cause) updateCards(turn.at);
    for (const effect of turn.effects.slice(changesEnd)) addEffect(turn.node, effect, crashes);
  }
  addGap(story.turns.length);
  noteSteps(world.nodes.events.length);
  updateCards(Infinity);

  const lastTurn = { at: lastTurnAt, node: story.turns.at(-1)?.node };
  return {
    format: 'run/1',
    title: 'The smallest failing run',
    names,
    cards: firstCards,
    written: {},
    events,
    endMs: world.nodes.nowMs,
    ...(stepsAt && { stepStarts }),
    ...(world.broken && { finding: foundIn(world, events, lastTurn) }),
  };
};
