/**
 * Sorts the lines of an export for `node import`, so that each record comes after its causes: its parents, and the
 * certificate that it names.
 *
 * A node keeps a record with missing causes only for a while, and drops it when too many wait. So a line is held back
 * here until its causes have passed. A file in causal order streams through, and only its ids are remembered. A cause
 * that is not in the file may be in the node, so the lines that wait for it are released at the end of the file.
 */
import type { Claimed } from '#reference/operations/books/claims.ts';
import type { TextLine } from './text-lines.ts';

/** One record of a file. */
export interface Line extends TextLine {
  readonly claimed: Claimed;
}

/**
 * A placeholder for the votes of all certificates. The last vote cannot be recognised, so this cause passes at the end
 * of the file.
 */
const VOTES = 'votes';

export async function* causesFirst(lines: AsyncIterable<Line>): AsyncGenerator<Line> {
  const passed = new Set<string>();
  /** The lines that are held back, each under one of the causes that it lacks. */
  const held = new Map<string, Line[]>();
  const heldIds = new Set<string | undefined>();

  /**
   * A cause that the line still waits for. In a sorted file, votes come before the records that name their certificate.
   */
  const lackedBy = ({ claimed: { links, certificate } }: Line): string | undefined =>
    (certificate === undefined ? links : [certificate, ...links]).find((id) => !passed.has(id)) ??
    (certificate !== undefined && held.size > 0 && !passed.has(VOTES) ? VOTES : undefined);

  /** Whether a line can pass. If it cannot, this holds it back. */
  const passes = (line: Line): boolean => {
    const cause = lackedBy(line);
    if (cause === undefined) heldIds.delete(line.claimed.id);
    else {
      heldIds.add(line.claimed.id);
      held.getOrInsertComputed(cause, () => []).push(line);
    }
    return cause === undefined;
  };

  /** Marks a cause as passed, and yields the lines that this releases, directly or indirectly. */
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
    // Only forged records can name each other in a cycle, and then any of them may go first.
    const [next] = held.has(VOTES) ? [VOTES] : held.keys();
    if (next !== undefined) yield* arrived(next);
  }
}
