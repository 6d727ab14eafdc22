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

  get views(): ProtocolRun['views'] {
    throw new Unusable(
      'A law in "always" reads views. Move it to "invariants", which may read them.',
    );
  }
}

/** The run so far, with the views of the running nodes. */
export class RunWithViews extends Run {
  /** An own property, so that a law that copies its run with a spread keeps the views. */
  static readonly #VIEWS: PropertyDescriptor = {
    enumerable: true,
    get(this: RunWithViews) {
      return this.#read();
    },
  };

  readonly #nodes: Nodes;
  readonly #onViews: (views: ProtocolRun['views']) => unknown;

  /** `onViews` is called with the frozen views whenever a law reads them, and the law gets its result. */
  constructor(nodes: Nodes, faultless: boolean, onViews: (views: ProtocolRun['views']) => unknown) {
    super(nodes, faultless);
    this.#nodes = nodes;
    this.#onViews = onViews;
    Object.defineProperty(this, 'views', RunWithViews.#VIEWS);
  }

  #read(): unknown {
    try {
      return this.#onViews(Object.fromEntries(this.#nodes.views()));
    } catch (error) {
      throw new Unusable((error as Error).message, { cause: (error as Error).cause });
    }
  }
}
