/** Every form of Jepsen's files gives the same history, and a damaged file gives no wrong verdict. */
import { describe, expect, it } from 'vitest';
import {
  checkKeys,
  parseJepsenHistory,
  parseJepsenLog,
} from '#reference/library/linearizability.ts';
import { SIZE_MAX } from '#reference/sim/linearizability/jepsen/jepsen.ts';
import { FORMS, type Event } from '#test/support/jepsen-files.ts';

const verdictOf = (text, options = {}) => {
  const { model, keys } = parseJepsenHistory(text, options);
  return checkKeys(model, keys).verdict;
};
const done = (f, value): Event[] => [
  [0, 'invoke', f, /read|get/.test(f) ? 'nil' : value],
  [0, 'ok', f, value],
];
const txt = (...operations) => FORMS['history.txt'](operations.flat());

const story = (seen): Event[] => [
  ...done('write', '[7 1]'),
  [':nemesis', 'info', 'start', '[:isolated {"n1" #{"n2"}}]'],
  [1, 'invoke', 'cas', '[7 [1 2]]'],
  [1, 'info', 'cas', '[7 [1 2]]', 'indeterminate: ERROR at org.db.Client "open [\n  Hint: retry'],
  [2, 'invoke', 'cas', '[7 [1 3]]'],
  [2, 'fail', 'cas', '[7 [1 3]]', '[:temporarily-unavailable not a leader]'],
  ...done('write', '[8 4]'),
  [2, 'invoke', 'read', '[7 nil]'],
  [2, 'ok', 'read', `[7 ${seen}]`],
];

describe.each(Object.entries(FORMS))('%s', (_name, write) => {
  it.each(['\n', '\r\n', '\r'])('has keys, errors and the nemesis, with the line end %j', (end) => {
    const file = (seen) => `\uFEFF${write(story(seen)).replaceAll('\n', end)}`;
    const allowed = ['nil', 1, 2, 3, 4].filter((seen) => verdictOf(file(seen)) === 'linearizable');
    expect(allowed).toEqual([1, 2]);
    const { keys, counts } = parseJepsenHistory(file(1));
    expect([...keys.keys()]).toEqual(['7', '8']);
    expect(counts).toMatchObject({ ok: 3, failed: 1, unknown: 1, nemesis: 1 });
  });

  it('is refused with a line wherever its last two events are cut', () => {
    const whole = write([...done('write', '123'), ...done('read', '123')]).trimEnd();
    const first = write(done('write', '123')).length;
    for (let end = first; end < whole.length; end++) {
      if (whole.slice(end - 1, end + 1).includes('\n')) continue;
      const cut = whole.slice(0, end);
      expect(() => parseJepsenHistory(cut)).toThrow(/^Line \d+ .*cut off/);
    }
    expect(verdictOf(whole)).toBe('linearizable');
  });
});

describe('a log', () => {
  const logged = (logger, message) =>
    `2026-03-01 12:00:01,000{GMT}\tWARN\t[main] ${logger}: ${message}\n`;
  const test = [
    logged('jepsen.core', 'Running test:\n{:name "lin-kv"}'),
    FORMS['jepsen.log'](done('write', '1')),
    logged('jepsen.util', 'Relative time begins now'),
    logged('my.client', '5 :ok :read 9'),
    logged('jepsen.generator.interpreter', 'Process 3 crashed\n\tat a.B.c(B.java:1)'),
    logged('jepsen.core', 'Run complete, writing'),
    txt(done('read', '9')),
  ].join('');

  it('has lines of others, which are counted', () => {
    expect(parseJepsenHistory(test).counts).toMatchObject({ ok: 1, skippedLines: 9 });
  });

  it('may be coloured', () => {
    const coloured = test.replaceAll(/INFO|:ok/g, '\u001B[1;32m$&\u001B[0m');
    expect(parseJepsenLog(coloured)).toEqual(parseJepsenLog(test));
  });

  it('is refused if an event has lost its logger', () => {
    expect(() => parseJepsenHistory(test.replace('jepsen.print', '?'))).toThrow('Line 3 ');
  });

  it('cannot have two tests, because the second begins with an empty register', () => {
    expect(() => parseJepsenHistory(test + test)).toThrow(/Line 14 .*second test/);
  });
});

