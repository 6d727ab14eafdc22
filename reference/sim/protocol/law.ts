/** One property ("law") of a protocol, as the judge of one run of `explore` calls it. */
import { withHistoryCheck, type HistoryCheck } from './history-check.ts';
import type { Nodes } from './nodes.ts';
import { LazyRun, Run, Unusable } from './run.ts';
import { restored, snapshotOf } from './snapshot.ts';
import { verdictOf, type Verdict } from './verdict.ts';
import type { Laws, ProtocolRun } from '#contracts/protocol.ts';

type Predicate = Laws<ProtocolRun>[string];

/** The laws that change their views, as `views.ann.members.sort()` does. */
const NEED_COPIES = new WeakSet<Predicate>();

/** An attempt to change a frozen value throws a `TypeError`. Its class differs in a sandbox, but its name does not. */
const hasTypeError = (verdict: Verdict): boolean =>
  typeof verdict === 'object' && (verdict.thrown as Error | undefined)?.name === 'TypeError';

export class Law {
  readonly name: string;
  hasReadViews = false;

  private readonly predicate: Predicate;
  private readonly nodes: Nodes;
  private readonly mayReadViews: boolean;
  private needsCopies: boolean;

  constructor(name: string, predicate: Predicate, nodes: Nodes, mayReadViews: boolean) {
    [this.name, this.predicate] = [name, predicate];
    [this.nodes, this.mayReadViews] = [nodes, mayReadViews];
    this.needsCopies = NEED_COPIES.has(predicate);
  }

  /**
   * Judges the run so far. Views are frozen, so that all laws can share them from turn to turn. A law that may have
   * tried to change them is called again with copies.
   */
  verdict(isFaultless: boolean, check: HistoryCheck): Verdict {
    const first = this.call(isFaultless, check);
    if (!hasTypeError(first) || !this.hasReadViews || this.needsCopies) return first;
    this.needsCopies = true;
    const second = this.call(isFaultless, check);
    if (hasTypeError(second)) this.needsCopies = false;
    else NEED_COPIES.add(this.predicate);
    return second;
  }

  private call(isFaultless: boolean, check: HistoryCheck): Verdict {
    const { name, predicate } = this;
    const run = this.run(isFaultless);
    return withHistoryCheck(check, () => verdictOf(name, () => predicate(run)));
  }

  /** Views are read only for a law that wants them. A getter finds that out, but it is too slow for every turn. */
  private run(isFaultless: boolean): ProtocolRun {
    if (!this.mayReadViews) return new Run(this.nodes, isFaultless);
    if (!this.hasReadViews) return new LazyRun(this.nodes, isFaultless, () => this.views());
    const { faultless, history, outputs, mayKnow } = new Run(this.nodes, isFaultless);
    return { faultless, history, outputs, mayKnow, views: this.views() };
  }

  private views(): ProtocolRun['views'] {
    this.hasReadViews = true;
    try {
      const views = Object.fromEntries(this.nodes.views());
      return (this.needsCopies ? restored(snapshotOf(views)) : views) as ProtocolRun['views'];
    } catch (error) {
      throw new Unusable((error as Error).message, { cause: (error as Error).cause });
    }
  }
}

/** The laws of one group, for one run. */
export const lawsOf = (
  group: Laws<ProtocolRun> | undefined,
  nodes: Nodes,
  mayReadViews: boolean,
): Law[] =>
  Object.entries(group ?? {}).map(
    ([name, predicate]) => new Law(name, predicate, nodes, mayReadViews),
  );
