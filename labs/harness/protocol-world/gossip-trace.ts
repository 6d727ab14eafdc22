/**
 * Chooses the trace lines that a verdict shows for nodes that gossip, as in lab 18 (CRDTs). Most of their messages
 * change nothing, and a wrong answer can come long after its cause. So the trace has the updates and the faults, and
 * fills the rest with the events that have changed a disk.
 */
import { listed } from '#reference/picture/sentences.ts';
import { tagOf } from '#reference/sim/protocol/json.ts';
import { lastOf, sentIn, type Turn } from '#reference/sim/protocol/show/turns.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { actionsOf, messageIn, type Line } from './lines.ts';
import type { Needs } from './needed.ts';
import { operationText } from './operations.ts';
import { shortTraceOf } from './short-trace.ts';
import { storeText, withChangesOnly } from './stores.ts';
import { withJoinedLosses } from './trace.ts';

const FAULTS: readonly Line['on'][] = ['stop', 'restart', 'lose'];

/** An update with a longer change is shown by its answer, because a verdict would cut off the request at the end. */
const CHANGE_LENGTH_MAX = 110;

/** A line with its rank. If there are too many lines, those with the lowest ranks stay. */
type Ranked = readonly [line: Line, rank: number];

const [FIRST_BAD, STORY, AT_NODE, ELSEWHERE] = [0, 1, 2, 3];

/** Describes a turn (a node's handling of one event) in one line, by its last store, if that has changed the disk. */
const changeIn = (turn: Turn): string | undefined => {
  const { node, cause } = turn;
  const store = lastOf(turn, 'store');
  const change = store && storeText(store);
  if (change === undefined) return undefined;
  if (cause?.on === 'request') return `${node} stores ${change} on "${operationText(cause.value)}"`;
  const message = messageIn(cause);
  if (!message) return undefined;
  const again = cause?.on === 'copy' ? ' again' : '';
  return `${node} stores ${change} on ${tagOf(message.body) ?? 'a message'} from ${message.from}${again}`;
};

const rankedOf = (world: World, lines: readonly Line[], node: string | undefined): Ranked[] => {
  // If no node stores what it receives, only the messages can show what it has learned.
  const showsMessages = !lines.some(({ stored, turn }) => stored && messageIn(turn!.cause));
  const received = new Set<string>();
  return lines.flatMap((line): Ranked[] => {
    const { on, turn } = line;
    if (line.bad || line.printed) return [[line, FIRST_BAD]];
    if (!turn) return [];
    // The order of a turn's actions matters only if a crash comes between them.
    if (FAULTS.includes(on) || turn.effects.some((effect) => effect.on === 'crash'))
      return [[withChangesOnly(line), STORY]];
    const text = changeIn(turn);
    const changing = (...kinds: readonly Line['on'][]): Line => {
      const named = turn.effects.filter((effect) => kinds.includes(effect.on));
      return { ...line, actions: actionsOf(turn, [lastOf(turn, 'store')!, ...named]) };
    };
    if (on === 'answer') {
      const isLast = world.nodes.history.some(
        ({ last, invokedAt }) => last && invokedAt === turn.at,
      );
      const isPlain = text === undefined || text.length > CHANGE_LENGTH_MAX;
      return isLast ? [] : [[isPlain ? line : { ...changing('answer'), text }, STORY]];
    }
    if (on !== 'receive' && on !== 'copy')
      return line.rank === undefined ? [] : [[withChangesOnly(line), STORY]];
    const rank = turn.node === node ? AT_NODE : ELSEWHERE;
    const replies = sentIn(turn).map(({ body }) => tagOf(body) ?? 'a message');
    const sends = replies.length > 0 ? `; sends ${[...new Set(replies)].join(', ')}` : '';
    if (text !== undefined) return [[{ ...changing('send'), text: text + sends }, rank]];
    const content = JSON.stringify([turn.node, messageIn(turn.cause)!.body]);
    const isNew = received.size < received.add(content).size;
    return on === 'copy' || (isNew && (showsMessages || replies.length > 0)) ? [[line, rank]] : [];
  });
};

/** Lists the nodes without a timer. After a loss or a crash, they may be the reason why an update never arrives. */
const timerLines = ({ nodes }: World, lines: readonly Line[]): Ranked[] => {
  const idle = nodes.members.filter(({ timers }) => timers.size === 0).map(({ name }) => name);
  if (
    idle.length === 0 ||
    !nodes.history.at(-1)?.last ||
    !lines.some(({ on }) => FAULTS.includes(on))
  )
    return [];
  const text = `in the end, ${listed(idle)} ${idle.length > 1 ? 'have' : 'has'} no timer set`;
  return [[{ on: 'timer', atMs: nodes.nowMs, text }, STORY]];
};

/** @param node the node that the finding is about. */
export const gossipTraceOf = (
  world: World,
  lines: readonly Line[],
  node: string | undefined,
  needs: Needs,
): readonly Line[] => {
  const joined = withJoinedLosses(world, lines);
  const ranked = [...rankedOf(world, joined, node), ...timerLines(world, lines)];
  const ranks = new Map(ranked);
  return shortTraceOf([...ranks.keys()], needs, (line) => ranks.get(line) ?? STORY);
};
