/** A run of `explore` as its properties ("laws") see it. */
import type { Nodes } from './nodes.ts';
import type { ProtocolRun } from '#contracts/protocol.ts';

/** Thrown if a property cannot be checked as it is written. That is no failure of a run, so it ends the search. */
export class Unusable extends TypeError {}

/** The run so far, without its views. The lists are copies, so a property may sort them. */
export class Run implements ProtocolRun {
  readonly faultless: boolean;
  readonly history: ProtocolRun['history'];
  readonly outputs: ProtocolRun['outputs'];
  readonly mayKnow: ProtocolRun['mayKnow'];

  constructor(nodes: Nodes, faultless: boolean) {
    this.faultless = faultless;
    this.history = nodes.history.slice();
    this.outputs = nodes.outputs.slice();
    this.mayKnow = nodes.mayKnow;
  }

  /** It is inherited, so that a law can still copy its run with a spread. */
  get views(): ProtocolRun['views'] {
    throw new Unusable(
      'A law in "always" reads views. Move it to "invariants", which may read them.',
    );
  }
}

/** The run so far, which gets its views only if a property reads them. */
export class LazyRun extends Run {
  /** An own property survives a spread. All runs share it, because a getter for each would keep old runs in memory. */
  static readonly #VIEWS: PropertyDescriptor = {
    enumerable: true,
    get(this: LazyRun) {
      return this.#readViews();
    },
  };

  readonly #readViews: () => ProtocolRun['views'];

  constructor(nodes: Nodes, faultless: boolean, readViews: () => ProtocolRun['views']) {
    super(nodes, faultless);
    this.#readViews = readViews;
    Object.defineProperty(this, 'views', LazyRun.#VIEWS);
  }
}