it('passes over whatever Clojure prints in other fields', () => {
  const exception = String.raw`#error {:via [{:type a.B$c, :at [x.Y <init> "Y.java" -2]}], :text "} \" ;
    \\", :object #object[a.B 0x1f "x"], :more (\" \} \newline 1/2 ##NaN #'a/b #"\d" #:a{:b 1} #_ [1])}`;
  const text = `{:process 0 :type :invoke :f :read :exception ${exception}} #_ {}\n{:process 0 :type :ok :f :read}`;
  expect(parseJepsenLog(text)).toEqual([
    { client: 0, input: { kind: 'read' }, invokedAt: 1, response: { output: null, at: 3 } },
  ]);
});

it.each([
  ['{:process 0, :type :ok, :f :read, :value}', 'one value for each key'],
  ['{:process 0, :type :ok, :type :ok, :f :read}', 'one value for each key'],
  ['{:process 0, :type :ok, :f :read, :value [1 2)}', 'matches no open bracket'],
  ['{:type :ok, :f :read}', 'no :process'],
  ['{:process 0, :type :ok, :f :read, :value [7 1]}', 'does not match'],
  ['{:process 1, :type :invoke, :f :read, :value [7 nil]}', 'has a key, unlike'],
  ['{:process 1, :type :invoke, :f :get}', 'no model has both'],
  ['{:process 1, :type :invoke, :f :write, :value #{1}}', 'the value must be'],
  ['{:error "no end}', 'a string is cut off'],
  ['['.repeat(600), 'levels'],
  ['#_'.repeat(600), 'levels'],
  [`{:a [${'1\n'.repeat(1_000_000)}`, 'does not end'],
  ['stray', 'expected an event'],
])('refuses malformed EDN (%#)', (line, reason) => {
  const text = `{:process 0, :type :invoke, :f :read}\n${line}\n`;
  expect(() => parseJepsenHistory(text)).toThrow(new RegExp(`^Line 2 .*${reason}`));
});

it.each([
  ['"a"', String.raw`"\u0061"`, ':a'],
  ['1', '1N', '"1"'],
  ['9007199254740993', '9007199254740993N', '9007199254740992'],
])('takes %s for %s, but not for %s', (written, same, other) => {
  const verdicts = [same, other].map((seen) =>
    verdictOf(txt(done('write', written), done('read', seen))),
  );
  expect(verdicts).toEqual(['linearizable', 'not linearizable']);
});

it('lets a read of nil match any value only if that is asked for', () => {
  const reading = (seen) => txt(done('write', '1'), done('read', seen));
  expect(verdictOf(reading('nil'))).toBe('not linearizable');
  expect(verdictOf(reading('nil'), { nil: 'any' })).toBe('linearizable');
  expect(verdictOf(reading('2'), { nil: 'any' })).toBe('not linearizable');
});

it('has get, put and append, with the key in a field', () => {
  const on = (key, ...operations) =>
    FORMS['history.edn'](operations.flat()).replaceAll(':value', `:key "${key}", :value`);
  const writes = on('x', done('append', '"a"'), done('put', '"b"'), done('append', '"c"'));
  const allowed = (key) =>
    ['nil', '""', '"b"', '"bc"', '"abc"'].filter(
      (seen) => verdictOf(writes + on(key, done('get', seen))) === 'linearizable',
    );
  expect(['x', 'y'].map(allowed)).toEqual([['"bc"'], ['nil', '""']]);
});

it('takes a history in which all operations failed, but none without a client', () => {
  expect(parseJepsenLog('0 :invoke :cas [1 2]\n0 :fail :cas [1 2]')).toEqual([]);
  expect(() => parseJepsenHistory(':nemesis :info :start nil')).toThrow('no operation');
});

it('refuses a text beyond the limit', () => {
  expect(() => parseJepsenHistory(' '.repeat(SIZE_MAX + 1))).toThrow(RangeError);
});
