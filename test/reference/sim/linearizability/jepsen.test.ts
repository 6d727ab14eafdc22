/** What the lines of a log mean, and which lines are refused. */
import { expect, it } from 'vitest';
import {
  checkLinearizability,
  parseJepsenLog,
  register,
} from '#reference/library/linearizability.ts';

it('reads any white space, and takes line numbers as times', () => {
  const log =
    '\uFEFFINFO  jepsen.util - 12\t:invoke\t:cas\t[nil -2]\r\n\r\n:nemesis :info :start nil\n 12  :ok  :cas [nil -2] \n';
  expect(parseJepsenLog(log)).toEqual([
    {
      client: 12,
      input: { kind: 'cas', expected: null, value: -2 },
      invokedAt: 1,
      response: { output: 'ok', at: 4 },
    },
  ]);
});

it.each([
  [':write 1', '0 :ok :write 1', ['1']],
  [':write 1', '0 :fail :write 1', ['nil']],
  [':write 1', '0 :info :write 1', ['nil', '1']],
  [':write 1', '0 :info :write :timed-out', ['nil', '1']],
  [':write 1', '', ['nil', '1']],
  [':read nil', '0 :fail :read :timed-out', ['nil']],
  [':cas [nil 1]', '0 :ok :cas [nil 1]', ['1']],
  [':cas [nil 1]', '0 :fail :cas [nil 1]', ['nil']],
  [':write 1', '0 :fail :write 1 :timed-out', ['nil']],
  [':write 1', '0 :fail :write :timed-out', ['nil', '1']],
  [':write 1', '0 :info :write "indeterminate: closed"', ['nil', '1']],
  [':cas [2 1]', '0 :fail :cas [2 1]', ['nil']],
])('after %s and "%s", a read may give %j', (call, response, values) => {
  const allowed = ['nil', '1', '2'].filter((value) => {
    const log = `0 :invoke ${call}\n${response}\n1 :invoke :read nil\n1 :ok :read ${value}`;
    return checkLinearizability(register, parseJepsenLog(log)).verdict === 'linearizable';
  });
  expect(allowed).toEqual(values);
});

it.each([
  ['{:process 0, :type :ok}', 'expected an event'],
  ['0 :ok :write', 'expected an event'],
  ['0 :ok :write :timed-out', 'the value must be'],
  ['1 :invoke :write 9007199254740993', 'the value must be'],
  ['1 :invoke :cas [1]', ':cas needs two values'],
  ['1 :invoke :write "a"', 'the value must be'],
  ['1 :invoke :write 1 2', 'the event has more than one value'],
  ['1 :invoke :write [7 1]', 'this is not the history of one register'],
  ['1 :invoke :enqueue 1', 'there is no model for :enqueue'],
  ['0 :done :write 1', 'the type must be'],
  ['0 ok :write 1', 'expected an event'],
  [':ok :write 1', 'expected an event'],
  ['1 :ok :write 1', 'client 1 has no open :invoke'],
  ['0 :invoke :read nil', 'client 0 still waits for the response to line 1'],
  ['0 :ok :write 2', 'the response does not match'],
  ['0 :info :cas :timed-out', 'the response does not match'],
])('refuses %s', (line, reason) => {
  expect(() => parseJepsenLog(`0 :invoke :write 1\n${line}`)).toThrow(
    `Line 2 of the log: ${reason}`,
  );
});

it('refuses an empty log', () => {
  expect(() => parseJepsenLog('\n')).toThrow('no operation');
});
