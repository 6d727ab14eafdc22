/** Decides when the properties ("laws") of a protocol are judged in one run of `explore`, and keeps the results. */
import { brokenLaw } from './broken.ts';
import { QUICK_STEPS_MAX, type HistoryCheck } from './history-check.ts';
import { lawsOf, type Law } from './law.ts';
import type { Nodes } from './nodes.ts';
import { Sometimes } from './sometimes.ts';
import type { Protocol } from '#contracts/protocol.ts';

/** A protocol, and how its laws are judged. */
export interface Judging {
  readonly protocol: Protocol;
  /** Whether the laws in `always` are judged only at the end of a run, and not after every handler. */
  readonly judgesAlwaysOnce?: boolean | undefined;
  /** The budget for checking the history at the end of a run. By default, it is that of `checkLinearizability`. */
  readonly stepsMax?: number | undefined;
}

export class Judge {
  /** Whether the run has had no fault, no delay, and one request at a time. */
  isFaultless = true;
  /** The latest check of each law that checks linearizability. It stands for the earlier ones, of shorter histories. */
  readonly historyChecks = new Map<string, HistoryCheck>();
  readonly sometimes: Sometimes;

  private readonly subject: Judging;
  private readonly nodes: Nodes;
  private readonly invariants: readonly Law[];
  private readonly always: readonly Law[];
  /** The revision of history and outputs that was judged last. */
  private revision = -1;
  /** The value of `isFaultless` that was judged last. */
  private wasFaultless = true;

  constructor(subject: Judging, nodes: Nodes) {
    [this.subject, this.nodes] = [subject, nodes];
    const { invariants, always, sometimes } = subject.protocol;
    this.invariants = lawsOf(invariants, nodes, true);
    this.always = lawsOf(always, nodes, false);
    this.sometimes = new Sometimes(lawsOf(sometimes, nodes, true));
  }

  /** The name of a law whose history the checker could not decide. */
  get undecidedLaw(): string | undefined {
    return this.historyChecks.entries().find(([, { isUndecided }]) => isUndecided)?.[0];
  }

  /** Whether a law could see anything new, if only time has passed since `afterTurn`. */
  get seesTime(): boolean {
    return this.nodes.hasClockViews || this.isFaultless !== this.wasFaultless;
  }

  /** Throws `Broken` for the first safety property that is violated now. */
  afterTurn(): void {
    const hasNews = this.revision !== this.nodes.revision;
    this.revision = this.nodes.revision;
    this.wasFaultless = this.isFaultless;
    this.judge(this.invariants, QUICK_STEPS_MAX);
    if (hasNews && !this.subject.judgesAlwaysOnce) this.judge(this.always, 0);
    this.sometimes.judge(this.isFaultless, hasNews);
  }

  /** Like `afterTurn`, for the end of a run. Only now is a history checked with the whole budget. */
  safetyAtEnd(): void {
    if (this.undecidedLaw !== undefined) this.judge(this.invariants, this.subject.stepsMax);
    this.judge(this.always, this.subject.stepsMax);
    this.sometimes.judge(this.isFaultless, true);
  }

  /** Throws `Broken` for the first liveness property that is violated now. */
  liveness(): void {
    const { protocol, stepsMax } = this.subject;
    this.judge(lawsOf(protocol.eventually, this.nodes, true), stepsMax);
  }

  private judge(laws: readonly Law[], stepsMax: number | undefined): void {
    for (const law of laws) {
      const check: HistoryCheck = { stepsMax };
      const verdict = law.verdict(this.isFaultless, check);
      if (typeof verdict === 'object') throw brokenLaw(law.name, verdict.saw, verdict.thrown);
      if (check.answers !== undefined) this.historyChecks.set(law.name, check);
    }
  }
}
