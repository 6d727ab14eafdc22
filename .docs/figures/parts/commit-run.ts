/** Draws a run of two-phase commit. Time runs downwards, by one row for each moment at which something is drawn. */
import type { DecisionCommand, Packet } from '../../../modules/run/18-protocol.ts';
import type { Run } from '../../../modules/run/18-world.ts';
import { arrow, box, figure, HEIGHT_MAX, line, lost, text, type Point } from './shapes.ts';

const [LEFT, RIGHT, TOP, ROW_MAX, LEGEND_HEIGHT] = [90, 368, 48, 36, 80];
/** The box of a write. It makes its row higher, so that it stands between what arrives and what is then sent. */
const [WRITE_WIDTH, WRITE_HEIGHT] = [56, 20];

type Sent = Run['messages'][number];

/** A node writes a vote or a decision to its log. */
interface Write {
  readonly node: string;
  readonly atMs: number;
  readonly word: string;
}

/** The decision that a message of Raft copies, if any. */
const entryOf = (packet: Packet): string | undefined =>
  packet.type === 'raft' && packet.message.type === 'AppendEntries'
    ? (packet.message.entries[0]?.command as DecisionCommand | undefined)?.decision
    : undefined;

const labelOf = (packet: Packet): string | undefined => {
  if (packet.type !== 'raft') return packet.type;
  const { message } = packet;
  if (message.type === 'AppendEntriesReply') return 'stored';
  if (message.type === 'RequestVoteReply') return 'elects';
  const entry = entryOf(packet);
  return entry && `[${entry}]`;
};

/** Leaves out heartbeats and repetitions, and what goes to a follower or a crashed server while a leader answers. */
const selected = ({ messages, notes, logs, balances }: Run, endMs: number): Sent[] => {
  const leaders = new Set(notes.map(({ node }) => node));
  const seen = new Set<string>();
  return messages.filter(({ from, to, packet, sentMs, atMs, isLost }) => {
    const label = labelOf(packet);
    if (sentMs < 0 || atMs > endMs || label === undefined) return false;
    if ((isLost && logs.size > 1) || (balances.has(from) && !leaders.has(to))) return false;
    if (
      label === 'stored' &&
      !notes.some((note) => note.node === to && note.atMs === atMs && note.text.endsWith('log'))
    )
      return false;
    const key = `${from} ${to} ${label} ${isLost}`;
    return !seen.has(key) && seen.add(key);
  });
};

/**
 * Raft stores an entry before it sends it, and when it receives it. The other writes are in the notes. Only the first
 * mention counts, because a server also notes a decision that it finds in its log.
 */
const writesOf = ({ notes }: Run, messages: readonly Sent[]): Write[] => {
  const copied = messages.flatMap(({ from, to, packet, sentMs, atMs }): Write[] => {
    const word = entryOf(packet);
    if (word === undefined) return [];
    return [
      { node: from, atMs: sentMs, word },
      { node: to, atMs, word },
    ];
  });
  const noted = notes.flatMap((note): Write[] => {
    const word = /yes|commit|abort/.exec(note.text)?.[0];
    return word === undefined ? [] : [{ node: note.node, atMs: note.atMs, word }];
  });
  return [...copied, ...noted].filter(
    (write, _, all) =>
      write === all.find(({ node, word }) => node === write.node && word === write.word),
  );
};

const writeAt = ([x, y]: Point, word: string): string =>
  box([x - WRITE_WIDTH / 2, y], [x + WRITE_WIDTH / 2, y + WRITE_HEIGHT], 'plate') +
  text([x, y + WRITE_HEIGHT / 2 - 0.5], word);

