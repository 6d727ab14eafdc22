/**
 * Turns the events of a Jepsen history into operations for the linearizability checker. Pairs each invocation with its
 * completion, and converts their values into the inputs and outputs of a model.
 */
import type { Operation } from '../history.ts';
import type { KeyValueInput } from '../key-value.ts';
import type { RegisterCall } from '../register.ts';
import { refuse, stringOf, type Edn } from './edn.ts';
import { entriesOf, type JepsenEvent } from './events.ts';

/**
 * `nil` is `null`, and a whole number of up to 15 digits is a number. Any other value of a register is its text in EDN,
 * so that `"1"` and `1` differ. Get, put and append have plain strings.
 */
export type JepsenValue = string | number | null;
/** What a client of a register or of a key-value store asks for. */
export type JepsenInput = RegisterCall<JepsenValue> | KeyValueInput;
export type JepsenOperation = Operation<JepsenInput, JepsenValue>;

/** An operation of a file. The key is its text in EDN, or '' if the history has no keys. */
export interface Recorded {
  key: string;
  operation: JepsenOperation;
  hasFailed: boolean;
}

/** Whether it leaves every state unchanged. */
export const isRead = ({ kind }: JepsenInput): boolean => kind === 'read' || kind === 'get';

/** Whether it is for the model `keyValue`, and not for a register. */
export const isKeyValue = ({ kind }: JepsenInput): boolean =>
  kind === 'get' || kind === 'put' || kind === 'append';

/** The value of a register that an atom of EDN stands for, or undefined if it stands for none. */
export const registerValueOf = (value: Edn): JepsenValue | undefined => {
  if (typeof value !== 'string') return undefined;
  if (value === 'nil') return null;
  if (/^[+-]?\d{1,15}N?$/.test(value)) return Number.parseInt(value, 10);
  if (/^(?:-?\d+(?:\.\d+(?:E-?\d+)?)?|:\S+|true|false)$/.test(value)) return value;
  if (/^-?\d+N$/.test(value)) return value.slice(0, -1);
  const text = stringOf(value);
  return text === undefined ? undefined : JSON.stringify(text);
};

const valueIn = (edn: Edn, line: number): JepsenValue => {
  const value = registerValueOf(edn);
  if (value !== undefined && value !== ':timed-out') return value;
  return refuse(line, 'the value must be nil, a number, a string or a keyword, and not cut off');
};

const textIn = (edn: Edn, line: number): string =>
  stringOf(edn) ?? refuse(line, 'the value of :get, :put and :append must be a string');

const isPair = (value: Edn): value is [Edn, Edn] => Array.isArray(value) && value.length === 2;

/** With several keys, Jepsen writes `[key value]`. For `:cas`, that is `[key [expected value]]`. */
const keyAndValueOf = ({ f, key, value, line }: JepsenEvent): [key: string, value: Edn] => {
  const named = (name: Edn): string =>
    typeof name === 'string'
      ? name
      : refuse(line, 'the key must be a number, a string or a keyword');
  if (key !== undefined) return [named(key), value];
  const hasKey = isPair(value) && (f !== ':cas' || Array.isArray(value[1]));
  return hasKey ? [named(value[0]), value[1]] : ['', value];
};

const inputOf = ({ f, line }: JepsenEvent, value: Edn): JepsenInput => {
  const kind = f.slice(1);
  if (kind === 'read' || kind === 'get') {
    valueIn(value, line); // The value is no part of the input, but it shows a damaged line.
    return { kind };
  }
  if (kind === 'write') return { kind, value: valueIn(value, line) };
  if (kind === 'put' || kind === 'append') return { kind, value: textIn(value, line) };
  if (kind !== 'cas') {
    const known = ':read, :write and :cas, and for :get, :put and :append';
    return refuse(line, `there is no model for ${f.slice(0, 40)}, only for ${known}`);
  }
  if (!isPair(value)) return refuse(line, ':cas needs two values, such as [1 2]');
  return { kind, expected: valueIn(value[0], line), value: valueIn(value[1], line) };
};

const outputOf = ({ f, line }: JepsenEvent, value: Edn): JepsenValue => {
  if (f === ':get') return value === 'nil' ? '' : textIn(value, line);
  return f === ':read' ? valueIn(value, line) : 'ok';
};

/** The line of the file that a time stands for. */
export const lineOf = (time: number): number => Math.floor(time);

const complete = (recorded: Recorded, event: JepsenEvent, at: number): void => {
  const { operation } = recorded;
  const [key, value] = keyAndValueOf(event);
  // Early versions of Jepsen write an error in place of the value.
  const isError = event.type !== ':ok' && typeof value === 'string' && /^(?:[:"]|nil$)/.test(value);
  const matches = isError
    ? event.f === `:${operation.input.kind}`
    : key === recorded.key &&
      JSON.stringify(inputOf(event, value)) === JSON.stringify(operation.input);
  if (!matches) {
    refuse(
      event.line,
      `the response does not match the :invoke in line ${lineOf(operation.invokedAt)}`,
    );
  }
  if (event.type === ':ok') operation.response = { output: outputOf(event, value), at };
  recorded.hasFailed = event.type === ':fail' && value !== ':timed-out';
};

const TYPES = new Set([':invoke', ':ok', ':fail', ':info']);
/** The time from one event to the next in the same line. Equal times would make them concurrent. */
const TICK = 2 ** -24;

/** All operations in the order of their invocations, and how many entries were skipped. Times are line numbers. */
export const operationsOf = (
  file: string,
): { all: Recorded[]; skipped: { nemesis: number; other: number } } => {
  const all: Recorded[] = [];
  const skipped = { nemesis: 0, other: 0 };
  const open = new Map<string, Recorded>();
  let time = 0;
  for (const event of entriesOf(file)) {
    if (typeof event === 'string') {
      skipped[event] += 1;
      continue;
    }
    const { line, process, type } = event;
    if (!TYPES.has(type)) refuse(line, 'the type must be :invoke, :ok, :fail or :info');
    time = Math.max(line, time + TICK);
    const client = /^\d{1,15}$/.test(process) ? Number(process) : process.slice(0, 40);
    const waiting = open.get(process);
    if (type !== ':invoke') {
      complete(waiting ?? refuse(line, `client ${client} has no open :invoke`), event, time);
      open.delete(process);
      continue;
    }
    if (waiting) {
      refuse(
        line,
        `client ${client} still waits for the response to line ${lineOf(waiting.operation.invokedAt)}`,
      );
    }
    const [key, value] = keyAndValueOf(event);
    const operation = { client, input: inputOf(event, value), invokedAt: time };
    const recorded = { key, operation, hasFailed: false };
    open.set(process, recorded);
    all.push(recorded);
  }
  if (all.length === 0) {
    throw new SyntaxError('The log has no operation of a client, such as "0 :invoke :write 1".');
  }
  return { all, skipped };
};
