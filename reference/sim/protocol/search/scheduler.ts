/**
 * Chooses the steps of one run in the search of `explore`: deliveries, requests, timeouts and faults. It knows no
 * protocol and reads no message. Faults at random moments rarely expose a bug, so it aims them at the node that acts,
 * and at the messages which that node has just sent.
 */
import { pickFrom, type Chance } from '../chance.ts';
import type { Member } from '../member.ts';
import type { Trap } from '../nodes.ts';
import type { World } from '../world.ts';
import { Network } from './network.ts';
import { drawTactics, type Tactics } from './tactics.ts';
import { Users, type Request } from './users.ts';

export class Scheduler {
  private readonly world: World;
  private readonly chance: Chance;
  private readonly tactics: Tactics;
  private readonly network: Network;
  private readonly users: Users;
  private readonly unansweredMax: number;
  /** The node that has sent last. */
  private sender: Member;
  /** Few nodes crash until the run has this many steps, so that a retry can finish. */
  private sparedUntil = 0;

  /**
   * `run` counts the runs of a search from 0. Users wait while `unansweredMax` requests have no answer, including those
   * whose nodes have crashed.
   */
  constructor(world: World, chance: Chance, run: number, unansweredMax: number) {
    [this.world, this.chance, this.unansweredMax] = [world, chance, unansweredMax];
    this.tactics = drawTactics(world, chance, run);
    this.network = new Network(world, this.tactics, chance);
    this.users = new Users(chance);
    this.sender = pickFrom(chance, world.nodes.members);
  }

  /** Chooses and takes the steps of the run. The faults end early once the run has more than `eventsMax` events. */
  drive(eventsMax: number): void {
    const { world, tactics, chance } = this;
    for (const step of tactics.clocks) world.perform(step);
    world.setTrap(this.trap);
    world.start();
    if (tactics.partitionWeight > 0) this.network.partition();
    for (let choice = 0; choice < tactics.length; choice++) {
      if (world.nodes.events.length > eventsMax) break;
      if (chance() < tactics.copyShare) this.copy();
      else if (!this.deliver()) this.doSomethingElse();
    }
    world.setTrap(undefined);
    if (tactics.isLossy)
      for (const message of world.nodes.waiting.slice()) world.move('lose', message);
    world.perform({ verb: 'calm', down: tactics.dying.map(({ name }) => name) });
  }

  /** Decides at random whether the node crashes now. `share` is the probability. */
  private crashes(member: Member, share: number): boolean {
    const { world, tactics } = this;
    if (share === 0 || !(world.allows('crash') || tactics.dying.includes(member))) return false;
    // Timers run out again and again. At the full share, no node would live through a few retries.
    return this.chance() < (world.steps.at(-1)?.verb === 'wait' ? share / 10 : share);
  }

  private readonly trap: Trap = (member, done, next) => {
    const { beforeStoreShare, inBroadcastShare, anywhereShare } = this.tactics;
    const { steps } = this.world;
    const hasTold = done.some((action) => action !== 'store');
    if (hasTold && next === 'store') return this.crashes(member, beforeStoreShare);
    if (steps.length < this.sparedUntil) return false;
    const share = hasTold && next === 'send' ? inBroadcastShare : anywhereShare;
    // A crash is rarer in the turn of a new request, because a request that has reached no other node tests little.
    return this.crashes(member, steps.at(-1)?.verb === 'ask' ? share / 4 : share);
  };

  /** Takes a step in which this node acts, and then aims faults at the node and its new messages. */
  private turn(member: Member, takeStep: () => void): void {
    const { world, chance, tactics } = this;
    const { events, waiting } = world.nodes;
    const mark = events.length;
    const { isUp: wasUp, open } = member;
    const crashShare = tactics.crashShareOf(member);
    takeStep();
    const sent = waiting.slice(waiting.findLastIndex(({ sentAt }) => sentAt < mark) + 1);
    this.network.aimAt(sent);
    // A broadcast from a timer only repeats, and ends no phase.
    const beginsPhase = sent.length > 1 && world.steps.at(-1)!.verb !== 'wait';
    if (beginsPhase || open.some(({ response }) => response))
      this.network.holdStragglers(member.name, mark);
    if (sent.length > 0) this.sender = member;
    const isAtRisk = wasUp && world.steps.length > this.sparedUntil;
    if (isAtRisk && this.crashes(member, crashShare))
      world.perform({ verb: 'stop', node: member.name });
    if (!wasUp || member.isUp || chance() < tactics.downShare) return;
    this.restart(member);
    const lost = open.find(({ crashed }) => crashed);
    if (!lost || !member.canBeAsked || this.isFull() || chance() < 0.3) return;
    this.sparedUntil = world.steps.length + pickFrom(chance, [10, 60]);
    this.ask(this.users.retry(member, lost.input));
  }

