/**
 * Chooses the few operations that `sim history` shows to explain why a history is not linearizable, and makes their
 * labels.
 */
import {
  isRead,
  type JepsenOperation,
  type JepsenValue,
} from '#reference/sim/linearizability/jepsen/operations.ts';
import { printableInLine } from '#reference/terminal/printable.ts';

/** At most this many operations are shown, because more lanes of the timeline do not fit on a phone. */
export const SHOWN_MAX = 6;
const CHARACTERS_MAX = 36;

/** Shortens a key, client or value of the file. A long one loses its beginning, because appends change the end. */
export const shortened = (text: string): string =>
  printableInLine(text.length > CHARACTERS_MAX ? `...${text.slice(3 - CHARACTERS_MAX)}` : text);

/** Formats an operation: `write 1`, `cas 1 2`, `read -> 2`. */
export const callText = ({ input, response }: JepsenOperation): string => {
  const bare = (value: JepsenValue): string => shortened(String(value ?? 'nil'));
  const quoted = (value: JepsenValue): string => `"${bare(value)}"`;
  if (input.kind === 'cas') return `cas ${bare(input.expected)} ${bare(input.value)}`;
  const text = input.kind === 'read' || input.kind === 'write' ? bare : quoted;
  if ('value' in input) return `${input.kind} ${text(input.value)}`;
  return response ? `${input.kind} -> ${text(response.output)}` : input.kind;
};

/** The value that a read or a compare-and-set has found. */
export const seenBy = ({ input, response }: JepsenOperation): JepsenValue | undefined =>
  input.kind === 'cas' ? input.expected : response?.output;

const lastEventOf = ({ invokedAt, response }: JepsenOperation): number => response?.at ?? invokedAt;

/**
 * The operations of a witness (a prefix of the history that is not linearizable) that best explain its culprit (the
 * operation whose response ends it), in the order of their invocations. They are the culprit, the last write that ended
 * before it began, the last read between the two, the writes whose values these have seen, and the latest others.
 */
export const excerptOf = (
  witness: readonly JepsenOperation[],
  culprit: JepsenOperation,
): JepsenOperation[] => {
  const latest = witness
    .filter((each) => each !== culprit && (each.response !== undefined || !isRead(each.input)))
    .toSorted((a, b) => lastEventOf(b) - lastEventOf(a));
  const before = latest.filter(({ response }) => response && response.at < culprit.invokedAt);
  const lastWrite = before.find(({ input }) => !isRead(input));
  const lastRead = before[0] === lastWrite ? undefined : before[0];
  const sourceOf = (reader: JepsenOperation): JepsenOperation | undefined =>
    latest
      .filter((each) => each !== reader && each.invokedAt < lastEventOf(reader))
      .find(({ input }) => 'value' in input && input.value === seenBy(reader));
  const since = latest.filter((each) => lastEventOf(each) > (lastWrite?.invokedAt ?? 0));
  const causes = [sourceOf(culprit), lastWrite, lastRead, lastRead && sourceOf(lastRead)];
  return [...new Set([culprit, ...causes, ...since])]
    .filter((each) => each !== undefined)
    .slice(0, SHOWN_MAX)
    .toSorted((a, b) => a.invokedAt - b.invokedAt);
};
