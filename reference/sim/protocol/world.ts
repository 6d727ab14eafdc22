/**
 * The core of `explore`, the simulator for any protocol. A `World` is one run, which is played step by step. It takes
 * no step that the protocol's faults do not allow, so a run from which steps are cut is still a run that the protocol
 * must survive. `contracts/protocol.ts` has the types that the user writes against.
 *
 *   nodes.ts, host.ts          run the code of the nodes
 *   snapshot.ts                checks and copies their data
 *   steps.ts                   the steps, and the text that replays them
 *   judge.ts, laws.ts          the properties ("laws")
 *   tally.ts                   the evidence of a pass
 *   search/                    chooses steps until a run fails, and shrinks that run
 *   show/                      a failing run as text and as a picture
 */
import { Broken, endless } from './broken.ts';
import { isAction, type Message } from './events.ts';
import { Judge, type Judging } from './judge.ts';
import { tagOf } from './json.ts';
import type { Member } from './member.ts';
import { Nodes, type Caller, type Trap } from './nodes.ts';
import { NoJson, snapshotOf } from './snapshot.ts';
import type { Move, Replay, Step } from './steps.ts';
import type { ProtocolFault } from '#contracts/protocol.ts';

const SETTLE_MS = 10_000;
/** Once the nodes have failed to come to rest, time passes again after this many events for each waiting message. */
const RETRY_EVENTS = 40;
/** If more messages than this wait when time has to pass, they multiply, and are no retries. */
const RETRIES_MAX = 1_000;

/** A protocol, and how its code is called. */
export interface Subject extends Judging {
  readonly call: Caller;
  /** The nodes that get their last requests, in this order. A name may come twice. By default, each node has one turn. */
  readonly lastTurns?: readonly string[] | undefined;
  /**
   * Whether a `calm` that does not come to rest lets time pass until the next timer. A node may then answer a refusal
   * with an immediate retry, provided that a timer ends the retries.
   */
  readonly allowsImmediateRetries?: boolean | undefined;
}

/** An operation as the step `ask` has it. */
export const operationJson = (operation: unknown, node: string): string => {
  try {
    snapshotOf(operation);
    return JSON.stringify(operation);
  } catch (error) {
    if (!(error instanceof NoJson)) throw error;
    throw new TypeError(`A request to ${node} is no JSON: ${error.reason}.`, { cause: error });
  }
};

const endlessEcho = (): Broken =>
  endless(
    'each message causes another, while no time passes. Pass on only news, or send from a timer',
  );

/** Whether all nodes run in a network without faults after this step. That also holds before the first step. */
const isSound = (step: Step | undefined): boolean =>
  !step || (step.verb === 'calm' && step.down.length === 0);

export class World {
  readonly subject: Subject;
  readonly seed: number;
  readonly nodes: Nodes;
  readonly judge: Judge;
  /** The steps that were taken. */
  readonly steps: Step[] = [];
  /** The steps, with each `calm` replaced by its single steps. Only a world that is shown has them. */
  readonly singleSteps: Step[] = [];
  /** The failure that has ended the run early, or the property that its end violates. */
  broken: Broken | undefined;
  /** Whether the run fails in its last turn. False if it passes, or fails because something has never happened. */
  endsInTurn = true;
  /** How long a `calm` lets the nodes work. */
  settleMs: number;

  /** The latest view of each node as JSON, in a world that is shown. */
  private readonly views: Map<string, string | undefined> | undefined;
  private phase: 'new' | 'starting' | 'faulty' | 'calm' = 'new';
  /** The index of the first event of the current step. */
  private stepAt = 0;

  constructor(subject: Subject, seed: number, isShown = false) {
    [this.subject, this.seed] = [subject, seed];
    this.nodes = new Nodes(subject.protocol, seed, subject.call, isShown);
    this.judge = new Judge(subject, this.nodes);
    this.settleMs = subject.protocol.settleMs ?? SETTLE_MS;
    this.views = isShown ? new Map() : undefined;
  }