  private restart(member: Member): void {
    this.turn(member, () => this.world.perform({ verb: 'restart', node: member.name }));
  }

  private ask({ member, json }: Request): void {
    this.turn(member, () => this.world.perform({ verb: 'ask', node: member.name, json }));
  }

  /** Delivers or loses a message, and returns whether it did. */
  private deliver(): boolean {
    const { world, chance, tactics } = this;
    const ready = this.network.ready();
    if (ready.length === 0 || chance() < tactics.overlapShare) return false;
    const newestAt = ready.at(-1)!.turnAt;
    const pool =
      chance() < tactics.newestShare ? ready.filter(({ turnAt }) => turnAt === newestAt) : ready;
    const message = tactics.isFaultless ? ready[0]! : pickFrom(chance, pool);
    if (chance() < tactics.loseShare) world.move('lose', message);
    else this.turn(world.nodes.named(message.to)!, () => world.move('pass', message));
    return true;
  }

  /** Delivers a node's latest message again, or a few consecutive old ones, which reach it in a later state. */
  private copy(): void {
    const { world, chance } = this;
    const member = chance() < 0.3 ? pickFrom(chance, world.nodes.members) : this.sender;
    const { delivered } = member;
    const first = Math.floor(chance() * chance() * delivered.length);
    const stretch =
      chance() < 0.7
        ? delivered.slice(first, first + pickFrom(chance, [1, 2, 3]))
        : delivered.slice(-1);
    for (const { from, to, serial } of stretch)
      this.turn(member, () => world.perform({ verb: 'copy', from, to, serial }));
  }

  private doSomethingElse(): void {
    const { world, chance, tactics, network } = this;
    const down = world.allows('crash') ? world.nodes.members.filter(({ isUp }) => !isUp) : [];
    const held = network.held();
    const choices: readonly (readonly [weight: number, act: () => void])[] = [
      [this.idle().length > 0 ? 1 : 0, () => this.askUsers()],
      [down.length > 0 ? 0.3 : 0, () => this.restart(pickFrom(chance, down))],
      [held.length > 0 ? tactics.releaseWeight : 0, () => (pickFrom(chance, held).isHeld = false)],
      [tactics.partitionWeight || tactics.cutShare, () => network.partition()],
      [tactics.waitWeight, () => this.wait()],
    ];
    let left = chance() * choices.reduce((sum, [weight]) => sum + weight, 0);
    choices.find(([weight]) => (left -= weight) < 0)?.[1]();
  }

  private isFull(): boolean {
    if (this.unansweredMax === Infinity) return false;
    const unanswered = this.world.nodes.history.filter(({ response }) => !response);
    return unanswered.length >= this.unansweredMax;
  }

  /** The nodes that a user would ask now. */
  private idle(): Member[] {
    const { members } = this.world.nodes;
    const { isFaultless, openRequestsMax } = this.tactics;
    if (this.isFull() || (isFaultless && members.some(({ open }) => open.length > 0))) return [];
    return members.filter(
      ({ role, canBeAsked, open }) => role.request && canBeAsked && open.length < openRequestsMax,
    );
  }

  private askUsers(): void {
    this.ask(this.users.next(this.idle()));
    const others = this.chance() < this.tactics.burstShare ? this.idle() : [];
    if (others.length > 0) this.ask(this.users.next(others));
  }

  /** Lets time pass, mostly until the next timer. Other delays scale with `settleMs`, the protocol's time scale. */
  private wait(): void {
    const { world, chance } = this;
    const timer = world.nodes.nextTimer();
    const dueMs = (timer?.dueMs ?? Infinity) - world.nodes.nowMs;
    const partOfSettling = (...shares: number[]): number =>
      Math.ceil(world.settleMs * pickFrom(chance, shares));
    let ms = timer && chance() < 0.8 ? dueMs : partOfSettling(0.001, 0.01, 0.1);
    if (chance() < this.tactics.leapShare) ms = partOfSettling(0.3, 1);
    const takeStep = (): void => void world.perform({ verb: 'wait', ms });
    if (timer && ms === dueMs) this.turn(timer.member, takeStep);
    else takeStep();
  }
}
