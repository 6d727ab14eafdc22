/** Counts what happens in the runs of `explore`, so that a pass has evidence. */
import { counted, printable } from '#reference/terminal/printable.ts';
import type { World } from './world.ts';
import type { Protocol, ProtocolFault } from '#contracts/protocol.ts';

/** What has happened in the runs of a search. Runs that were played only for shrinking do not count. */
export interface ExploreReport {
  readonly runs: number;
  /** How many of the runs were repeated with one request at a time, because `linearizable` could not decide them. */
  readonly repeatedRuns: number;
  /**
   * How often each fault has happened. `reorder` counts messages that were overtaken, and `lose` those that the network
   * lost. `crash` includes nodes that die. `skew` counts clocks that were ahead of another, and `drift` those that ran
   * fast or slow.
   */
  readonly faults: { readonly [fault in ProtocolFault | 'drift']: number };
  readonly requests: number;
  readonly answers: number;
  /** For each law in `sometimes`, the number of runs in which it has held. */
  readonly sometimes: { readonly [law: string]: number };
  /** The same as a few lines. They are for people, and their wording may change. */
  readonly text: string;
}

type Faults = Record<keyof ExploreReport['faults'], number>;

const FAULT_NOUNS: { readonly [fault in keyof Faults]: readonly [one: string, many: string] } = {
  reorder: ['reordered message', 'reordered messages'],
  lose: ['lost message', 'lost messages'],
  duplicate: ['duplicate', 'duplicates'],
  crash: ['crash', 'crashes'],
  skew: ['skewed clock', 'skewed clocks'],
  drift: ['drifting clock', 'drifting clocks'],
};

const increase = (counts: Map<string, number>, key: string, amount: number): void =>
  void counts.set(key, (counts.get(key) ?? 0) + amount);

export class Tally {
  private readonly protocol: Protocol;
  private readonly totals = { runs: 0, repeatedRuns: 0, requests: 0, answers: 0 };
  private readonly faults: Faults = {
    reorder: 0,
    lose: 0,
    duplicate: 0,
    crash: 0,
    skew: 0,
    drift: 0,
  };
  /** By law: the runs in which it has held, and what it has said last when it did not. */
  private readonly heldRuns: Map<string, number>;
  private readonly objections = new Map<string, string | undefined>();
  /** By law: the answers that it has checked for linearizability. */
  private readonly checkedAnswers = new Map<string, number>();
  private isIdle = true;

  constructor(protocol: Protocol) {
    this.protocol = protocol;
    this.heldRuns = new Map(Object.keys(protocol.sometimes ?? {}).map((law) => [law, 0]));
  }

  add(world: World, isRepeated = false): void {
    const { totals } = this;
    const { history, events } = world.nodes;
    const { sometimes, historyChecks } = world.judge;
    totals.runs++;
    totals.repeatedRuns += Number(isRepeated);
    totals.requests += history.length;
    totals.answers += history.filter(({ response }) => response).length;
    this.addFaults(world);
    for (const law of sometimes.held) increase(this.heldRuns, law, 1);
    for (const [law, { saw }] of sometimes.objections) this.objections.set(law, saw);
    for (const [law, { answers }] of historyChecks) increase(this.checkedAnswers, law, answers!);
    this.isIdle &&= !events.some(
      ({ what: { on } }) => on === 'request' || on === 'send' || on === 'timer',
    );
  }

  report(): ExploreReport {
    const { totals, faults, heldRuns } = this;
    const sometimes = Object.fromEntries(heldRuns);
    return { ...totals, faults: { ...faults }, sometimes, text: this.text() };
  }

  /** An error if laws hold only because the runs never came to what they are about. */
  doubt(): RangeError | undefined {
    const gap = this.gap();
    return gap && new RangeError(`${gap.map(printable).join('\n')}\n${this.text()}`);
  }

  private addFaults({ steps, nodes: { events, members } }: World): void {
    const { faults } = this;
    /** The highest number of a message that has arrived on each link. */
    const serials: number[] = [];
    for (const { what } of events) {
      if (what.on === 'copy') faults.duplicate++;
      else if (what.on === 'stop' || what.on === 'crash') faults.crash++;
      else if (what.on === 'receive') {
        const { link, serial } = what.message;
        if (serial < (serials[link] ?? 0)) faults.reorder++;
        else serials[link] = serial;
      }
    }
    // The event `lose` would also count the messages to a node that is down.
    faults.lose += steps.filter(({ verb }) => verb === 'lose').length;
    const behindMs = Math.min(...members.map(({ aheadMs }) => aheadMs));
    faults.skew += members.filter(({ aheadMs }) => aheadMs > behindMs).length;
    faults.drift += members.filter(({ rate }) => rate !== 1).length;
  }

  /** The lines that say what the runs have not tested. */
  private gap(): string[] | undefined {
    if (this.isIdle)
      return [
        'Nothing was tested: no run had a request, a message or a timer.',
        'Give a role the field request.',
      ];
    for (const [law, answers] of this.checkedAnswers)
      if (answers === 0)
        return [
          `Nothing was tested by the law "${law}": no run had an answer for it.`,
          'The nodes must call answer, and the filter of linearizable must keep such calls.',
        ];
    for (const [law, runs] of this.heldRuns) {
      if (runs > 0) continue;
      const saw = this.objections.get(law);
      return [
        `The law "${law}" in sometimes has held in no run.`,
        ...(saw === undefined ? [] : `Seen: ${saw}`.split('\n')),
        'It must return true once. Check it, add faults or requests, or raise runs.',
      ];
    }
    return undefined;
  }

  /** A fault that the protocol declares is listed even if it has never happened. */
  private text(): string {
    const { runs, repeatedRuns, requests, answers } = this.totals;
    const { faults: declared, drift } = this.protocol;
    const isDeclared = (fault: keyof Faults): boolean =>
      fault === 'drift' ? Boolean(drift) : declared.includes(fault);
    const faults = (Object.keys(FAULT_NOUNS) as (keyof Faults)[])
      .filter((fault) => isDeclared(fault) || this.faults[fault] > 0)
      .map((fault) => counted(this.faults[fault], ...FAULT_NOUNS[fault]));
    return [
      `${counted(runs, 'run')}, with ${counted(requests, 'request')} and ${counted(answers, 'answer')}`,
      ...(faults.length > 0 ? faults : ['no fault but delays']).map((line) => `  ${line}`),
      ...(repeatedRuns > 0
        ? [`${counted(repeatedRuns, 'undecided run')} repeated with one request at a time`]
        : []),
      ...this.heldRuns.entries().map(([law, held]) => `"${law}" held in ${counted(held, 'run')}`),
    ]
      .map(printable)
      .join('\n');
  }
}
