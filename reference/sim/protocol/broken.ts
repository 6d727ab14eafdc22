/** Why a run fails: a law is broken, or the code of a node does what no node may do. */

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

/** Ends a run. */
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

  /** A law that is broken and the same law with a bug of its own are two failures. */
  isSameAs(other: Broken | undefined): boolean {
    return other?.law === this.law && other.cause?.constructor === this.cause?.constructor;
  }
}

export const brokenLaw = (law: string, saw?: string, thrown?: unknown): Broken =>
  new Broken(law, `The law "${law}" is broken`, saw, thrown);

/** A wrong use of the host. Its message continues the sentence "The code of ann ...". */
export class Misuse extends Error {}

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

/** What a handler that is not synchronous is told. */
export const promiseMisuse = (): Misuse =>
  new Misuse('makes a promise. A node is synchronous: it cannot use async, await or then');
