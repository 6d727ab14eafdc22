/**
 * Turns the events of a recorded run into moments: the points that a reader steps through, with the state of every node
 * after each of them.
 *
 *   moment.ts      the type of a moment
 *   nodes.ts       the states of all nodes while the events are read
 *   holding.ts     the state of one node
 *   lookahead.ts   which arriving entries wait, and which are dropped
 *   quiet.ts       digests with nothing new
 *   repeats.ts     heartbeats with nothing new
 *   fault.ts       the first moment that is wrong
 *   sentences.ts   the sentence of each moment
 *
 * A message that arrives is one moment together with the entries that are delivered because of it. Nothing here needs a
 * page, so text output and tests use it too.
 */
import { badIn, isOverdue } from './fault.ts';
import { saidIn } from './lookahead.ts';
import type { Landed, Moment, Moments } from './moment.ts';
import { createNodes, type EventOutcome } from './nodes.ts';
import { hasNoNews, quietSentence, withTold, type Told } from './quiet.ts';
import type { Reaction, Recording } from './recording.ts';
import { REPEATS_SENTENCE, repeatsIn } from './repeats.ts';
import {
  arrivalSentence,
  changeSentence,
  codeSentence,
  endSentence,
  laneSentence,
  missSentence,
  sayingSentence,
  spanned,
  stepSentence,
} from './sentences.ts';

export { holds, partsOf, type NodeState, type HeldRange } from './holding.ts';
export { momentAt, type MomentKind, type Landed, type Moment, type Moments } from './moment.ts';

const NONE: readonly never[] = [];
/** A shorter pause is not a moment, because messages take some time in a network. */
const PAUSE_MIN_MS = 300;