/** The figure as SVG, from the time `startMs` on. `names` are the nodes from left to right. */
export const drawCommit = (
  title: string,
  names: readonly string[],
  run: Run,
  startMs = 0,
): string => {
  const timeOf = (node: string, pattern: RegExp): number | undefined =>
    run.notes.find((note) => note.node === node && pattern.test(note.text))?.atMs;
  const endMs = timeOf('hill', /^(?:commits|aborts)/)!;
  const messages = selected(run, endMs).filter(({ sentMs }) => sentMs >= startMs);
  const writes = writesOf(run, messages).filter(({ atMs }) => atMs >= startMs);
  const restarts = run.notes.filter((note) => note.text === 'restarts' && note.atMs < endMs);
  const times = [
    ...new Set([
      ...messages.flatMap(({ sentMs, atMs }) => [sentMs, atMs]),
      ...restarts.map(({ atMs }) => atMs),
    ]),
  ].toSorted((a, b) => a - b);
  const writesHeight = new Set(writes.map(({ atMs }) => atMs)).size * WRITE_HEIGHT;
  const row = Math.min(
    ROW_MAX,
    Math.floor((HEIGHT_MAX - TOP - writesHeight - LEGEND_HEIGHT) / (times.length - 1)),
  );
  const topOf = (atMs: number): number => {
    const earlier = times.filter((each) => each < Math.min(atMs, endMs));
    const higher = earlier.filter((each) => writes.some((write) => write.atMs === each));
    return TOP + earlier.length * row + higher.length * WRITE_HEIGHT;
  };
  const at = (node: string, atMs: number, right = 0, below = 0): Point => [
    LEFT + (names.indexOf(node) * (RIGHT - LEFT)) / (names.length - 1) + right,
    topOf(atMs) + below,
  ];
  /** The point below the node's write of this moment, if there is one. */
  const after = (node: string, atMs: number, right = 0): Point => {
    const hasWritten = writes.some((write) => write.node === node && write.atMs === atMs);
    return at(node, atMs, right, hasWritten ? WRITE_HEIGHT : 0);
  };
  const span = (node: string, from: RegExp, to: RegExp, classes: string): string[] => {
    const fromMs = timeOf(node, from);
    if (fromMs === undefined) return [];
    return [box(after(node, fromMs, -5), at(node, timeOf(node, to)!, 5), classes, 0)];
  };

  const lanes = names.flatMap((node) => [
    text(at(node, 0, 0, -30), node, 'strong'),
    line(at(node, 0, 0, -18), at(node, endMs, 0, WRITE_HEIGHT + 8), 'faint'),
    ...span(node, /^locks/, /^(?:commits|aborts)/, 'area amber'),
    ...span(node, /^crashes/, /^restarts/, 'solid faint'),
  ]);
  const arrows = messages.map(({ from, to, packet, sentMs, atMs, isLost }) =>
    isLost
      ? lost(
          after(from, sentMs),
          at(to, atMs, 12 * Math.sign(names.indexOf(from) - names.indexOf(to))),
        )
      : arrow(after(from, sentMs), at(to, atMs), packet.type === 'raft' ? 'dashed' : 'blue'),
  );
  // Equal messages of one moment share a label.
  const labelled = new Map(messages.toReversed().map((sent) => [sent.sentMs, sent]));
  const labels = [...labelled.values()].map(({ from, to, packet, sentMs, atMs }) => {
    const [[x1, y1], [x2, y2]] = [after(from, sentMs), at(to, atMs)];
    return text([(x1 + x2) / 2, (y1 + y2) / 2], labelOf(packet)!, 'halo');
  });
  const clock = times.map((atMs) =>
    text(at(names[0]!, atMs, -WRITE_WIDTH / 2 - 5), `${(atMs / 1_000).toFixed(2)} s`, 'end'),
  );

  const height = topOf(endMs) + WRITE_HEIGHT + LEGEND_HEIGHT;
  const bottom = height - 44;
  const hasCrash = run.notes.some((note) => note.text === 'crashes');
  const down = [
    box([240, bottom - 8], [250, bottom + 8], 'solid faint', 0),
    text([258, bottom], 'down', 'start'),
  ];
  return figure(title, height, [
    ...clock,
    ...lanes,
    ...writes.map(({ node, atMs, word }) => writeAt(at(node, atMs), word)),
    ...arrows,
    ...labels,
    box([25, bottom - 8], [35, bottom + 8], 'area amber', 0),
    text([54, bottom], hasCrash ? 'in doubt, with a lock' : 'holds a lock', 'start'),
    ...(hasCrash ? down : []),
    box([16, bottom + 17], [44, bottom + 35], 'plate'),
    text([54, bottom + 26], 'a write to the log', 'start'),
    text([240, bottom + 26], 'time is not to scale', 'start'),
  ]);
};
