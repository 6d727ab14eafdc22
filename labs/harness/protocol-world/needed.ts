/**
 * Finds the requests, faults and timers that a failing run needs, so that a short trace keeps them. Shrinking has
 * removed most of the others. But a mistake may need a hundred requests, and then only a few of them explain it.
 */
import type { Finding } from '#checkpoint';
import type { ProtocolCall } from '#contracts/protocol.ts';
import { isSame } from '#reference/sim/protocol/show/diff.ts';
import { has, lastOf, sentIn, turnsOf, type Turn } from '#reference/sim/protocol/show/turns.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { messageIn, typeOf, type Line } from './lines.ts';
import { operationText } from './operations.ts';

/** If a run has at most this many events of one kind, it needs all of them. */
const FEW = 4;

/** A needed event. Its `rank` counts from 0 within its kind, so that each kind gets a line before any gets two. */
export interface Needed {
  /** The index of the first event of its turn. */
  readonly at: number;
  readonly on: Line['on'];
  readonly rank: number;
}

/** The events that a trace must have, and those that it can do without. */
export interface Needs {
  readonly events: readonly Needed[];
  /** Whether a turn belongs to one of many requests that only make the history long. */
  readonly isFiller: (turn: Turn) => boolean;
}

/** All of a few items, or else the first and the last. Among many items, the preferred ones hide the others. */
const fewOf = <Item>(items: readonly Item[], isPreferred?: (item: Item) => boolean): Item[] => {
  const preferred = isPreferred ? items.filter(isPreferred) : [];
  if (items.length <= FEW) return [...new Set([...preferred, ...items.toReversed()])];
  return preferred.length > 0 ? fewOf(preferred) : [items[0]!, items.at(-1)!];
};

/**
 * Maps each turn to the request that has led to it, by their first events. A turn without a message continues the work
 * of its node's previous turn.
 */
const originsOf = (turns: readonly Turn[]): ReadonlyMap<number, number | undefined> => {
  const origins = new Map<number, number | undefined>();
  const latest = new Map<string, number | undefined>();
  for (const { at, node, cause } of turns) {
    const message = messageIn(cause);
    const earlier = message ? origins.get(message.turnAt) : latest.get(node);
    const origin = cause?.on === 'request' ? at : earlier;
    origins.set(at, origin);
    latest.set(node, origin);
  }
  return origins;
};

/** The turns that change a disk, or that users see. */
const decisiveIn = (turns: readonly Turn[]): ReadonlySet<Turn> => {
  const disks = new Map<string, unknown>();
  const isDecisive = (turn: Turn): boolean => {
    const before = disks.get(turn.node);
    const store = lastOf(turn, 'store');
    if (store) disks.set(turn.node, store.value);
    return has(turn, 'answer', 'emit') || (store !== undefined && !isSame(before, store.value));
  };
  return new Set(turns.filter(isDecisive));
};

/** The first crash and restart of a node after a decisive turn. Only these can undo what that turn has promised. */
const riskyIn = (turns: readonly Turn[], decisive: ReadonlySet<Turn>): ReadonlySet<Turn> => {
  const changed = new Set<string>();
  return new Set(
    turns.filter((turn) => {
      if (turn.cause?.on === 'restart') return changed.delete(turn.node);
      if (decisive.has(turn)) changed.add(turn.node);
      return turn.cause?.on === 'stop' && changed.has(turn.node);
    }),
  );
};

/**
 * The timers that do more than repeat a message without result. A timer without any action counts while its node has an
 * open request, because the node may have given up on a peer. In the final `calm`, where timers only make up for the
 * faults, a timer must change a disk or answer.
 */
const timersIn = (
  { nodes: { history }, steps }: World,
  turns: readonly Turn[],
  decisive: ReadonlySet<Turn>,
): Turn[] => {
  const endsCalm = steps.at(-1)?.verb === 'calm';
  const calmAt = (endsCalm && turns.findLast(({ cause }) => cause?.on === 'calm')?.at) || Infinity;
  const causes = new Set([...decisive].map(({ cause }) => messageIn(cause)?.turnAt));
  const lastTypes = new Map<string, string>();
  const isWaiting = ({ node, at }: Turn): boolean =>
    history.some(
      (call) => call.node === node && call.invokedAt < at && at < (call.response?.at ?? 0),
    );
  return turns.filter((turn) => {
    const [sent, before] = [sentIn(turn).at(-1), lastTypes.get(turn.node)];
    if (sent) lastTypes.set(turn.node, typeOf(sent.body));
    if (turn.cause?.on !== 'timer') return false;
    if (decisive.has(turn) || turn.at > calmAt) return decisive.has(turn);
    if (causes.has(turn.at)) return true;
    return sent ? lastTypes.get(turn.node) !== before : isWaiting(turn);
  });
};

