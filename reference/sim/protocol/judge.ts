/** Checks the properties ("laws") of a protocol against a run of `explore` so far. */
import { brokenLaw } from './broken.ts';
import type { Event } from './events.ts';
import type { Nodes } from './nodes.ts';
import type { Laws, ProtocolCall, ProtocolRun } from '#contracts/protocol.ts';

/** The first event at each node that a chain of messages from this call reaches. */
const reachOf = (events: readonly Event[], { node, invokedAt }: ProtocolCall) => {
  const reached = new Map([[node, invokedAt]]);
  for (let at = invokedAt; at < events.length; at++) {
    const { node: to, what } = events[at]!;
    if ((what.on !== 'receive' && what.on !== 'copy') || reached.has(to)) continue;
    if ((reached.get(what.message.from) ?? Infinity) < what.message.sentAt) reached.set(to, at);
  }
  return reached;
};

/** The index of the event that ends a call: its answer, or the crash of its node. */
const endOf = (events: readonly Event[], call: ProtocolCall): number => {
  if (!call.crashed) return call.response?.at ?? Infinity;
  return events.findIndex(
    ({ node, what: { on } }, at) =>
      at > call.invokedAt && node === call.node && (on === 'crash' || on === 'stop'),
  );
};

/** Thrown if a property cannot be checked as it is written. That is no failure of a run, so it ends the search. */
class Unusable extends TypeError {}

/** The run as a property sees it. The lists are copies, so the property may sort them. */
const runOf = (nodes: Nodes, faultless: boolean, hasViews: boolean): ProtocolRun => {
  const reaches = new Map<number, ReadonlyMap<string, number>>();
  return {
    faultless,
    history: [...nodes.history],
    outputs: [...nodes.outputs],
    get views() {
      if (!hasViews)
        throw new Unusable(
          'A law in "always" reads views. Move it to "invariants", which are checked after every handler.',
        );
      try {
        return Object.fromEntries(nodes.views());
      } catch (error) {
        throw new Unusable((error as Error).message, { cause: (error as Error).cause });
      }
    },
    mayKnow(first, second) {
      const reached = reaches.getOrInsertComputed(first.invokedAt, () =>
        reachOf(nodes.events, first),
      );
      return (reached.get(second.node) ?? Infinity) < endOf(nodes.events, second);
    },
  };
};

/** The message of an assertion describes the violation. Any other exception may be a bug in the property. */
const thrownText = (thrown: unknown): string =>
  thrown instanceof Error && /^(?:Assertion|JestExtend)?Error$/.test(thrown.name)
    ? thrown.message
    : `the law itself throws ${String(thrown)}`;

const kindText = (value: unknown): string => {
  if (value instanceof Promise) return 'a promise';
  if (typeof value !== 'object' || value === null) return String(value);
  return Array.isArray(value) ? 'a list' : 'an object';
};

/** Throws `Broken` for the first property that is violated. */
export const judge = (
  laws: Laws<ProtocolRun> | undefined,
  nodes: Nodes,
  { isFaultless, hasViews }: { readonly isFaultless: boolean; readonly hasViews: boolean },
): void => {
  for (const [name, law] of Object.entries(laws ?? {})) {
    let verdict: unknown;
    try {
      verdict = law(runOf(nodes, isFaultless, hasViews));
    } catch (thrown) {
      if (thrown instanceof Unusable) throw thrown;
      throw brokenLaw(name, thrownText(thrown), thrown);
    }
    if (verdict === true || verdict === undefined || verdict === '') continue;
    // The `expect` of Vitest and Chai returns this when it passes.
    if (verdict?.constructor?.name === 'Assertion') continue;
    if (verdict === false) throw brokenLaw(name);
    if (typeof verdict === 'string') throw brokenLaw(name, verdict);
    if (verdict instanceof Promise) verdict.catch(() => undefined);
    throw new Unusable(
      `The law "${name}" returns ${kindText(verdict)}. Return true, false, or a text that says what is wrong.`,
    );
  }
};
