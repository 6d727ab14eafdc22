/**
 * Groups the events of a run of lab 15 (Raft) into turns. A turn is one call of a server's code, with all its effects.
 * The checked properties and the traces read turns.
 */
import {
  FIRST_STATE,
  type Cause,
  type Event,
  type RaftRun,
  type Said,
  type State,
  type Stored,
} from './run.ts';

export interface Turn {
  readonly node: string;
  readonly atMs: number;
  /** The index of its cause among the events. */
  readonly place: number;
  readonly cause: Cause;
  /** `origin` is the turn in which a server sent the message. */
  readonly received:
    { readonly from: string; readonly said: Said; readonly origin: Turn | undefined } | undefined;
  readonly before: State;
  readonly after: State;
  /** The content of the server's disk afterwards. */
  readonly stored: Stored;
  /** The states of all servers afterwards. */
  readonly cluster: Readonly<Record<string, State>>;
  readonly events: readonly Event[];
}

type Open = { -readonly [Key in keyof Turn]: Turn[Key] } & { events: Event[] };
type EventOf<Kind> = Extract<Event, { readonly on: Kind }>;
type SaidOf<Type> = Extract<Said, { readonly type: Type }>;

export const turnsOf = ({ servers, events }: RaftRun): readonly Turn[] => {
  const turns: Open[] = [];
  const disks = new Map<string, Stored>();
  const origins = new Map<number, Turn>();
  let cluster = Object.fromEntries(servers.map((name) => [name, FIRST_STATE]));
  let turn: Open | undefined;

  const messageAt = (of: number): Turn['received'] => {
    const { node, said } = events[of] as EventOf<'say'>;
    return { from: node, said, origin: origins.get(of) };
  };

  for (const [place, event] of events.entries()) {
    if (event.on === 'step') {
      turn = undefined;
      continue;
    }
    const { node, atMs } = event;
    if ('stored' in event) disks.set(node, event.stored);
    if (
      event.on === 'start' ||
      event.on === 'timer' ||
      event.on === 'hear' ||
      event.on === 'propose'
    ) {
      const before = cluster[node]!;
      const received = event.on === 'hear' ? messageAt(event.of) : undefined;
      const stored = disks.get(node)!;
      turn = {
        node,
        atMs,
        place,
        cause: event,
        received,
        before,
        after: before,
        stored,
        cluster,
        events: [],
      };
      turns.push(turn);
    } else if (turn?.node === node) {
      turn.events.push(event);
      if (event.on === 'say') origins.set(place, turn);
      if (event.on === 'store') turn.stored = event.stored;
      if (event.on === 'state') {
        turn.after = event.state;
        turn.cluster = cluster = { ...cluster, [node]: event.state };
      }
    }
  }
  return turns;
};

export const eventsIn = <Kind extends Event['on']>(
  { events }: Turn,
  kind: Kind,
): readonly EventOf<Kind>[] => events.filter((event): event is EventOf<Kind> => event.on === kind);

/** The message that caused the turn, if it has this type. */
export const receivedIn = <Type extends Said['type']>(
  { received }: Turn,
  type: Type,
): SaidOf<Type> | undefined =>
  received?.said.type === type ? (received.said as SaidOf<Type>) : undefined;

/** The messages of this type that were sent in the turn. */
export const sentIn = <Type extends Said['type']>(
  turn: Turn,
  type: Type,
): readonly SaidOf<Type>[] => {
  const sent: SaidOf<Type>[] = [];
  for (const event of turn.events)
    if (event.on === 'say' && event.said.type === type) sent.push(event.said as SaidOf<Type>);
  return sent;
};

export const isElected = ({ before, after }: Turn): boolean =>
  after.role === 'leader' && (before.role !== 'leader' || before.term !== after.term);
