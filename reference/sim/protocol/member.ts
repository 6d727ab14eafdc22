/**
 * The state of one node in `explore`, the simulator for any protocol: its disk, clock, timers and open requests. The
 * same `Member` stands for the node across its crashes.
 */
import type { Message } from './events.ts';
import type { Snapshot } from './snapshot.ts';
import type { ProtocolCall, ProtocolHandlers, ProtocolRole } from '#contracts/protocol.ts';

export type Call = { -readonly [Field in keyof ProtocolCall]: ProtocolCall[Field] };

export class Member {
  readonly name: string;
  readonly role: ProtocolRole;
  /** When each timer runs out, in true time. */
  readonly timers = new Map<string, number>();
  /** Requests that wait for their answers. */
  open: readonly Call[] = [];
  /** The messages that have been delivered, of which the network may have a copy. */
  readonly delivered: Message[] = [];
  /** The handlers of the running node. Undefined while the node is down. */
  handlers: ProtocolHandlers | undefined;
  disk: Snapshot | undefined;
  /** The view that was read last. */
  view: Snapshot | undefined;
  /** The last time at which `view` is valid. The node's next turn sets it to -1. */
  viewUntilMs = -1;
  crashes = 0;
  /** The node crashes after this many more actions. */
  actionsLeft = Infinity;
  aheadMs = 0;
  rate = 1;

  constructor(name: string, role: ProtocolRole) {
    this.name = name;
    this.role = role;
  }

  get isUp(): boolean {
    return this.handlers !== undefined;
  }

  get canBeAsked(): boolean {
    return this.isUp && this.open.length < (this.role.openRequestsMax ?? Infinity);
  }

  /** What the node's clock shows at this true time. */
  clockAt(timeMs: number): number {
    return Math.floor(timeMs * this.rate) + this.aheadMs;
  }

  setTimer(name: string, nowMs: number, delayMs: number): void {
    const dueMs = nowMs + Math.ceil(delayMs / this.rate);
    // Rounding must not let a timer run out before its time on the node's own clock.
    const isEarly = this.clockAt(dueMs) < this.clockAt(nowMs) + delayMs;
    this.timers.set(name, isEarly ? dueMs + Math.ceil(1 / this.rate) : dueMs);
  }

  /** Crashes the node, which loses its memory and timers but keeps its disk. */
  crash(): void {
    for (const call of this.open) call.crashed = true;
    this.open = [];
    this.timers.clear();
    this.handlers = undefined;
    this.actionsLeft = Infinity;
    this.crashes++;
  }
}
