/**
 * Lines of an export in an order in which they can be offered: whatever a record names comes before it.
 *
 * A node keeps a record whose causes are missing for a while and gives it up when there are too many. So
 * a line is held back here until its causes have passed. A file in causal order streams through: only
 * ids are remembered. What is named and not in the file may be in the node: the end of the file decides.
 */
import type { Claimed } from '#reference/operations/books/claims.ts';
import type { TextLine } from './text-lines.ts';

/** One record of a file. */
export interface Line extends TextLine {
  readonly claimed: Claimed;
}

/** Stands for the votes of every certificate. Nobody can tell which of them is the last, so the end of the file brings them. */
const VOTES = 'votes';

export async function* causesFirst(lines: AsyncIterable<Line>): AsyncGenerator<Line> {
  const passed = new Set<string>();
  /** By one of the causes that each lacks. */
  const held = new Map<string, Line[]>();
  const heldIds = new Set<string | undefined>();

  /** In a file that is in order the votes stand before what names their certificate. */
  const lackedBy = ({ claimed: { links, certificate } }: Line): string | undefined =>
    (certificate === undefined ? links : [certificate, ...links]).find((id) => !passed.has(id)) ??
    (certificate !== undefined && held.size > 0 && !passed.has(VOTES) ? VOTES : undefined);

  /** Passes a line on, or holds it back. */
  const passes = (line: Line): boolean => {
    const cause = lackedBy(line);
    if (cause === undefined) heldIds.delete(line.claimed.id);
    else {
      heldIds.add(line.claimed.id);
      const others = held.get(cause);
      if (others) others.push(line);
      else held.set(cause, [line]);
    }
    return cause === undefined;
  };

  /** A cause has passed: gives what waited for it, and what waited for that. */
  function* arrived(first: string): Generator<Line> {
    const causes = [first];
    for (const cause of causes) {
      passed.add(cause);
      const waiting = held.get(cause) ?? [];
      held.delete(cause);
      for (const line of waiting) {
        if (!passes(line)) continue;
        yield line;
        if (line.claimed.id !== undefined) causes.push(line.claimed.id);
      }
    }
  }

  for await (const line of lines) {
    if (!passes(line)) continue;
    yield line;
    if (line.claimed.id !== undefined) yield* arrived(line.claimed.id);
  }
  while (held.size > 0) {
    for (const cause of held.keys()) {
      if (!heldIds.has(cause) && cause !== VOTES) yield* arrived(cause);
    }
    // Only forged records name each other in a circle: then any of them is the first.
    const [next] = held.has(VOTES) ? [VOTES] : held.keys();
    if (next !== undefined) yield* arrived(next);
  }
}
