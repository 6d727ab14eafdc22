/**
 * Runs the code of the nodes in `explore`, the simulator for any protocol, and records what they do. It runs one turn
 * (one call of a node's code) at a time.
 */
import { brokenByCode, Misuse, promiseMisuse, TooManyActions } from './broken.ts';
import { mayKnowIn } from './causality.ts';
import { chanceOf, seedOf } from './chance.ts';
import {
  Message,
  type Action,
  type Cause,
  type Crash,
  type Effect,
  type Event,
  type Intent,
} from './events.ts';
import { checkedSnapshot, createHost } from './host.ts';
import { Member, type Call } from './member.ts';
import { frozenValueOf, restored, snapshotOf, type Snapshot } from './snapshot.ts';
import type { Protocol, ProtocolHandlers } from '#contracts/protocol.ts';

/** More actions than this in one turn count as an endless loop. */
const ACTIONS_MAX = 10_000;

/** Whether the node crashes now, between the actions that it has `done` in this turn and the `next` one. */
export type Trap = (member: Member, done: readonly Action['on'][], next: Action['on']) => boolean;

/** Calls the code of a node, and may return its result. It may throw a `Misuse` for what only the platform can see. */
export type Caller = (code: () => unknown) => unknown;

/** The call of a node's code that is running now. */
interface Turn {
  readonly member: Member;
  /** The index of the event that has caused it. */
  readonly at: number;
  readonly done: Action['on'][];
  misuse?: Misuse;
  crash?: Crash;
}

const handlersOf = (value: unknown): ProtocolHandlers => {
  if (typeof (value as Partial<ProtocolHandlers> | undefined)?.receive === 'function')
    return value as ProtocolHandlers;
  throw new Misuse('returns no object with a function receive(from, message)');
};

export class Nodes {
  readonly members: readonly Member[];
  readonly names: readonly string[];
  /** The messages in the network, oldest first. */
  readonly waiting: Message[] = [];
  readonly events: Event[] = [];
  readonly history: Call[] = [];
  readonly outputs: { node: string; value: unknown; at: number }[] = [];
  readonly mayKnow = mayKnowIn(this.events);
  /** Grows whenever `history` or `outputs` change. */
  revision = 0;
  /** Whether a view has read the clock, so that it can change without a turn. */
  hasClockViews = false;
  nowMs = 0;
  trap: Trap | undefined;
  /** Is called from a node's code for each action that it asks for, also after a crash, when it is no longer live. */
  onAction: ((node: string, on: Action['on'], isLive: boolean) => void) | undefined;

  private readonly protocol: Protocol;
  private readonly seed: number;
  private readonly call: Caller;
  private readonly isShown: boolean;
  private readonly serials: number[] = [];
  private turn: Turn | undefined;

  constructor(protocol: Protocol, seed: number, call: Caller, isShown: boolean) {
    [this.protocol, this.seed, this.call, this.isShown] = [protocol, seed, call, isShown];
    this.members = Object.values(protocol.roles).flatMap((role) =>
      role.names.map((name) => new Member(name, role)),
    );
    this.names = this.members.map(({ name }) => name);
  }

  named(name: string): Member | undefined {
    return this.members[this.names.indexOf(name)];
  }

  /** Records an event, and returns its index. */
  note(node: string, what: Cause | Effect): number {
    return this.events.push({ node, atMs: this.nowMs, what }) - 1;
  }

  /** The timer that runs out first. */
  nextTimer(): { member: Member; name: string; dueMs: number } | undefined {
    let next;
    for (const member of this.members)
      for (const [name, dueMs] of member.timers)
        if (!next || dueMs < next.dueMs) next = { member, name, dueMs };
    return next;
  }

  start(member: Member, on: 'start' | 'restart'): void {
    const { name, crashes } = member;
    const host = createHost(
      this.protocol.roles,
      this.names,
      member,
      {
        isLive: () => this.isLive(member, crashes),
        nowMs: () => this.nowMs,
        watched: (method) => this.watched(method),
        send: (to, content) => {
          const send = { on: 'send', to, value: this.recorded(content) } as const;
          this.act(member, crashes, send, () => this.send(name, to, content));
        },
        store: (state) => {
          const store = { on: 'store', value: this.recorded(state) } as const;
          this.act(member, crashes, store, () => {
            member.disk = state;
            this.note(name, store);
          });
        },
        emit: (output) => {
          const emit = { on: 'emit', value: this.recorded(output) } as const;
          this.act(member, crashes, emit, () => {
            this.outputs.push({ node: name, value: restored(output), at: this.note(name, emit) });
            this.revision++;
          });
        },
      },
      chanceOf(seedOf(this.seed, name, crashes)),
    );
    this.play(member, { on }, () => {
      const made = member.role.code(host);
      if (made instanceof Promise) return made;
      const handlers = handlersOf(made);
      if (member.crashes === crashes) member.handlers = handlers;
      return undefined;
    });
  }

  stop(member: Member): void {
    this.crash(member, { on: 'stop' });
  }

  /** A message to a node that is down is lost. */
  deliver(message: Message, on: 'receive' | 'copy'): void {
    const member = this.named(message.to)!;
    const { handlers } = member;
    if (!handlers) return void this.note(member.name, { on: 'lose', message });
    this.play(member, { on, message }, () =>
      handlers.receive(message.from, restored(message.content)),
    );
  }

  elapse(member: Member, name: string): void {
    member.timers.delete(name);
    const handlers = member.handlers!;
    this.play(member, { on: 'timer', name }, () => {
      if (!handlers.elapsed) throw new Misuse('sets a timer, but has no function elapsed(timer)');
      return handlers.elapsed(name);
    });
  }