  /** Lets `drive` take steps, and then judges the run. */
  play(drive: (world: World) => void): this {
    try {
      drive(this);
      this.start();
      this.judgeAsEnd();
      this.endsInTurn = false;
    } catch (error) {
      if (!(error instanceof Broken)) throw error;
      this.broken = error;
    }
    return this;
  }

  /** Throws `Broken` if the run would fail by ending here. */
  judgeAsEnd(): void {
    this.judge.safetyAtEnd();
    this.endsInTurn = false;
    if (this.steps.at(-1)?.verb === 'calm') this.judge.liveness();
    this.endsInTurn = true;
  }

  /** Whether the run neither fails nor passes, because the checker could not decide its history. */
  get isUndecided(): boolean {
    return !this.broken && this.judge.undecidedLaw !== undefined;
  }

  allows(fault: ProtocolFault): boolean {
    return this.subject.protocol.faults.includes(fault);
  }

  /** A crash that `trap` asks for is noted as a `trip` before the current step, so a replay needs no trap. */
  setTrap(trap: Trap | undefined): void {
    this.nodes.trap =
      trap &&
      ((member, done, next) => {
        if (!trap(member, done, next)) return false;
        const node = member.name;
        const actions = this.nodes.events
          .slice(this.stepAt)
          .filter((event) => event.node === node && isAction(event.what)).length;
        if (this.phase === 'starting') this.steps.push({ verb: 'trip-at-start', node, actions });
        else this.steps.splice(-1, 0, { verb: 'trip', node, actions });
        this.judge.isFaultless = false;
        return true;
      });
  }

  /** Starts the nodes, unless they have been started. Any step but those that prepare the start does it too. */
  start(): void {
    if (this.phase !== 'new') return;
    this.phase = 'starting';
    for (const member of this.nodes.members) {
      this.nodes.start(member, 'start');
      this.noteViews();
    }
    this.phase = 'faulty';
    this.inspect();
  }

  /** Takes a step, or returns why it cannot be taken. */
  perform(step: Step): string | undefined {
    const isPreparing = step.verb === 'clock' || step.verb === 'trip-at-start';
    if (!isPreparing) this.start();
    else if (this.phase !== 'new') return 'the nodes have started already';
    if ('serial' in step) return this.tryMove(step);
    const refusal = this.refusalOf(step);
    if (refusal !== undefined) return refusal;
    this.begin(step);
    if (step.verb === 'wait') this.wait(step.ms);
    else if (step.verb === 'calm') this.calm(step.down);
    else this.actOn(this.nodes.named(step.node)!, step);
    return undefined;
  }

  /** Delivers or loses a message that waits, or delivers an old one again. */
  move(verb: Move['verb'], message: Message): void {
    const { waiting } = this.nodes;
    if (verb !== 'pass' || message !== waiting[0]) this.judge.isFaultless = false;
    if (verb !== 'copy') waiting.splice(waiting.indexOf(message), 1);
    this.carry(verb, message);
  }

  /** Like `move`, but does not remove the message from the network. The caller must have done that. */
  private carry(verb: Move['verb'], message: Message): void {
    const { from, to, serial } = message;
    this.begin({ verb, from, to, serial, like: message });
    if (verb === 'lose') return void this.nodes.note(to, { on: 'lose', message });
    if (verb === 'pass') this.nodes.named(to)!.delivered.push(message);
    this.nodes.deliver(message, verb === 'pass' ? 'receive' : 'copy');
    this.inspect();
  }

  private begin(step: Step): void {
    this.stepAt = this.nodes.events.length;
    if (this.phase !== 'calm') this.steps.push(step);
    if (this.views && step.verb !== 'calm') this.singleSteps.push(step);
  }

