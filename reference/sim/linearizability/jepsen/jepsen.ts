/** Reads a history of Jepsen or Maelstrom for the linearizability checker: `history.edn`, `history.txt` or the log. */
import type { Model, Operation } from '../history.ts';
import { refuse } from './edn.ts';
import {
  isKeyValue,
  isRead,
  lineOf,
  operationsOf,
  type JepsenInput,
  type JepsenOperation,
  type JepsenValue,
  type Recorded,
} from './operations.ts';
import { keyValue } from '../key-value.ts';
import { registerFrom, type RegisterInput, type RegisterOutput } from '../register.ts';

/** The limit of a history: in characters for a text, and in bytes for a file. */
export const SIZE_MAX = 64 * 2 ** 20;

/** How to read a history. */
export interface JepsenOptions {
  /**
   * By default (`value`), a `:read` of `nil` has seen the value nil. With `any`, it matches any value, as in Knossos,
   * Jepsen's checker.
   */
  nil?: 'value' | 'any' | undefined;
}

/** What `checkKeys` needs, and what else was in the file. */
export interface JepsenHistory {
  /** A register that begins as nil, or `keyValue`. */
  model: Model<JepsenValue, JepsenInput, JepsenValue>;
  /**
   * The operations of each key, by its text in EDN. A history without keys has the one key ''. Failed operations and
   * reads without a result are left out. The whole part of a time is its line in the file.
   */
  keys: Map<string, Operation<JepsenInput, JepsenValue>[]>;
  /** The operations by their outcome, the events of the nemesis, and the lines that are no event. */
  counts: { ok: number; failed: number; unknown: number; nemesis: number; skippedLines: number };
}

const refuseMixture = (first: Recorded, { key, operation }: Recorded): void => {
  const [line, firstLine] = [lineOf(operation.invokedAt), lineOf(first.operation.invokedAt)];
  const [input, firstInput] = [operation.input, first.operation.input];
  if (isKeyValue(input) !== isKeyValue(firstInput)) {
    refuse(
      line,
      `no model has both :${input.kind} and the :${firstInput.kind} of line ${firstLine}`,
    );
  }
  if ((key === '') !== (first.key === '')) {
    refuse(
      line,
      `this operation has ${key === '' ? 'no' : 'a'} key, unlike that in line ${firstLine}`,
    );
  }
};

/** Throws if the last read may be cut off. Jepsen ends every line, so without a line end, 1 may be the start of 12. */
const refuseCutRead = (text: string, all: readonly Recorded[]): void => {
  const [, seen] = /:ok\s+:read\s+([\w:.-]+)$/.exec(text.slice(-100)) ?? [];
  if (seen === undefined) return;
  const longer = all
    .map(({ operation: { input } }) => ('value' in input ? String(input.value) : ''))
    .find((written) => written !== seen && written.startsWith(seen));
  if (longer === undefined) return;
  const line = text.split(/\r\n?|\n/).length;
  refuse(
    line,
    `the file may be cut off in the middle of ${longer}. If it is whole, add a line end`,
  );
};

/**
 * Reads a history of `:read`, `:write` and `:cas`, or of `:get`, `:put` and `:append`, on one key or on several.
 *
 * An operation with `:fail` did not take place. One with `:info`, with `:timed-out` in place of its value, or without a
 * completion has no response. Events of the nemesis and lines of other loggers are skipped.
 *
 * Throws a `SyntaxError` with the line of an operation that is malformed or cut off, or if there is no operation. Throws
 * a `RangeError` for more than 2^26 characters.
 */
export const parseJepsenHistory = (text: string, { nil }: JepsenOptions = {}): JepsenHistory => {
  if (text.length > SIZE_MAX) throw new RangeError(`The log has more than ${SIZE_MAX} characters.`);
  const { all, skipped } = operationsOf(text);
  refuseCutRead(text, all);
  const first = all[0]!;
  const keys = new Map<string, JepsenOperation[]>();
  const counts = {
    ok: 0,
    failed: 0,
    unknown: 0,
    nemesis: skipped.nemesis,
    skippedLines: skipped.other,
  };
  for (const recorded of all) {
    refuseMixture(first, recorded);
    const { key, operation, hasFailed } = recorded;
    const { input, response } = operation;
    if (hasFailed) counts.failed += 1;
    else counts[response ? 'ok' : 'unknown'] += 1;
    if (!keys.has(key)) keys.set(key, []);
    const matchesAll = isRead(input) && (!response || (nil === 'any' && response.output === null));
    if (!hasFailed && !matchesAll) keys.get(key)!.push(operation);
  }
  const model = isKeyValue(first.operation.input) ? keyValue : registerFrom<JepsenValue>(null);
  return { model, keys, counts };
};

const WHOLE_NUMBER = 'the value must be nil or a whole number of up to 15 digits';

/**
 * The operations of a history that has one register of whole numbers, for the model `register`. It reads the same forms
 * as `parseJepsenHistory`, and also throws a `SyntaxError` for a second key or another kind of value.
 */
export const parseJepsenLog = (log: string): Operation<RegisterInput, RegisterOutput>[] => {
  const { all } = operationsOf(log);
  for (const { key, operation } of all) {
    const { input, invokedAt, response } = operation;
    const { kind, ...values } = input;
    if (key !== all[0]!.key || isKeyValue(input)) {
      refuse(lineOf(invokedAt), 'this is not the history of one register. Use parseJepsenHistory');
    }
    if (Object.values(values).some((value) => typeof value === 'string'))
      refuse(lineOf(invokedAt), WHOLE_NUMBER);
    if (kind === 'read' && typeof response?.output === 'string')
      refuse(lineOf(response.at), WHOLE_NUMBER);
  }
  return all
    .filter(({ hasFailed }) => !hasFailed)
    .map(({ operation }) => operation as Operation<RegisterInput, RegisterOutput>);
};
