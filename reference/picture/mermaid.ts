/** Turns a recorded run into a Mermaid sequence diagram, for pages that can draw one: GitHub, chapters, notes. */
import { momentsOf, type Moment } from './moments.ts';
import type { Event, Recording } from './recording.ts';
import { labelText, reasonText } from './words.ts';

/** A diagram has at most this many moments, because nobody reads more than a screen or two. */
const MOMENTS_MAX = 50;
/** At most this many of them come after the first wrong moment. */
const AFTER_MAX = 5;
/** The shortest pause that is shown. The run of a simulator has shorter ones everywhere. */
const PAUSE_MS = 500;
/** Characters in one line of a note: over one lane, and over all. */
const [NARROW, WIDE] = [36, 72];

const KEYWORDS = /^(?:end|wrap|nowrap|link|links|note|participant|actor)$/i;

/**
 * Escapes a text: a character that could have a meaning for Mermaid, in a line or in HTML, is written as its code
 * point.
 */
const escaped = (text: string): string =>
  text
    .replaceAll(/\s+/g, ' ')
    .split(' ')
    .map((word) => word.replaceAll(KEYWORDS.test(word) ? /./gu : /[^\p{L}\p{N}.,()'-]/gu, code))
    .join(' ');

const code = (letter: string): string => `#${letter.codePointAt(0)};`;

/** Wraps a text into the lines of a note. */
const inLines = (text: string, max: number): string => {
  const lines: string[] = [];
  for (const word of text.split(/\s+/)) {
    const last = lines.at(-1);
    if (last === undefined || last.length + word.length >= max) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines.map(escaped).join('<br/>');
};

type Say = Extract<Event, { readonly on: 'say' }>;

const ARROWS: { readonly [fate in Say['fate']]: readonly [arrow: string, remark: string] } = {
  arrives: ['->>', ''],
  'is lost': ['-x', ', lost'],
  'arrives twice': ['->>', ', arrives twice'],
  'comes late': ['--)', ', comes late'],
  waits: ['--)', ', held back'],
};

/** Whether a message that arrives needs more than its arrow. */
const isNotable = ({ landed, event }: Moment, { events }: Recording): boolean => {
  const hear = events[event];
  const say = hear?.on === 'hear' ? events[hear.of] : undefined;
  const isLate = say?.on === 'say' && (say.fate === 'comes late' || say.held === true);
  const isChange = hear?.on === 'hear' && hear.reaction?.replica !== undefined;
  return isLate || isChange || landed.some(({ as }) => as !== 'held');
};

const isShown = (moment: Moment, before: Moment | undefined, recording: Recording): boolean => {
  if (moment.kind === 'quiet') return false;
  if (moment.kind === 'pause') return moment.atMs - (before?.atMs ?? 0) >= PAUSE_MS;
  return moment.kind !== 'hear' || isNotable(moment, recording);
};

export const mermaidOf = (recording: Recording): string => {
  const { events, finding, title } = recording;
  const clients = events.flatMap((event) => (event.on === 'invoke' ? [event.node] : []));
  const names = [...new Set([...recording.names, ...clients])];
  const { moments, bad } = momentsOf(recording);
  const wrong = bad === undefined ? undefined : moments[bad];
  const all = moments.filter(
    (moment, place) => moment === wrong || isShown(moment, moments[place - 1], recording),
  );
  const until = wrong ? all.indexOf(wrong) + 1 + AFTER_MAX : MOMENTS_MAX;
  const from = Math.max(0, Math.min(until, all.length) - MOMENTS_MAX);
  const shown = all.slice(from, from + MOMENTS_MAX);
  const after = all.length - from - shown.length;

  const actorOf = (name: string): string => `p${names.indexOf(name) + 1}`;
  const across = [names[0], names.at(-1)].map((name) => actorOf(name ?? '')).join(',');
  const note = (text: string, name?: string): string =>
    name === undefined
      ? `  Note over ${across}: ${inLines(text, WIDE)}`
      : `  Note over ${actorOf(name)}: ${inLines(text, NARROW)}`;

  const lineOf = ({ event: place, kind, node, words }: Moment): string => {
    const event = events[place];
    const isArrow = kind === 'say' && event?.on === 'say' && names.includes(event.to);
    if (!isArrow) return note(words.replace(/\.$/, ''), node);
    const [arrow, remark] = ARROWS[event.fate];
    const label = escaped(labelText(event.said) + remark);
    return `  ${actorOf(event.node)}${arrow}${actorOf(event.to)}: ${label}`;
  };
  const linesOf = (moment: Moment): readonly string[] => {
    if (moment !== wrong) return [lineOf(moment)];
    const reason = note(`Here: ${reasonText(recording, moment.words)}`);
    return ['  rect rgb(255, 220, 215)', lineOf(moment), reason, '  end'];
  };

  return [
    'sequenceDiagram',
    `  accTitle: ${(finding?.headline ?? title).replaceAll(/[^\p{L}\p{N}.,()'-]+/gu, ' ')}`,
    ...names.map((name) => `  participant ${actorOf(name)} as ${escaped(name)}`),
    ...(from > 0 ? [note(`${from} moments before this are not shown`)] : []),
    ...shown.flatMap(linesOf),
    ...(after > 0 ? [note(`${after} moments after this are not shown`)] : []),
  ].join('\n');
};
