/** Tests the verdict as data, and that the terminal and the reports show that data. */
import { describe, expect, it } from 'vitest';
import { labelOf, linesOf, stateOf } from '#labs/harness/class/formats/told.ts';
import { feedback } from '#labs/harness/commands/verdict/feedback.ts';
import type { CheckResult, Result } from '#labs/harness/grading/result.ts';
import { commandFor } from '#labs/harness/verdict/command.ts';
import { verdictOf } from '#labs/harness/verdict/verdict.ts';
import { context, results } from '../commands/results.ts';

const { lab } = context;

const resultWith = (...changes: readonly Partial<CheckResult>[]): Result => ({
  ...results['pass']!,
  checks: changes.map((change, index) => ({
    ...results['pass']!.checks[0]!,
    id: `07.${index + 1}`,
    ...change,
  })),
});

const terminalText = (result: Result): string =>
  feedback(result, context).join(' ').replaceAll(/\s+/g, ' ');

describe('a verdict', () => {
  it.each(Object.entries(results))('is plain JSON without commands: %s', (_, result) => {
    const verdict = verdictOf(result, lab);
    expect(JSON.parse(JSON.stringify(verdict))).toStrictEqual(verdict);
    expect(JSON.stringify(verdict)).not.toContain('npm run');
  });

  it.each([
    ['stub', {}, { kind: 'watch' }],
    ['stub', { watching: true }, { kind: 'hint', check: '07.1' }],
    ['stub', { isCopy: true }, { kind: 'grade' }],
    ['fails', {}, { kind: 'hint', check: '07.2' }],
    ['fails', { isForeign: true }, { kind: 'grade' }],
    ['blocked', {}, { kind: 'lab', lab: '05' }],
    ['environment', {}, { kind: 'map' }],
    ['defect', {}, { kind: 'reference' }],
    ['syntax', {}, { kind: 'watch' }],
  ])('of %s with %j leads to %j', (name, situation, next) => {
    expect(verdictOf(results[name]!, lab, situation)).toMatchObject({ next });
  });

  it('shows no check if the code does not load', () => {
    const verdict = verdictOf(results['syntax']!, lab);
    expect(verdict.shown).toBeUndefined();
    expect(verdict).toMatchObject({
      state: 'not-loaded',
      problem: { headline: 'has a syntax error: Expected ";" but found "}"' },
    });
  });

  it('has the goals and the figure of a pass', () => {
    const result = resultWith({
      goal: { isMet: true, text: 'few messages' },
      figure: { value: 1_200, reference: 900, unit: 'messages', better: 'less' },
    });
    expect(verdictOf(result, lab)).toMatchObject({
      state: 'passed',
      goals: ['met (07.1): few messages'],
      figure: { text: '1 200 messages (less is better); the reference needs 900' },
    });
  });

  it('is what the terminal and the reports show', () => {
    const verdict = verdictOf(results['fails']!, lab);
    const shown = verdict.shown!;
    const terminal = terminalText(results['fails']!);
    const report = linesOf(shown, lab.number);
    expect(terminal).toContain(`${shown.id} ${shown.label} ${shown.headline}`);
    expect(stateOf(verdict)).toBe(`${shown.id}: ${shown.headline}`);
    expect(shown.facts.map(({ name }) => name)).toEqual(['input', 'saw', 'expected', 'because']);
    for (const { name, text } of shown.facts) {
      expect(terminal).toContain(`${name} ${text}`);
      expect(report).toContain(`${name}: ${text}`);
    }
    const [replay, hint] = shown.help.map((step) => commandFor(step, lab.number));
    expect(terminal).toContain(`next ${replay}`);
    expect(report.slice(-2)).toEqual([`see it again: ${replay}`, `get a hint: ${hint}`]);
  });
});

describe('a check that needs the terminal', () => {
  const deferred: Partial<CheckResult> = {
    verdict: 'environment',
    needsTerminal: true,
    reason: 'needs the terminal, because a browser cannot measure memory',
  };

  it.each(['fail', 'unfinished', 'blocked', 'environment', 'defect'] as const)(
    'holds up no later step whose verdict is %s',
    (verdict) => {
      const { shown } = verdictOf(resultWith(deferred, {}, {}, {}, { verdict }), lab);
      expect(shown).toMatchObject({ id: '07.5', step: { number: 2 } });
    },
  );

  it('leaves red expected, and does not count as passing', () => {
    expect(verdictOf(resultWith(deferred, {}, { verdict: 'unfinished' }), lab)).toHaveProperty(
      'progress',
      'In progress: 1 of 3 checks pass, 1 needs the terminal, and none fails.',
    );
  });

  it('is told apart from a computer that cannot run a check', () => {
    const result = resultWith(deferred, { verdict: 'environment' }, { verdict: 'unfinished' });
    const verdict = verdictOf(result, lab);
    expect(verdict).not.toHaveProperty('progress');
    expect(verdict.checks.map(labelOf)).toEqual([
      'needs the terminal',
      'not graded',
      'not written yet',
    ]);
    expect(terminalText(result)).toContain('07.1 needs the terminal; 07.2 cannot run here');
  });

  it('leads to the terminal when nothing else is left', () => {
    const result = resultWith({}, deferred);
    const verdict = verdictOf(result, lab);
    expect(verdict).toMatchObject({ state: 'open', next: { kind: 'terminal', check: '07.2' } });
    expect(verdict).not.toHaveProperty('progress');
    expect(terminalText(result)).toMatch(/next npm run lab 07\.2$/);
    expect(linesOf(verdict.shown!, lab.number)).toContain(
      'check it in the terminal: npm run lab 07.2',
    );
  });
});