  request(member: Member, operation: unknown, last: boolean): void {
    const { name: node, crashes } = member;
    const [handlers, invokedAt] = [member.handlers!, this.events.length];
    const asked = snapshotOf(operation);
    const input = restored(asked);
    const call: Call = { node, input, invokedAt, crashed: false, earlierCrashes: crashes, last };
    this.history.push(call);
    this.revision++;
    member.open = [...member.open, call];
    const answer = (result: unknown): void => {
      if (call.response) throw new Misuse('answers one request twice');
      const output = result === undefined ? undefined : checkedSnapshot(result, 'gives an answer');
      const value = this.recorded(output);
      this.act(member, crashes, { on: 'answer', value }, () => {
        const at = this.note(node, { on: 'answer', value, invokedAt });
        call.response = { output: restored(output), at };
        this.revision++;
        member.open = member.open.filter((other) => other !== call);
      });
    };
    this.play(member, { on: 'request', value: operation }, () => {
      if (!handlers.request) throw new Misuse('has no function request(operation, answer)');
      return handlers.request(restored(asked), this.watched(answer));
    });
  }

  /** Frozen copies of the views of the running nodes. A node is asked again only if its view can have changed. */
  views(): [node: string, view: unknown][] {
    const views: [string, unknown][] = [];
    for (const member of this.members)
      if (member.handlers?.view) views.push([member.name, this.viewOf(member)]);
    return views;
  }

  /** Throws a `TypeError` if a view has changed although it should not have, because laws would have missed that. */
  verifyViews(): void {
    for (const member of this.members) {
      if (!member.isUp || this.nowMs > member.viewUntilMs) continue;
      const kept = this.viewOf(member);
      member.viewUntilMs = -1;
      if (this.viewOf(member) !== kept)
        throw new TypeError(
          `The view of ${member.name} changes outside of its handlers. A view may read only the state of its own node and host.now(), and must change nothing.`,
        );
    }
  }

  /** A mistake in a view is no failure of the run, so it ends the search. */
  private viewOf(member: Member): unknown {
    if (this.nowMs <= member.viewUntilMs) return frozenValueOf(member.view);
    try {
      member.viewUntilMs = Infinity;
      const view = member.handlers!.view!();
      this.hasClockViews ||= member.viewUntilMs < Infinity;
      const earlier = member.view;
      member.view = view === undefined ? view : checkedSnapshot(view, 'returns a value');
      return frozenValueOf(member.view, earlier);
    } catch (error) {
      member.viewUntilMs = -1;
      const deed = error instanceof Misuse ? error.message : `throws ${String(error)}`;
      throw new TypeError(`The function view() of ${member.name} ${deed}.`, { cause: error });
    }
  }

  /** The value that an event gets. A search does not spend time on it. */
  private recorded(snapshot: Snapshot | undefined): unknown {
    return this.isShown ? frozenValueOf(snapshot) : undefined;
  }

  private play(member: Member, cause: Cause, code: () => unknown): void {
    member.viewUntilMs = -1;
    this.turn = { member, at: this.note(member.name, cause), done: [] };
    try {
      const result = this.call(code);
      if (result instanceof Promise) {
        // The rest of the handler runs after the search, and must not end the process.
        result.catch(() => undefined);
        throw promiseMisuse();
      }
      if (this.turn.misuse) throw this.turn.misuse;
    } catch (error) {
      throw brokenByCode(member.name, this.turn.misuse ?? error);
    } finally {
      this.turn = undefined;
    }
  }

  /** Wraps a function that a node calls, so that a `Misuse` fails the turn even if the node catches it. */
  private watched<Given extends unknown[], Result>(
    method: (...given: Given) => Result,
  ): (...given: Given) => Result {
    return (...given) => {
      try {
        return method(...given);
      } catch (error) {
        if (error instanceof Misuse && this.turn) this.turn.misuse ??= error;
        throw error;
      }
    };
  }

  private isLive(member: Member, crashes: number): boolean {
    if (this.turn?.member === member) return member.crashes === crashes;
    throw new Misuse(`uses the host of ${member.name} outside of that node's handlers`);
  }

  /** After a crash the handler runs on to its end, but without effect. */
  private act(member: Member, crashes: number, intent: Intent, perform: () => void): void {
    const isLive = this.isLive(member, crashes);
    const turn = this.turn!;
    if (turn.done.length >= ACTIONS_MAX)
      throw new TooManyActions(`takes more than ${ACTIONS_MAX} actions in one handler`);
    const isTrapped = isLive && turn.done.length > 0 && this.trap?.(member, turn.done, intent.on);
    turn.done.push(intent.on);
    this.onAction?.(member.name, intent.on, isLive);
    if (isLive && !isTrapped) perform();
    else if (turn.crash) turn.crash.prevented ??= intent;
    if (isTrapped || (isLive && --member.actionsLeft <= 0))
      this.crash(member, (turn.crash = { on: 'crash', ...(isTrapped && { prevented: intent }) }));
  }

  private crash(member: Member, what: Crash | { on: 'stop' }): void {
    if (member.open.length > 0) this.revision++;
    member.crash();
    this.note(member.name, what);
  }

  private send(from: string, to: string, content: Snapshot): void {
    const link = this.names.indexOf(from) * this.names.length + this.names.indexOf(to);
    const serial = (this.serials[link] = (this.serials[link] ?? 0) + 1);
    const sentAt = this.events.length;
    const message = new Message({ from, to, link, serial, content, turnAt: this.turn!.at, sentAt });
    this.note(from, { on: 'send', message });
    this.waiting.push(message);
  }
}
