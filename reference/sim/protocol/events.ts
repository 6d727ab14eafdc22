/**
 * The types of the messages and events in a run of `explore`, the simulator for any protocol. A _turn_ is one call of a
 * node's code: an event that causes it, then its effects.
 */
import { frozenValueOf, type Snapshot } from './snapshot.ts';

export class Message {
  readonly from: string;
  readonly to: string;
  /** The number of this pair of nodes: the sender's index times the number of nodes, plus the receiver's index. */
  readonly link: number;
  /** The number of the message on its link, counted from 1. */
  readonly serial: number;
  readonly content: Snapshot;
  /** The indices of the events at which the sender's turn began, and at which the message was sent. */
  readonly turnAt: number;
  readonly sentAt: number;
  /** Whether the scheduler holds the message back. */
  isHeld = false;

  constructor({
    from,
    to,
    link,
    serial,
    content,
    turnAt,
    sentAt,
  }: Omit<Message, 'isHeld' | 'body'>) {
    [this.from, this.to, this.link, this.serial] = [from, to, link, serial];
    [this.content, this.turnAt, this.sentAt] = [content, turnAt, sentAt];
  }

  /** The content as a value, which no node can change. */
  get body(): unknown {
    return frozenValueOf(this.content);
  }
}

/** An event that reaches a node from outside. */
export type Cause =
  | { readonly on: 'start' | 'stop' | 'restart' }
  | { readonly on: 'calm'; readonly down: readonly string[] }
  /** A step of a lab's schedule has no effect, for this reason. */
  | { readonly on: 'skip'; readonly step: string; readonly reason: string }
  | { readonly on: 'receive' | 'copy' | 'lose'; readonly message: Message }
  | { readonly on: 'request'; readonly value: unknown }
  | { readonly on: 'timer'; readonly name: string }
  | { readonly on: 'clock'; readonly aheadMs: number; readonly rate: number };

/**
 * What a node does in its turn. A crash can come between any two actions. Only a run that is shown records the
 * `value` of an action.
 */
export type Action =
  | { readonly on: 'send'; readonly message: Message }
  | { readonly on: 'store' | 'emit'; readonly value: unknown }
  | { readonly on: 'answer'; readonly value: unknown; readonly invokedAt: number };

/** An action that a node asks for. It does not happen if the node crashes first. */
export type Intent =
  | { readonly on: 'send'; readonly to: string; readonly value: unknown }
  | { readonly on: 'store' | 'emit' | 'answer'; readonly value: unknown };

/** A crash within a turn. */
export interface Crash {
  readonly on: 'crash';
  /** The first action of the turn that did not happen. Undefined if the turn had no more actions. */
  prevented?: Intent;
}

/** A result of a turn. Only a run that is shown records a changed `view`, and what the code of a lab prints. */
export type Effect =
  | Action
  | Crash
  | { readonly on: 'view'; readonly value: unknown }
  | { readonly on: 'print'; readonly text: string };

export const isAction = (what: Cause | Effect): what is Action =>
  what.on === 'send' || what.on === 'store' || what.on === 'emit' || what.on === 'answer';

export interface Event {
  readonly node: string;
  readonly atMs: number;
  readonly what: Cause | Effect;
}
