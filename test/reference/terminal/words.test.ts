/** Words: the options of a command line, their flags, and how it finds what was meant. */
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import {
  describeWords,
  distance,
  nearest,
  readFlags,
  readWords,
  share,
  wholeNumber,
  type ParsedArgs,
  type OptionSpec,
} from '#reference/terminal/words.ts';
import { countWork } from '#test/support/beats.ts';

const optionSpec: OptionSpec = {
  seed: { value: 'SEED', summary: 'replays that very run', byDefault: 'a fresh one' },
  nodes: { value: 'N', summary: 'nodes' },
  json: { summary: 'answers as JSON' },
};

const read = (words: readonly string[], restMax = 2) => readWords(words, optionSpec, restMax);
const refusalOf = (run: () => unknown): string => {
  try {
    run();
  } catch (error) {
    expect(error).toMatchObject({ name: 'Fault', code: 'usage' });
    return (error as Error).message;
  }
  throw new Error('nothing was refused');
};

describe('reading words', () => {
  it('takes values after their words, standing words alone, and the rest in order', () => {
    const { values, rest } = read(['alice', 'seed', '7', 'json', 'bob']);
    expect([...values]).toEqual([
      ['seed', '7'],
      ['json', ''],
    ]);
    expect(rest).toEqual(['alice', 'bob']);
  });

  it('takes whatever follows a word as its value, were it a dash or nothing', () => {
    expect(read(['seed', '--nodes']).values.get('seed')).toBe('--nodes');
    expect(read(['seed', '']).values.get('seed')).toBe('');
  });

  it.each([
    [['seed'], /"seed" needs a value \(SEED\)/],
    // Nothing was said after it, and the next word is no value.
    [['seed', 'json'], /"seed" needs a value \(SEED\), but "json" is an option$/],
    [['a', 'seed', 'nodes', '5'], /"seed" needs a value \(SEED\), but "nodes" is an option$/],
    [['seed', 'seed'], /"seed" needs a value \(SEED\), but "seed" is an option$/],
    [['seed', '1', 'seed', '2'], /"seed" was given twice/],
    [['a', 'b', 'seeds'], /unknown option "seeds"; did you mean "seed"\?/],
    [['a', 'b', 'NODES'], /did you mean "nodes"\?/],
    [['a', 'b', 'qqqqqqqqq'], /unknown option "q+"; the options are: seed, nodes, json$/],
    [['a', 'b', ''], /unexpected argument ""; the options are/],
  ])('refuses %j in words that help', (words, message) => {
    expect(refusalOf(() => read(words))).toMatch(message);
  });

  it.each(['__proto__', 'constructor', 'toString', 'hasOwnProperty'])(
    'knows no word that nobody declared, such as %s',
    (word) => {
      expect(read([word]).rest).toEqual([word]);
      expect(refusalOf(() => read([word], 0))).toMatch(/unknown option|unexpected argument/);
    },
  );

  it('loses and invents nothing, whatever is typed', async () => {
    const typed = fc.array(fc.oneof(fc.constantFrom('seed', 'nodes', 'json'), fc.string()));
    const warn = vi.spyOn(console, 'error').mockImplementation(() => {});
    await fc.assert(
      fc.property(typed, (words) => {
        warn.mockClear();
        let args: ParsedArgs;
        try {
          args = readWords(words, optionSpec, words.length);
        } catch (error) {
          expect(error).toMatchObject({ code: 'usage' });
          return;
        }
        const values = [...args.values].flatMap(([word, value]) =>
          optionSpec[word]?.value === undefined ? [word] : [word, value],
        );
        // A repetition is left out, with a warning.
        if (warn.mock.calls.length > 0)
          expect(new Set([...args.rest, ...values])).toEqual(new Set(words));
        else expect([...args.rest, ...values].sort()).toEqual([...words].sort());
      }),
    );
    warn.mockRestore();
  });
});

