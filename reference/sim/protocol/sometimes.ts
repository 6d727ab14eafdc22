/**
 * Finds out which laws in `sometimes` hold at some moment of one run of `explore`. They are _coverage properties_: they
 * show that the search has reached a situation, so that a pass says something about it.
 */
import { QUICK_STEPS_MAX, type HistoryCheck } from './history-check.ts';
import type { Law } from './law.ts';
import type { Objection } from './verdict.ts';

export class Sometimes {
  readonly held = new Set<string>();
  /** The latest objection of each law that came with a text. */
  readonly objections = new Map<string, Objection>();

  private readonly laws: readonly Law[];

  constructor(laws: readonly Law[]) {
    this.laws = laws;
  }

  /** Without news in history or outputs, only a law that reads views can change its verdict. */
  judge(isFaultless: boolean, hasNews: boolean): void {
    for (const law of this.laws) {
      const { name } = law;
      if (this.held.has(name) || !(hasNews || law.hasReadViews)) continue;
      const check: HistoryCheck = { stepsMax: QUICK_STEPS_MAX };
      const verdict = law.verdict(isFaultless, check);
      if (typeof verdict === 'object') {
        if (verdict.saw !== undefined) this.objections.set(name, verdict);
      } else if (!check.isUndecided && (verdict === 'holds' || this.asserts(name)))
        this.held.add(name);
    }
  }

  /**
   * Whether this law says no with a text or an assertion, so that it says yes by returning nothing. From another law,
   * `undefined` is no evidence: `views.ann?.isLeader` gives it while ann is down.
   */
  private asserts(name: string): boolean {
    const objection = this.objections.get(name);
    return objection !== undefined && !objection.isAccident;
  }
}
