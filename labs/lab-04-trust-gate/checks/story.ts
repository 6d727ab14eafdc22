/**
 * Runs, describes and shrinks the inputs of the rate limiter checks of lab 04 (trust gate). Such an input is a story: a
 * timed list of messages from some peers.
 */
import type { Parts, TraceLine } from '#checkpoint';
import type { CreateLimiter, Limiter, Peer, TrustClass } from '#given/lab-04-trust-gate';
import { named } from '#labs/harness/checks/calling.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';

export interface Message {
  readonly atMs: number;
  readonly peer: Peer;
  readonly trust: TrustClass;
}

/** A jump of the wall clock: at `atMs`, the clock is moved by `byMs`. */
export interface Jump {
  readonly atMs: number;
  readonly byMs: number;
}

export interface Story {
  readonly peersMax: number;
  /** The messages are sorted by time. */
  readonly messages: readonly Message[];
  /** What the wall clock shows at 0 ms of the story. */
  readonly startMs?: number;
  readonly jumps?: readonly Jump[];
  /** If set, other limiters of the same program are flooded before each message. Their clock is ahead by `aheadMs`. */
  readonly beside?: { readonly aheadMs: number };
  readonly slack?: Slack | undefined;
}

/**
 * A tolerance for the judge: a bucket may hold this many tokens fewer or more than its burst. In a story with slack, an
 * answer that is not a boolean is not reported either.
 */
export interface Slack {
  readonly fewer: number;
  readonly more: number;
}

export const NO_SLACK: Slack = { fewer: 0, more: 0 };

/** The limiter's answers. `true` and `false` are kept as they are, and any other value is turned into text. */
export type Answers = readonly (boolean | string)[];

/** The function under test. */
export const createOf = (parts: Parts): CreateLimiter =>
  parts['trust']!['createLimiter'] as CreateLimiter;

/** By default a story begins at ten hours, so that the clock can be set back. */
export const STARTED_MS = 36_000_000;

/** The time that the clock shows. */
export const clockAt = ({ startMs = STARTED_MS, jumps = [] }: Story, atMs: number): number =>
  jumps.reduce((now, jump) => (atMs >= jump.atMs ? now + jump.byMs : now), startMs + atMs);

const BESIDE_KEYS = 8;

/**
 * Creates two more limiters, and returns a function that floods them. Both have room for their peers, because no check
 * before 04.7 fills a limiter's memory. The small one is created last, so that its `peersMax` wins if the limiters
 * wrongly share that value.
 */
const createFlood = (create: CreateLimiter): ((now: number, message: Message) => void) => {
  const [large, small]: readonly [Limiter, Limiter] = [create(PEERS_MAX), create(2)];
  return (now, { peer, trust }) => {
    for (let key = 0; key < BESIDE_KEYS; key++) {
      large(now, `zoe-${key}`, 'Isolated');
      large(now, peer, trust);
      small(now, 'zoe-0', 'Isolated');
    }
  };
};

const KEY_TOLD_MAX = 40;

/** Formats a peer's key for feedback. An unusual key is put in quotes, and a long one is shown without its middle. */
export const nameOf = (peer: Peer): string => {
  if (peer.length > KEY_TOLD_MAX)
    return `${peer.slice(0, 3)}...${peer.slice(-3)} (${peer.length} characters)`;
  if (/^[a-z_][\w:-]*$/i.test(peer)) return peer;
  const escape = (each: string) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `'${peer.replaceAll(/[^ -~]/g, escape)}'`;
};

/** Formats a string as a literal in code. */
export const quoted = (text: string): string =>
  nameOf(text) === text ? `'${text}'` : nameOf(text);

/** Returns the name of a call, which labels the console output of that call. */
export const callText = ({ messages }: Story, index: number): string =>
  `message ${index + 1}, of ${nameOf(messages[index]!.peer)}`;

export const play = (create: CreateLimiter, story: Story): Answers => {
  const { peersMax, messages, beside } = story;
  const isHeard = create(peersMax);
  const flood = beside && createFlood(create);
  return messages.map((message, index) => {
    const { atMs, peer, trust } = message;
    const now = clockAt(story, atMs);
    if (flood) named('the other limiter', () => flood(now + beside.aheadMs, message));
    const answer: unknown = named(callText(story, index), () => isHeard(now, peer, trust));
    return typeof answer === 'boolean' ? answer : literalOf(answer);
  });
};

const TIMES_MAX = 6;

/** The `peersMax` of a story that does not test the memory limit. */
export const PEERS_MAX = 64;