describe('flags', () => {
  const flagsIn = (line: string) => readFlags(line.split(' '), optionSpec);

  it.each([
    ['a --seed 5 --json', 'a seed 5 json'],
    ['-- a -- --seed=x=y', 'a seed x=y'],
    ['--seed= a', 'seed  a'],
    ['-5 --nodes -1', '-5 nodes -1'],
    ['seed --help nodes --json', 'seed --help nodes --json'],
    ['--seed -h nodes --', 'seed -h nodes --'],
    ['version', 'version'],
  ])('%s is %s', (line, words) => {
    expect(flagsIn(line)).toMatchObject({
      words: words.split(' '),
      asksFor: undefined,
      refusal: undefined,
    });
  });

  it.each(['json', 'help', 'nodes'])('can have the value %s, which is no word then', (value) => {
    for (const line of [`--seed=${value}`, `--seed ${value}`]) {
      const { words } = flagsIn(line);
      expect(words).not.toContain(value);
      expect([...read(words).values]).toEqual([['seed', value]]);
    }
  });

  it.each([
    ['a b -h', 'help'],
    ['--wrong --help', 'help'],
    ['seed 5 --version', 'version'],
  ])('%s asks for the %s', (line, wanted) => {
    expect(flagsIn(line).asksFor).toBe(wanted);
  });

  it.each([
    ['--json=false', '"--json" takes no value'],
    ['--help=', '"--help" takes no value'],
    ['--sede=5', 'did you mean "--seed"?'],
    ['--json-lines', 'did you mean "--json"?'],
    ['--no-json', '"--help" lists the options'],
    ['--constructor', 'unknown option'],
  ])('%s is refused, and later flags are still read', (line, reason) => {
    const { words, refusal } = flagsIn(`${line} --json`);
    expect(refusal).toContain(reason);
    expect(words).toEqual(['json']);
  });
});

describe('numbers in words', () => {
  const args = (value: string): ParsedArgs => ({ values: new Map([['nodes', value]]), rest: [] });
  const hostile = [
    '-1',
    '1e3',
    '0x10',
    '1.5',
    '',
    ' 1',
    '1 ',
    '٣',
    'NaN',
    'Infinity',
    '9'.repeat(40),
  ];

  it.each([...hostile, '1', '201'])('refuses %j where 2 to 200 nodes are asked for', (text) => {
    const message = refusalOf(() => wholeNumber(args(text), 'nodes', 5, [2, 200]));
    expect(message).toBe(`nodes: expected a whole number from 2 to 200, got ${text}`);
  });

  it('takes both bounds, leading zeros, and the default where nothing was said', () => {
    const numbers = ['2', '200', '007'].map((text) =>
      wholeNumber(args(text), 'nodes', 5, [2, 200]),
    );
    expect(numbers).toEqual([2, 200, 7]);
    expect(wholeNumber({ values: new Map(), rest: [] }, 'nodes', 5, [2, 200])).toBe(5);
  });

  it.each(hostile.concat('0.91', '1', '.', '0.'))('refuses %j as a share up to 0.9', (text) => {
    expect(refusalOf(() => share(args(text), 'nodes', 0.2, 0.9))).toMatch(/a share from 0 to 0.9/);
  });

  it('takes shares with and without a leading zero', () => {
    expect(['0', '.5', '0.9'].map((text) => share(args(text), 'nodes', 0.2, 0.9))).toEqual([
      0, 0.5, 0.9,
    ]);
  });
});

describe('what was meant', () => {
  it('counts edits as a metric does: symmetric, zero for itself alone, no shorter by a detour', async () => {
    const word = fc.string({ maxLength: 8 });
    await fc.assert(
      fc.property(word, word, word, (a, b, c) => {
        expect(distance(a, a)).toBe(0);
        expect(distance(a, b)).toBe(distance(b, a));
        if (a !== b) expect(distance(a, b)).toBeGreaterThan(0);
        expect(distance(a, c)).toBeLessThanOrEqual(distance(a, b) + distance(b, c));
      }),
    );
    expect(distance('kitten', 'sitting')).toBe(3);
  });

  it('names nobody where nothing is near', () => {
    expect(nearest('balance', ['balances', 'pay'])).toBe('balances');
    expect(nearest('zzz', ['balances', 'pay'])).toBeUndefined();
    expect(nearest('pay', [])).toBeUndefined();
  });

  it('answers a word of 100 000 letters at once', () => {
    const work = countWork();
    expect(nearest('x'.repeat(100_000), ['digestIntervalMsMax'])).toBeUndefined();
    expect(work()).toBeLessThan(5_000);
  });

  it('describes each word in a line of its own, values and defaults included', () => {
    expect(describeWords(optionSpec)).toEqual([
      '  seed SEED  replays that very run (a fresh one)',
      '  nodes N    nodes',
      '  json       answers as JSON',
    ]);
  });
});
