/** Reads the history of one register from a log of Jepsen. */
import type { Operation } from './history.ts';
import type { RegisterInput, RegisterOutput } from './register.ts';

const EVENT = /^(?:INFO jepsen\.util - )?(\d+) :(invoke|ok|fail|info) :(read|write|cas) (.+)$/;
const NEMESIS = /^(?:INFO jepsen\.util - )?:nemesis :info /;

const refuse = (line: number, reason: string): never => {
  throw new SyntaxError(`Line ${line} of the log: ${reason}.`);
};

const valueOf = (text: string, line: number): number | null => {
  if (text === 'nil') return null;
  if (/^-?\d{1,15}$/.test(text)) return Number(text);
  return refuse(line, 'the value must be nil or a whole number of up to 15 digits');
};

const inputOf = (kind: string, text: string, line: number): RegisterInput => {
  if (kind !== 'cas') {
    const value = valueOf(text, line);
    return kind === 'read' ? { kind } : { kind: 'write', value };
  }
  const [, expected = '', value = ''] =
    /^\[(\S+) (\S+)\]$/.exec(text) ?? refuse(line, ':cas needs two values, such as [1 2]');
  return { kind, expected: valueOf(expected, line), value: valueOf(value, line) };
};

/**
 * The history in lines such as `INFO jepsen.util - 3 :invoke :cas [1 2]`, for the model `register`. The words before
 * the client are optional. Times are line numbers. Empty lines and events of the `:nemesis` are skipped.
 *
 * After `:info` or `:timed-out`, an operation has no response. Otherwise, `:fail :cas` is a comparison that failed, and
 * a read or a write with `:fail` did not happen.
 *
 * Throws a `SyntaxError` for any other line, for a response that matches no invocation, and for a log without operations.
 */
export const parseJepsenLog = (log: string): Operation<RegisterInput, RegisterOutput>[] => {
  const history = new Set<Operation<RegisterInput, RegisterOutput>>();
  const open = new Map<string, Operation<RegisterInput, RegisterOutput>>();
  for (const [index, raw] of log.split(/\r\n?|\n/).entries()) {
    const line = index + 1;
    const words = raw.trim().replaceAll(/\s+/g, ' '); // A byte order mark counts as white space.
    if (words === '' || NEMESIS.test(words)) continue;
    const [, client = '', type, kind = '', text = ''] =
      EVENT.exec(words) ?? refuse(line, 'expected an event such as "0 :invoke :write 1", in UTF-8');

    if (type === 'invoke') {
      const earlier = open.get(client);
      if (earlier)
        refuse(line, `client ${client} still waits for the response to line ${earlier.invokedAt}`);
      const invoked = { client: Number(client), input: inputOf(kind, text, line), invokedAt: line };
      open.set(client, invoked);
      history.add(invoked);
      continue;
    }
    const operation = open.get(client) ?? refuse(line, `client ${client} has no open :invoke`);
    open.delete(client);
    const timedOut = type !== 'ok' && text === ':timed-out';
    const matches = timedOut
      ? kind === operation.input.kind
      : JSON.stringify(inputOf(kind, text, line)) === JSON.stringify(operation.input);
    if (!matches)
      refuse(line, `the response does not match the :invoke in line ${operation.invokedAt}`);

    if (timedOut || type === 'info') continue;
    if (type === 'ok')
      operation.response = { output: kind === 'read' ? valueOf(text, line) : 'ok', at: line };
    else if (kind === 'cas') operation.response = { output: 'fail', at: line };
    else history.delete(operation);
  }
  if (history.size === 0) throw new SyntaxError('The log has no operation to check.');
  return [...history];
};