  private tryMove({ verb, from, to, serial, like }: Move): string | undefined {
    const fault = verb === 'copy' ? 'duplicate' : 'lose';
    if (verb !== 'pass' && !this.allows(fault)) return `"${fault}" is not among the faults`;
    const pool = verb === 'copy' ? (this.nodes.named(to)?.delivered ?? []) : this.nodes.waiting;
    let open = pool.filter((each) => each.from === from && each.to === to);
    if (verb !== 'lose' && !this.allows('reorder'))
      open = verb === 'pass' ? open.slice(0, 1) : open.slice(-1);
    const message = like
      ? (open.find(({ body }) => JSON.stringify(body) === JSON.stringify(like.body)) ??
        open.findLast(({ body }) => tagOf(body) === tagOf(like.body)))
      : open.find((each) => each.serial === serial);
    if (!message) return `the network has no such message from ${from} to ${to} to deliver or lose`;
    this.move(verb, message);
    return undefined;
  }

  private refusalOf(step: Exclude<Step, Move>): string | undefined {
    if (step.verb === 'wait') return undefined;
    const names = step.verb === 'calm' ? step.down : [step.node];
    const stranger = names.find((name) => !this.nodes.named(name));
    if (stranger !== undefined) return `no node is called "${stranger}"`;
    if (step.verb === 'calm')
      return this.canDie(names) ? undefined : 'too many nodes would stay down';
    const member = this.nodes.named(step.node)!;
    if (step.verb === 'clock') {
      const { drift = 0 } = this.subject.protocol;
      const isSkewed = step.aheadMs > 0 && !this.allows('skew');
      const isDrifting = step.rate > 1 + drift || step.rate < 1 - drift;
      return isSkewed || isDrifting ? 'the faults allow no such clock' : undefined;
    }
    if (step.verb === 'restart' && member.isUp) return `${step.node} is not down`;
    if ((step.verb === 'ask' || step.verb === 'stop') && !member.isUp)
      return `${step.node} is down`;
    if (step.verb === 'ask')
      return member.canBeAsked ? undefined : `${step.node} has not answered its earlier requests`;
    const mayCrash = this.allows('crash') || (step.verb !== 'restart' && this.canDie(names));
    return mayCrash ? undefined : '"crash" is not among the faults';
  }

  /** Whether these nodes may stay down. Without the fault `crash`, so do all that have crashed or are about to. */
  private canDie(names: readonly string[]): boolean {
    const dead = this.nodes.members.filter(
      ({ name, crashes, actionsLeft }) =>
        names.includes(name) || (!this.allows('crash') && (crashes > 0 || actionsLeft < Infinity)),
    );
    return dead.every(
      ({ role }) => dead.filter((other) => other.role === role).length <= (role.mayDie ?? 0),
    );
  }

  private actOn(member: Member, step: Extract<Step, { node: string }>): void {
    const { nodes } = this;
    this.judge.isFaultless &&=
      step.verb === 'ask' &&
      nodes.waiting.length === 0 &&
      nodes.members.every(({ open }) => open.length === 0);
    if ('actions' in step) return void (member.actionsLeft = step.actions);
    if (step.verb === 'clock') {
      const { aheadMs, rate } = Object.assign(member, { aheadMs: step.aheadMs, rate: step.rate });
      return void nodes.note(member.name, { on: 'clock', aheadMs, rate });
    }
    if (step.verb === 'ask') nodes.request(member, JSON.parse(step.json), this.phase === 'calm');
    else if (step.verb === 'stop') nodes.stop(member);
    else nodes.start(member, 'restart');
    this.inspect();
  }

  /**
   * How many events the run may have before time passes again. Each message that waits may have a few consequences, and
   * the first hundred may each make all nodes send to all, several times.
   */
  private eventsMax(): number {
    const { events, members, waiting } = this.nodes;
    const floods = members.length + Math.min(waiting.length, 100);
    return events.length + 4_000 + 100 * waiting.length + 10 * members.length ** 2 * floods;
  }

