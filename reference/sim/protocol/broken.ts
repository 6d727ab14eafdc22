/**
 * The errors with which a run of `explore`, the simulator for any protocol, fails: a property ("law") is violated, or
 * the code of a node throws or misuses its host.
 */

/** A stack frame of the simulator, of a package or of Node.js, and so not of the user. A test counts as the user. */
const FOREIGN_FRAME =
  /reference[\\/](?:sim|library)[\\/](?!.*\.test\.ts:)|node_modules|node:|<anonymous>\)?$/;

/** The first place in the user's code, as `file:line:column`. */
const placeIn = (error: unknown): string | undefined =>
  String((error as Partial<Error> | null)?.stack)
    .split('\n')
    .filter((frame) => /^\s+at /.test(frame) && !FOREIGN_FRAME.test(frame))
    .map((frame) => frame.replace(/^\s+at (?:.*? \((.*)\)|(.*))$/, '$1$2'))
    .at(0);

/** The error that ends a failing run. `law` names the violated property, and `saw` describes what was observed. */
export class Broken extends Error {
  readonly law: string;
  readonly saw: string | undefined;

  constructor(law: string, headline: string, saw?: string, thrown?: unknown) {
    super(headline, { cause: thrown });
    this.law = law;
    this.saw = saw;
  }

  /** Where the user's code threw. */
  get where(): string | undefined {
    return placeIn(this.cause);
  }

  /**
   * Whether both are the same failure. A violated property differs from the same property throwing because of a bug.
   */
  isSameAs(other: Broken | undefined): boolean {
    return other?.law === this.law && other.cause?.constructor === this.cause?.constructor;
  }
}

export const brokenLaw = (law: string, saw?: string, thrown?: unknown): Broken =>
  new Broken(law, `The law "${law}" is broken`, saw, thrown);

/** A wrong use of the host. Its message continues the sentence "The code of ann ...". */
export class Misuse extends Error {}

/** A handler takes so many actions that it is probably in an endless loop. */
export class TooManyActions extends Misuse {}

/** What the code of a node has thrown, as the reason why the run fails. */
export const brokenByCode = (node: string, thrown: unknown): Broken => {
  const [law, deed] =
    thrown instanceof Misuse
      ? ['nodes use their host correctly', thrown.message]
      : ['no node throws', `throws ${String(thrown)}`];
  return new Broken(law, `The code of ${node} ${deed}`, undefined, thrown);
};

export const COMES_TO_REST = 'the nodes come to rest';

export const endless = (saw: string): Broken =>
  new Broken(COMES_TO_REST, 'The nodes never come to rest', saw);

/** The error for a handler that is not synchronous. */
export const promiseMisuse = (): Misuse =>
  new Misuse('makes a promise. A node is synchronous: it cannot use async, await or then');