export const momentsOf = (recording: Recording): Moments => {
  const { names, events, endMs, finding, written, stepStarts } = recording;
  const about = finding?.about;
  const nodes = createNodes(recording);
  const moments: Moment[] = [];
  /** Messages that bring no news. */
  const idle = new Set(repeatsIn(recording));
  /** The senders and receivers of the last `quiet` moment. */
  let told: Told = new Map();
  /**
   * Whether digests with nothing new may be merged into one moment. A reader who must still find the fault needs every
   * message.
   */
  const canFold = !recording.cards && (finding !== undefined || recording.held !== undefined);
  let overdue: number | undefined;
  let [atMs, steps, settled] = [0, 0, 0];

  type Given = Pick<Moment, 'kind' | 'words' | 'event'> & Partial<Pick<Moment, 'node' | 'landed'>>;
  const add = ({ kind, words, event, node, landed = NONE }: Given): void => {
    const begun = stepStarts ? stepStarts.findLastIndex((start) => start <= event) + 1 : steps;
    // All moments have the same fields in the same order: engines read such objects several times faster.
    moments.push({ kind, words, atMs, event, steps: begun, node, landed, nodes: nodes.all() });
  };

  const pass = (untilMs: number, event: number): void => {
    const next = events[event]?.on ?? 'step';
    // Between two steps, time passes only because the first one asks for it, so no pause is shown.
    const isSaid = next === 'step' && moments.at(-1)?.kind === 'step';
    const spanMs = untilMs - atMs;
    atMs = Math.max(atMs, untilMs);
    if (spanMs < PAUSE_MIN_MS || isSaid) return;
    const words = `${spanned(spanMs)} later.`;
    add({ kind: 'pause', words, event });
  };

  /** Digests without news that go on after a pause are still one moment. */
  const addQuiet = (event: number, node: string, to: string): void => {
    const back = moments.at(-1)?.kind === 'pause' ? 2 : 1;
    const before = moments.at(-back);
    const goesOn = before?.kind === 'quiet';
    if (goesOn) for (let each = 0; each < back; each++) moments.pop();
    told = withTold(goesOn ? told : new Map(), node, to);
    const words = recording.replicas ? REPEATS_SENTENCE : quietSentence(told, names);
    add({ kind: 'quiet', words, event: goesOn ? before.event : event });
  };

  const react = (given: Omit<Given, 'words'>, { words, replica, card }: Reaction): void => {
    if (replica) nodes.replace(given.node!, { replica });
    if (card) nodes.replace(given.node!, { card });
    add({ ...given, words: `${words}.` });
  };

  /**
   * Adds the moment for what happens to a node from the event `at` on. A step that asked for it is part of that moment.
   */
  const settle = (at: number, node: string, from: string | undefined, step?: string): void => {
    const event = events[at]!;
    const outcome = nodes.settle(node, at);
    if (overdue === undefined && about && isOverdue(about, written, nodes.get(about.node))) {
      overdue = moments.length;
    }
    const given = { event: step === undefined ? at : at - 1, node, landed: landedIn(outcome) };
    if (event.on === 'write') {
      const words = `${step ?? `${node} writes an entry`}: ${event.entry}.`;
      add({ ...given, kind: 'write', words });
    } else if (event.on === 'hear') {
      const said = saidIn(events, event.of);
      const state = nodes.get(node);
      const words = said && state ? arrivalSentence(state, from ?? '', said, outcome, written) : '';
      add({ ...given, kind: 'hear', words });
    } else if (given.landed.length + outcome.forgotten.length > 0) {
      add({ ...given, kind: 'change', words: changeSentence(node, outcome) });
    }
    settled = outcome.until;
  };

  const read = (at: number): void => {
    const event = events[at]!;
    switch (event.on) {
      case 'card':
      case 'state': {
        if (event.on === 'card') nodes.replace(event.node, { card: event.card });
        else nodes.claim(event.node, event.state);
        const last = moments.pop();
        if (last) moments.push({ ...last, nodes: nodes.all() });
        return;
      }
      case 'step': {
        steps++;
        nodes.onStep(event);
        const words = stepSentence(event, names);
        const next = events[at + 1];
        if (next?.on === 'write') settle(at + 1, next.node, undefined, words.replace(/\.$/, ''));
        else add({ kind: 'step', words, event: at });
        return;
      }
      case 'say': {
        const { node, to } = event;
        const isBad = about?.event === at;
        if (canFold && !isBad && event.fate === 'arrives' && hasNoNews(event.said, nodes.get(to))) {
          idle.add(at);
        }
        if (idle.has(at)) addQuiet(at, node, to);
        else add({ kind: 'say', words: sayingSentence(event), event: at, node });
        return;
      }
      case 'act':
        return react({ kind: 'change', event: at, node: event.node }, event.reaction);
      case 'hear': {
        if (event.reaction)
          return react({ kind: 'hear', event: at, node: event.node }, event.reaction);
        const said = events[event.of];
        const from = said?.on === 'say' ? said.node : undefined;
        settle(at, event.node, from);
        return;
      }
      case 'miss': {
        const words = missSentence(recording, event, nodes.get(event.node)?.runs === false);
        add({ kind: 'miss', words, event: at, node: event.node });
        return;
      }
      case 'print':
      case 'malformed':
      case 'unusable':
        add({ kind: 'code', words: codeSentence(event), event: at, node: event.node });
        return;
      case 'timer':
      case 'invoke':
      case 'return':
        if (!recording.cards) return;
        if (event.on === 'invoke') steps++;
        add({ kind: 'change', words: laneSentence(event), event: at, node: event.node });
        return;
      case 'write':
      case 'store':
      case 'deliver':
      case 'forget':
      case 'note':
        if (at >= settled) settle(at, event.node, undefined);
        return;
    }
  };

  for (const [at, event] of events.entries()) {
    // The moment at which a message is sent is enough, if neither its arrival nor the timer that caused it has another
    // effect.
    const isSilent =
      event.on === 'act'
        ? !event.reaction.replica && !event.reaction.card
        : 'of' in event && idle.has(event.of);
    if (isSilent && about?.event !== at) continue;
    if (recording.cards || (event.on !== 'timer' && event.on !== 'state')) pass(event.atMs, at);
    read(at);
  }
  pass(endMs, events.length);
  add({ kind: 'end', words: endSentence(recording, nodes.all()), event: events.length });
  if (!finding) return { recording, moments };
  const wrong = moments[overdue ?? -1];
  if (wrong && about?.event === undefined) {
    const words = `${wrong.words} ${about!.entry!} could enter now, and does not.`;
    moments[overdue!] = { ...wrong, words };
  }
  return { recording, moments, bad: badIn(recording, moments, overdue) };
};

const landedIn = ({ taken, waiting, dropped }: EventOutcome): readonly Landed[] => [
  ...taken.map((entry) => ({ entry, as: 'held' }) as const),
  ...waiting.map((entry) => ({ entry, as: 'waiting' }) as const),
  ...dropped.map((entry) => ({ entry, as: 'dropped' }) as const),
];