  private wait(ms: number): void {
    const { nodes } = this;
    const untilMs = nodes.nowMs + ms;
    const advance = (toMs: number): void => {
      if (toMs > nodes.nowMs && nodes.waiting.length > 0) this.judge.isFaultless = false;
      nodes.nowMs = toMs;
    };
    let eventsMax = this.eventsMax();
    for (let timer; (timer = nodes.nextTimer()) && timer.dueMs <= untilMs;) {
      if (timer.dueMs > nodes.nowMs) eventsMax = this.eventsMax();
      if (nodes.events.length > eventsMax)
        throw endless('timers of 0 ms follow each other without end');
      advance(timer.dueMs);
      nodes.elapse(timer.member, timer.name);
      this.inspect();
    }
    advance(untilMs);
    if (this.judge.seesTime) this.inspect();
  }

  private calm(down: readonly string[]): void {
    const { members, names, history } = this.nodes;
    const [before, asked, now] = [-3, -2, -1].map((place) => this.steps.at(place));
    if (isSound(before) && asked?.verb === 'ask' && isSound(now)) {
      history.at(-1)!.undisturbed = true;
      this.nodes.revision++;
      this.inspect();
    }
    this.phase = 'calm';
    for (const member of members) member.actionsLeft = Infinity;
    for (const node of down) this.perform({ verb: 'stop', node });
    for (const { name: node } of members)
      if (!down.includes(node)) this.perform({ verb: 'restart', node });
    const dead = members.filter(({ isUp }) => !isUp).map(({ name }) => name);
    this.nodes.note('', { on: 'calm', down: dead });
    this.settle(() => false);
    for (const node of this.subject.lastTurns ?? names)
      for (const operation of this.nodes.named(node)!.role.lastRequests?.(node) ?? []) {
        const refusal = this.perform({ verb: 'ask', node, json: operationJson(operation, node) });
        const call = history.at(-1);
        if (refusal === undefined) this.settle(() => call?.response !== undefined);
      }
    this.phase = 'faulty';
  }

  /** Messages arrive at once and in order, until `settleMs` has passed or the nodes are at rest and `isDone`. */
  private settle(isDone: () => boolean): void {
    const { nodes } = this;
    const untilMs = nodes.nowMs + this.settleMs;
    let eventsMax = this.eventsMax();
    let isRetrying = false;
    for (;;) {
      this.deliverAll(eventsMax);
      const retries = nodes.waiting.length;
      if (retries === 0 && (isDone() || nodes.nowMs === untilMs)) return;
      if (retries > RETRIES_MAX || nodes.nowMs === untilMs) throw endlessEcho();
      isRetrying ||= retries > 0;
      const ms = Math.min(nodes.nextTimer()?.dueMs ?? Infinity, untilMs) - nodes.nowMs;
      this.perform({ verb: 'wait', ms });
      if (isRetrying && nodes.nowMs < untilMs)
        eventsMax = nodes.events.length + RETRY_EVENTS * nodes.waiting.length;
      else if (ms > 0) eventsMax = this.eventsMax();
    }
  }

  /** Delivers messages until none waits. At `eventsMax` the run fails, unless immediate retries are allowed. */
  private deliverAll(eventsMax: number): void {
    const { events, waiting } = this.nodes;
    const { allowsImmediateRetries } = this.subject;
    while (waiting.length > 0) {
      if (allowsImmediateRetries && events.length > eventsMax) return;
      for (const message of waiting.splice(0)) {
        if (!allowsImmediateRetries && events.length > eventsMax) throw endlessEcho();
        this.carry('pass', message);
      }
    }
  }

  private noteViews(): void {
    if (!this.views) return;
    for (const [node, value] of this.nodes.views()) {
      const json = JSON.stringify(value);
      if (this.views.get(node) !== json) this.nodes.note(node, { on: 'view', value });
      this.views.set(node, json);
    }
  }

  /** Records the views and checks the safety properties. Called after each turn. */
  private inspect(): void {
    this.noteViews();
    this.judge.afterTurn();
  }
}

/** Plays the steps that can be taken, and leaves the others out. */
export const playSteps = (subject: Subject, { seed, steps }: Replay, isShown = false): World =>
  new World(subject, seed, isShown).play((world) => {
    for (const step of steps) world.perform(step);
  });
