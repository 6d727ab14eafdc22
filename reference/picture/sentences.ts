/** Makes the sentence that describes each moment of a recorded run. */
import { holds, type NodeState } from './holding.ts';
import type { EventOutcome } from './nodes.ts';
import type { Counters, StepEvent, Event, Fate, Recording, Said } from './recording.ts';

type Say = Extract<Event, { readonly on: 'say' }>;

/** Items as a list: `ann, ben and cleo`. A long list ends with how many more there are. */
export const listed = (items: readonly string[], max = 6): string => {
  if (items.length <= 1) return items[0] ?? 'nothing';
  if (items.length <= max) return `${items.slice(0, -1).join(', ')} and ${items.at(-1)!}`;
  return `${items.slice(0, max - 1).join(', ')} and ${items.length - max + 1} more`;
};

/** A duration as text: `0.5 s`, `3 min`. */
export const spanned = (ms: number): string => {
  const amount = (value: number): string => String(Number(value.toFixed(1)));
  if (ms < 100) return `${amount(ms)} ms`;
  if (ms < 120_000) return `${amount(ms / 1_000)} s`;
  return ms < 7_200_000 ? `${amount(ms / 60_000)} min` : `${amount(ms / 3_600_000)} h`;
};

/** Capitalises the first letter, unless the text begins with one of the names. */
export const capital = (text: string, names: readonly string[]): string =>
  names.some((name) => text.startsWith(name) && /^(?:$|[ #',])/.test(text.slice(name.length)))
    ? text
    : text.slice(0, 1).toUpperCase() + text.slice(1);

export const stepSentence = ({ step, words }: StepEvent, names: readonly string[]): string =>
  words === undefined ? step : `${capital(words, names)}.`;

export const clockText = (clock: Counters = {}): string => {
  const parts = Object.entries(clock).map(([name, count]) => `${name} ${count}`);
  return listed(parts);
};

const FATES: { readonly [fate in Fate]: string } = {
  arrives: '',
  'is lost': ' The message is lost.',
  'arrives twice': ' The message arrives twice.',
  'comes late': ' The message comes late.',
  waits: ' The message is held back.',
};

export const sayingSentence = ({ node, to, said, fate }: Say): string =>
  `${messageText(node, to, said)}.${FATES[fate] ?? ''}`;

const messageText = (node: string, to: string, said: Said): string => {
  const { entries, ids, ranges = [], otherwise, text } = said;
  if (text !== undefined) return `${node} sends ${to} ${text}`;
  switch (said.type) {
    case 'announce':
      return `${node} announces ${listed([...entries, ...ids])} to ${to}`;
    case 'request':
      return `${node} asks ${to} for ${listed(ids)}`;
    case 'digest':
      return `${node} tells ${to} that it holds ${clockText(said.clock)}`;
    case 'pull-request':
      return `${node} asks ${to} for ${ranges.length > 0 ? listed(ranges) : (otherwise ?? 'nothing')}`;
    default:
      if (entries.length > 0) return `${node} sends ${to} ${listed(entries)}`;
      if (ids.length > 0) return `${node} tells ${to} that it lacks ${listed(ids)}`;
      return `${node} answers ${to}: ${otherwise ?? 'no entries'}`;
  }
};

/** Describes the arrival of a message, and the entries that are delivered, wait or are dropped because of it. */
export const arrivalSentence = (
  state: NodeState,
  from: string,
  said: Said,
  outcome: EventOutcome,
  written: Recording['written'],
): string => {
  const node = state.name;
  const { taken, waiting, dropped } = outcome;
  const parts: string[] = [];
  if (taken.length > 0) parts.push(`${node} takes ${listed(taken)}.`);
  if (waiting.length > 0) {
    const links = waiting.flatMap((entry) =>
      Object.hasOwn(written, entry) ? written[entry]!.links : [],
    );
    const missing = [...new Set(links)].filter((link) => !holds(state, link));
    const reason = missing.length > 0 ? ` for ${listed(missing)}` : '';
    parts.push(`${listed(waiting)} ${waiting.length > 1 ? 'wait' : 'waits'} at ${node}${reason}.`);
  }
  if (dropped.length > 0) parts.push(`${node} does not keep ${listed(dropped)}.`);
  if (parts.length > 0) return parts.join(' ');
  if (said.entries.length > 0) return `${node} has ${listed(said.entries)} already.`;
  if (said.type === 'digest') return `${node} learns what ${from} holds.`;
  const what = said.type.endsWith('request') ? 'question' : 'message';
  return `${node} receives the ${what} from ${from}.`;
};

export const changeSentence = (node: string, { taken, forgotten }: EventOutcome): string => {
  const parts = [
    ...(taken.length > 0 ? [`takes ${listed(taken)}`] : []),
    ...(forgotten.length > 0 ? [`gives up ${listed(forgotten)}`] : []),
  ];
  return `${node} ${parts.join(' and ')}.`;
};

export const missSentence = (
  { replicas, cards, events }: Recording,
  { node, of }: Extract<Event, { readonly on: 'miss' }>,
  isStopped: boolean,
): string => {
  if (isStopped && (replicas ?? cards)) return `${node} is stopped, and the message is lost.`;
  const say = events[of];
  return cards && say?.on === 'say'
    ? `The message ${say.said.text!} from ${say.node} to ${node} is lost.`
    : `The message to ${node} that was held back is lost.`;
};

/**
 * Describes a timer, an invocation or a response. These events have a moment only in a run of the general protocol
 * simulator (`reference/sim/protocol/`).
 */
export const laneSentence = (
  event: Extract<Event, { readonly on: 'timer' | 'invoke' | 'return' }>,
): string => {
  if (event.on === 'timer') return `The timer "${event.timer}" of ${event.node} runs out.`;
  const words = `${event.node} ${event.on === 'invoke' ? 'is asked:' : 'answers'} ${event.text}`;
  return `${words.trim()}.`;
};

type OfCode = Extract<Event, { readonly on: 'print' | 'malformed' | 'unusable' }>;

export const codeSentence = (event: OfCode): string => {
  if (event.on === 'print') return `${event.node} prints: ${event.text}`;
  return event.on === 'malformed'
    ? `${event.node} sends a malformed message: ${event.reason}.`
    : `The code of ${event.node} returns ${event.reason}.`;
};

export const endSentence = (
  { finding, held = 'the run ends', names }: Recording,
  nodes: readonly NodeState[],
): string => {
  if (!finding) return `${capital(held, names)}.`;
  const { node = '', entry } = finding.about ?? {};
  const state = nodes.find(({ name }) => name === node);
  const isMissing = entry !== undefined && state !== undefined && !holds(state, entry);
  return isMissing ? `${node} still lacks ${entry}.` : `${capital(finding.headline, names)}.`;
};