/** The values of a request after its kind. */
const argumentsOf = ({ input }: ProtocolCall): string[] => operationText(input).split(' ').slice(1);

/**
 * One turn for each row of losses, because they share a line. A message to a node that is down does not count, and nor
 * does a leftover of a read (a request without arguments) that has its answer.
 */
const lossesIn = (
  { nodes: { history } }: World,
  turns: readonly Turn[],
  origins: ReadonlyMap<number, number | undefined>,
): Turn[] => {
  const reads = history.filter((call) => argumentsOf(call).length === 0);
  const answersAt = new Map(reads.map(({ invokedAt, response }) => [invokedAt, response?.at]));
  const down = new Set<string>();
  let isNewRow = true;
  return turns.filter((turn) => {
    const { at, node, cause } = turn;
    if (cause?.on === 'restart') down.delete(node);
    if (cause?.on === 'stop' || has(turn, 'crash')) down.add(node);
    if (cause?.on !== 'lose') isNewRow = true;
    const isLeftover = (answersAt.get(origins.get(at) ?? -1) ?? Infinity) < at;
    if (cause?.on !== 'lose' || !isNewRow || isLeftover || down.has(node)) return false;
    isNewRow = false;
    return true;
  });
};

/** The requests that explain the failure, the most important first. `causes` has the origins of the needed faults. */
const callsIn = (
  { nodes: { history }, endsInTurn }: World,
  { expected, because }: Finding,
  causes: readonly (number | undefined)[],
): ProtocolCall[] => {
  const asked = history.filter(({ last }) => !last);
  const latest = endsInTurn && history.at(-1) === asked.at(-1) ? asked.splice(-1) : [];
  const words = new Set(`${expected} ${because}`.split(/[\s,"]+/));
  const isNamed = (call: ProtocolCall): boolean =>
    argumentsOf(call).length > 0 && argumentsOf(call).every((value) => words.has(value));
  return [
    ...new Set([
      ...history.filter(({ response, crashed }) => !response && !crashed).slice(0, 1),
      ...fewOf(asked.filter(isNamed)).slice(0, 2),
      ...causes.flatMap((at) => asked.filter(({ invokedAt }) => invokedAt === at)),
      ...latest,
      ...fewOf(asked),
    ]),
  ];
};

/** Of nodes that gossip, only a timer that changes a disk or answers is needed, because they send on every timer. */
export const needsOf = (world: World, finding: Finding, gossips = false): Needs => {
  const turns = turnsOf(world.nodes.events);
  const [origins, decisive] = [originsOf(turns), decisiveIn(turns)];
  const isDecisive = (turn: Turn): boolean => decisive.has(turn);
  const causedBy = (on: Line['on']): Turn[] => turns.filter(({ cause }) => cause?.on === on);
  const ranked = (on: Line['on'], all: readonly Turn[], preferred = decisive): Needed[] =>
    fewOf(all, (turn) => preferred.has(turn)).map(({ at }, rank) => ({ at, on, rank }));

  const losses = lossesIn(world, turns, origins);
  const risky = riskyIn(turns, decisive);
  const crashes = turns.filter((turn) => has(turn, 'crash'));
  const timers = gossips ? causedBy('timer').filter(isDecisive) : timersIn(world, turns, decisive);
  // Of many copies, those that belong to one request tell the story best.
  const copies = causedBy('copy');
  const story = origins.get(copies.find(isDecisive)?.at ?? -1);
  const telling = new Set(
    copies.filter((turn) => isDecisive(turn) && origins.get(turn.at) === story),
  );
  const messages = [
    ...ranked('copy', copies, copies.length > FEW ? telling : decisive),
    ...ranked('lose', losses),
  ];
  const causes = messages.filter(({ rank }) => rank === 0).map(({ at }) => origins.get(at));
  const calls = callsIn(world, finding, causes);
  // An answer names its request, so one line is enough for both.
  const requests = calls.map(({ invokedAt, response }, rank): Needed =>
    response
      ? { at: turns.findLast(({ at }) => at < response.at)!.at, on: 'answer', rank }
      : { at: invokedAt, on: 'request', rank },
  );
  const fillers = new Set<number | undefined>(
    world.nodes.history
      .filter((call) => !call.last && !calls.includes(call))
      .map(({ invokedAt }) => invokedAt),
  );
  const isFiller = ({ at }: Turn): boolean => fillers.has(origins.get(at));
  return {
    events: [
      ...requests,
      ...messages,
      ...ranked('crash', crashes),
      ...ranked('stop', causedBy('stop'), risky),
      ...ranked('restart', causedBy('restart'), risky),
      ...ranked(
        'timer',
        timers.filter((turn) => isDecisive(turn) || !isFiller(turn)),
      ),
    ],
    isFiller,
  };
};