/** Describes a story in one sentence: who sends when. Numbered keys such as `zoe-1` and `zoe-2` are grouped. */
export const storyText = ({ peersMax, messages, startMs, jumps = [], beside }: Story): string => {
  const groupOf = ({ peer }: Message): string => peer.replace(/-\d+$/, '-N');
  const texts = [...new Set(messages.map(groupOf))].map((group) => {
    const own = messages.filter((each) => groupOf(each) === group);
    const keys = new Set(own.map(({ peer }) => peer)).size;
    const classes = own.map(({ trust }) => trust).filter((trust, at, all) => trust !== all[at - 1]);
    const as =
      classes.length > 3
        ? `${[...new Set(classes)].join(' and ')} in turn`
        : classes.join(', then ');
    const times = own.map(({ atMs }) => atMs);
    const [first, last] = [times[0], times.at(-1)];
    const stretch = first === last ? `at ${first} ms` : `from ${first} to ${last} ms`;
    const when =
      times.length > TIMES_MAX
        ? `${times.length} messages ${stretch}`
        : `at ${times.join(', ')} ms`;
    if (keys > 1) return `${keys} keys ${group} (${as}) send ${when}`;
    return `${nameOf(own[0]!.peer)} (${as}) sends ${when}`;
  });
  return [
    ...(peersMax === PEERS_MAX ? [] : [`memory for ${peersMax} peers`]),
    ...texts,
    ...(startMs === undefined ? [] : [`now is ${startMs} at 0 ms`]),
    ...jumps.map(({ atMs, byMs }) => `at ${atMs} ms the clock is set ${byText(byMs)}`),
    ...(beside ? ['other limiters are in use'] : []),
  ].join('; ');
};

const byText = (byMs: number): string => {
  const seconds = Math.abs(byMs) / 1_000;
  const time = seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`;
  return `${byMs < 0 ? 'back' : 'forwards'} by ${time}`;
};

/** Everything that happened, as a time line. */
export const timeLine = (story: Story, answers: Answers): TraceLine[] => {
  const { messages, jumps = [] } = story;
  const classes = new Set(messages.map(({ trust }) => trust));
  const lines = messages.map(({ atMs, peer, trust }, index) => {
    const who = classes.size > 1 ? `${nameOf(peer)} (${trust})` : nameOf(peer);
    const answer = answers[index];
    const what = answer === true ? 'admitted' : answer === false ? 'dropped' : `returns ${answer}`;
    const now = jumps.length > 0 ? `, now = ${clockAt(story, atMs)}` : '';
    return { atMs, inMs: true, text: `${who}${now}: ${what}` };
  });
  const sets = jumps
    .filter(({ atMs }) => atMs <= messages.at(-1)!.atMs)
    .map(({ atMs, byMs }) => ({ atMs, inMs: true, text: `the clock is set ${byText(byMs)}` }));
  return [...sets, ...lines].sort((left, right) => left.atMs - right.atMs);
};

const LINES_MAX = 8;

/**
 * Returns the last lines of a time line, with equal neighbours merged into one. If `mark` is given, the last line is
 * marked as the bad event, and is not merged.
 */
export const endOf = (lines: readonly TraceLine[], mark?: string): TraceLine[] => {
  const last = lines.at(-1);
  const others = mark === undefined ? lines : lines.slice(0, -1);
  const folded: { line: TraceLine; times: number }[] = [];
  for (const line of others) {
    const before = folded.at(-1);
    if (before?.line.text === line.text && before.line.atMs === line.atMs) before.times += 1;
    else folded.push({ line, times: 1 });
  }
  const told = folded.map(({ line, times }) =>
    times === 1 ? line : { ...line, text: `${line.text}, ${times} times` },
  );
  const bad = mark === undefined || !last ? [] : [{ ...last, bad: true, mark }];
  return [...told, ...bad].slice(-LINES_MAX);
};

/** A story with more messages than this is shrunk only in larger pieces. A shorter one also loses single messages. */
const SHORT = 16;
const PIECES = 8;

/**
 * Returns smaller stories for shrinking: without a half of the messages, a quarter and so on, and then without a jump
 * of the clock, a peer, a moment, or the start time. A story with other limiters is not shrunk, because only the
 * original story is known to pass without those limiters.
 */
export const smaller = (story: Story, short = SHORT): readonly Story[] => {
  const { messages, jumps = [], beside } = story;
  if (beside) return [];
  const sizeMin = messages.length > short ? Math.ceil(messages.length / PIECES) : 1;
  const found: Story[] = [];
  for (let size = Math.ceil(messages.length / 2); size >= sizeMin; size = Math.ceil(size / 2)) {
    for (let from = messages.length; from > 0; from -= size) {
      const kept = messages.toSpliced(Math.max(0, from - size), size);
      if (kept.length > 0) found.push({ ...story, messages: kept });
    }
    if (size === 1) break;
  }
  const peers = [...new Set(messages.map(({ peer }) => peer))];
  const moments = [...new Set(messages.map(({ atMs }) => atMs))];
  const without = (isGone: (message: Message) => boolean): Story => ({
    ...story,
    messages: messages.filter((each) => !isGone(each)),
  });
  const { startMs: _startMs, ...plain } = story;
  return [
    ...found,
    ...jumps.map((_, at) => ({ ...story, jumps: jumps.toSpliced(at, 1) })),
    ...(peers.length > short ? [] : peers.map((peer) => without((each) => each.peer === peer))),
    ...(moments.length > short ? [] : moments.map((atMs) => without((each) => each.atMs === atMs))),
    plain,
  ].filter((each) => each.messages.length > 0);
};
