/** Feedback: what is said about each kind of result, word for word; and what no feedback may do. */
import { describe, expect, it } from 'vitest';
import { feedback } from '#labs/harness/commands/verdict/feedback.ts';
import { firstOpen } from '#labs/harness/verdict/verdict.ts';
import { FULL_ROOM } from '#labs/harness/commands/verdict/room.ts';
import { eventLines, traceIn } from '#labs/harness/commands/verdict/trace.ts';
import { fitTerminal, paintFor, plain, wrap } from '#labs/harness/context/layout.ts';
import { replayLines } from '#labs/harness/commands/replay.ts';
import { typeLines } from '#labs/harness/commands/verdict/types.ts';
import type { Replay } from '#labs/harness/grading/result.ts';
import { expectRecorded } from '#test/support/recorded.ts';
import { context, results } from './results.ts';

const BANNED = /\b(?:just|simply|obviously|easy|easily|you forgot)\b/i;
const INSIDE = /node_modules|node:internal|at .*\(|\/(?:home|Users|work|root)\//;

/** The lines about the check in full: from its headline on. */
const blockOf = (lines: readonly string[]): readonly string[] =>
  lines.slice(lines.findLastIndex((line) => /^(?:\d\d\.\d+ |FAIL|PASS)/.test(line)));

const failing = results['fails']!.checks[1]!;
const replayed: Replay = {
  check: failing.id,
  law: failing.law,
  verdict: 'fail',
  sameCode: false,
  finding: failing.finding!,
  where: failing.where!,
  events: failing.finding!.trace!,
};

const texts: { readonly [name: string]: readonly string[] } = {
  ...Object.fromEntries(
    Object.entries(results).map(([name, result]) => [name, feedback(result, context)]),
  ),
  'fails-all': feedback(results['fails']!, { ...context, all: true }),
  'pass-all': feedback(results['pass']!, { ...context, all: true }),
  'stub-watched': feedback(results['stub']!, { ...context, watching: true }),
  'fails-elsewhere': feedback(
    { ...results['fails']!, subject: '../ann' },
    { ...context, ofWords: ' of ../ann', pathOf: (file) => `../ann/${file}` },
  ),
  replay: replayLines(replayed, {
    pathOf: context.pathOf,
    next: 'npm run lab 07 hint 07.2',
    paint: plain,
  }),
};

describe.each(Object.entries(texts))('feedback: %s', (name, lines) => {
  it('says this', () => {
    expectRecorded(`test/labs/harness/commands/goldens/${name}.txt`, `${lines.join('\n')}\n`);
  });

  it('is short and narrow, without colour, blame or the insides of the kit', () => {
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
    expect(blockOf(lines).length).toBeLessThanOrEqual(25);
    const text = lines.join('\n');
    // The text has only printable ASCII and line ends, and so no escape sequences.
    expect(text).toMatch(/^[\n -~]*$/);
    expect(text).not.toMatch(BANNED);
    expect(text).not.toMatch(INSIDE);
    expect(text).not.toMatch(/undefined,|NaN|\[object/);
  });

  it('ends with exactly one next command', () => {
    const commands = lines.filter((line) => line.includes('npm run '));
    expect(commands).toEqual([lines.at(-1)]);
    expect(lines.at(-1)).toMatch(/^ {5}next {6}npm run lab/);
  });

  it('has what was seen and expected, or a verdict, and a place in the graded folder', () => {
    const text = lines.join('\n');
    const compares = / {5}saw /.test(text) && / {5}expected /.test(text);
    expect(compares || /pass|FAIL|PASS|not written yet|blocked|environment|defect/.test(text)).toBe(
      true,
    );
    const places = lines.filter((line) => line.startsWith('     where'));
    for (const place of places) expect(place).toMatch(/(?:labs\/lab-07-gossip-sync|\.\.\/ann)\//);
  });
});

describe('feedback', () => {
  it('says the same without colour as with it', () => {
    const mark = (text: string): string => `<${text}>`;
    const paint = { good: mark, bad: mark, open: mark, strong: mark, faint: mark };
    for (const [name, result] of Object.entries(results)) {
      const painted = feedback(result, { ...context, paint }).join('\n');
      expect(painted.length).toBeGreaterThan(texts[name]!.join('\n').length);
      // The marks are the only difference; `<-` of an event is ours.
      const bare = (text: string): string => text.replaceAll(/[<>]/g, '');
      expect(bare(painted)).toBe(bare(texts[name]!.join('\n')));
    }
  });

  it('uses no colour unless a terminal and its owner want it', () => {
    expect(paintFor({ isTTY: false }, {})).toBe(plain);
    expect(paintFor({ isTTY: true }, { NO_COLOR: '1' })).toBe(plain);
  });

  it('shows a defect before a failure, and a failure before an unwritten part', () => {
    const of = (
      ...verdicts: readonly ('pass' | 'fail' | 'unfinished' | 'defect' | 'environment')[]
    ) => firstOpen(verdicts.map((verdict, index) => ({ verdict, index })))?.index;
    expect(of('pass', 'pass')).toBeUndefined();
    expect(of('pass', 'unfinished', 'fail')).toBe(2);
    expect(of('pass', 'unfinished', 'unfinished')).toBe(1);
    expect(of('environment', 'fail')).toBe(1);
    expect(of('fail', 'defect')).toBe(1);
    expect(of('pass', 'environment')).toBe(1);
  });

  it('marks the first bad event in words as well', () => {
    const events = [{ text: 'they meet' }, { atMs: 1_250, text: 'ben stops', bad: true }];
    expect(eventLines(events, plain)).toEqual([
      '               they meet',
      '  >  t=1.25 s  ben stops <- first bad event',
    ]);
  });

  it('marks it as well where the line has no room for that, and does not break the mark', () => {
    const text = 'ben stops '.repeat(8).trim();
    expect(eventLines([{ text, bad: true }], plain, 1)).toEqual([
      `  >  ${text}`,
      '     <- first bad event',
    ]);
  });

  it('keeps the source lines of an event that is cut, and names any file but the main one', () => {
    const sources = [
      { file: 'set.ts', line: 7 },
      { file: 'util.ts', line: 3 },
    ];
    expect(eventLines([{ text: 'ben stores '.repeat(20), sources }], plain, 1, 'set.ts')).toEqual([
      expect.stringMatching(/^ +ben stores .* \.\.\. \(line 7, util\.ts:3\)$/),
    ]);
  });

  it('keeps the events that a failure needs, when others are left out', () => {
    const trace = [
      { text: 'ben crashes', isNeeded: true },
      { text: 'ann stores 5' },
      { text: 'ben reads 0', isNeeded: true, bad: true },
    ];
    expect(traceIn(trace, { ...FULL_ROOM, events: 1 })).toEqual(trace.with(1, { text: '...' }));
  });

  it('shows of a talk without end how it begins, the marked line, and that more follows', () => {
    const talk = Array.from({ length: 2_000 }, (_, index) => ({
      atMs: 0,
      text: index % 2 === 0 ? 'ann asks ben' : 'ben answers',
      ...(index === 999 && { bad: true }),
    }));
    const lines = replayLines(
      { ...replayed, events: talk },
      { pathOf: context.pathOf, next: 'x', paint: plain },
    );
    const shown = lines.filter((line) => /ann asks|ben answers|more like|later events/.test(line));
    expect(shown.map((line) => line.trim().replace(/^t=0.0 s +/, ''))).toEqual([
      'ann asks ben',
      'ben answers',
      'ann asks ben',
      'ben answers',
      'ann asks ben',
      'ben answers',
      '... 993 more like these',
      '>  t=0.0 s  ben answers <- first bad event',
      '... 5 more like these',
      '... 995 later events; the word json shows them',
    ]);
  });

  it('wraps what is long, keeps lines apart, and cuts words that fit nowhere', () => {
    expect(wrap('one two three', 7)).toEqual(['one two', 'three']);
    expect(wrap('  one two\nthree', 7)).toEqual(['  one', '  two', 'three']);
    expect(wrap('abcdefgh', 3)).toEqual(['abc', 'def', 'gh']);
    expect(wrap('a b c d', 1, 2)).toHaveLength(2);
    expect(wrap('colour \u001B[31m and \u202E turned', 100)).toEqual(['colour ?[31m and ? turned']);
  });

  it('tells what a check was given whose code did not come back, and breaks no step in two', () => {
    const input = `ann, ben: ${Array.from({ length: 12 }, () => 'lose ann ben').join(', ')}`;
    const [pass, fails] = results['fails']!.checks;
    const { finding: _, ...rest } = fails!;
    const endless = { ...rest, input, reason: 'receive was still running after 2 s' };
    const lines = feedback({ ...results['fails']!, checks: [pass!, endless] }, context);
    const from = lines.findIndex((line) =>
      line.startsWith('     input     ann, ben: lose ann ben'),
    );
    expect(lines.slice(from, from + 2).map((line) => line.trimEnd().endsWith('ben,'))).toEqual([
      true,
      true,
    ]);
    expect(lines[from - 1]).toBe('07.2 FAIL  receive was still running after 2 s');
  });

  it.each([40, 80])('says at %i columns all that it says on a wide terminal', (columns) => {
    const names = ['stub', 'fails', 'pass', 'environment'];
    const words = (lines: readonly string[]): string => lines.join(' ').replaceAll(/[;\s]+/g, ' ');
    fitTerminal({ columns }, {});
    const narrow = names.map((name) => feedback(results[name]!, context));
    fitTerminal({}, {});
    // Where it does not fit into its line, the mark of a bad event is left to the sign in front.
    const bare = (text: string): string => text.replace(' <- first bad event', '');
    expect(narrow.map((lines) => bare(words(lines)))).toEqual(
      names.map((name) => bare(words(texts[name]!))),
    );
    const isWhole = (line: string): boolean => /^ {5}(?:where|next) /.test(line);
    const wide = narrow.flat().filter((line) => line.length > columns && !isWhole(line));
    expect(wide).toEqual([]);
  });

  it('names replay only if it has more events than the trace', () => {
    const next = (events: number) =>
      feedback({ ...results['fails']!, checks: [{ ...failing, events }] }, context).at(-1);
    expect(next(3)).toMatch(/npm run lab 07 hint$/);
    expect(next(4)).toMatch(/npm run lab replay 07\.2-/);
  });

  it('marks what the failed call printed, and says if it printed nothing', () => {
    const printedByNodes = 'add(a): 1\nadd(b): 2\nadd(c): 3\n';
    const printedOf = (call: string) => {
      const finding = { ...failing.finding!, call };
      const check = { ...failing, finding, printed: '1\n2\n3\n', printedByNodes };
      return feedback({ ...results['fails']!, checks: [check] }, context).slice(-4, -2);
    };
    expect(printedOf('add(b)')).toEqual([
      '     printed   add(a): 1',
      '               add(b): 2 <- the call that failed',
    ]);
    expect(printedOf('add(d)').at(-1)).toContain('none of this is from add(d), which failed');
  });

  it.each([
    [true, '     goal      met (07.1): at most 9 messages'],
    [false, '     goal      optional, not met yet (07.1): at most 9 messages'],
  ])('shows a harder goal with the pass: met %s', (isMet, line) => {
    const check = { ...results['pass']!.checks[0]!, goal: { isMet, text: 'at most 9 messages' } };
    expect(feedback({ ...results['pass']!, checks: [check, check] }, context)).toContain(line);
  });

  it.each([100, 80, 40])('shows what a check printed below its law, in %i columns', (columns) => {
    fitTerminal({ columns }, {});
    const [pass] = results['fails']!.checks;
    const printing = { ...pass!, printed: `${'one two three '.repeat(9)}\n` };
    const lines = feedback({ ...results['fails']!, checks: [printing] }, context);
    fitTerminal({}, {});
    const [first = '', second = ''] = lines.slice(
      lines.findIndex((line) => /printed {2}one/.test(line)),
    );
    // What does not fit goes on below its beginning.
    if (columns < 100) expect(second.search(/\S/)).toBe(first.indexOf('one'));
    else expect(first).toMatch(/ \.\.\.$/);
  });

  it('marks in a replay what never came, and shows what the code printed', () => {
    const printed = { ...replayed, printed: 'left Map(1)\nright Map(2)\n' };
    const lines = replayLines(printed, { pathOf: context.pathOf, next: 'x', paint: plain });
    expect(lines.slice(-3)).toEqual([
      '     printed   left Map(1)',
      '               right Map(2)',
      '     next      x',
    ]);
  });

  it('tells a type error in at most two lines', () => {
    const text = 'Type X is not assignable to type Y. '.repeat(20);
    const lines = typeLines({ file: 'clock.ts', line: 3, text }, context.pathOf, plain);
    expect(lines).toHaveLength(2);
    expect(lines[0]).toMatch(
      /^ {5}type error {2}labs\/lab-07-gossip-sync\/clock\.ts:3 {1,2}Type X/,
    );
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(100);
  });
});
