/** What the page says of runs, and the steps that its buttons make. Runs are those of the labs' world. */
import { describe, expect, it } from 'vitest';
import { momentsOf } from '#reference/picture/moments.ts';
import type { Recording } from '#reference/picture/recording.ts';
import { guideOf, newsOf, situationOf, stepRows } from '#labs/harness/play/guide.ts';
import { lettersOf, stepFor } from '#labs/harness/play/letters.ts';
import { withDecisions } from '#labs/harness/play/decisions.ts';
import { recordingOf } from '#labs/harness/gossip-world/recording.ts';
import type { Step } from '#labs/harness/gossip-world/step.ts';
import { playThreeNodes } from '#labs/harness/gossip-world/three-nodes.ts';

const recorded = (...steps: readonly Step[]): Recording => {
  const recording = recordingOf(playThreeNodes(steps));
  return { ...recording, title: 'a test', events: withDecisions(recording.events) };
};

/** The steps in words. */
const wordsOf = (...steps: readonly Step[]): readonly string[] =>
  stepRows(steps, recorded(...steps)).map(({ text }) => text);

describe('messages that wait', () => {
  it('are counted on their way, and each has a step', () => {
    const letters = lettersOf(recorded('hold', 'write ann', 'write ann'));
    expect(letters.map((letter) => stepFor('lose', letter)).sort()).toEqual([
      'lose ann ben',
      'lose ann ben 2',
      'lose ann cleo',
      'lose ann cleo 2',
    ]);
  });

  it('are decided one by one by the steps that are made for them', () => {
    const before: Step[] = ['hold', 'write ann', 'write ann'];
    const second = lettersOf(recorded(...before)).find(({ place }) => place === 2)!;
    const after = lettersOf(recorded(...before, stepFor('lose', second) as Step));
    expect(after).toHaveLength(3);
    expect(after.some(({ event }) => event === second.event)).toBe(false);
  });

  it('that come late are under way, and nothing can be decided about them', () => {
    const recording = recorded('hold', 'write ann', 'lose ann ben', 'late ann cleo');
    expect(lettersOf(recording).map(({ fate }) => fate)).toEqual(['comes late']);
    expect(situationOf(recording)).toBe('a message is on its way');
    expect(guideOf(recording)).toContain('Let time pass');
    expect(lettersOf(recorded('hold', 'write ann', 'late ann ben', 'wait 1'))).toHaveLength(2);
  });
});

describe('sentences', () => {
  it('say what to do: at the beginning, later, and where nothing is there', () => {
    expect(guideOf(recorded('hold', 'write ann'))).toMatch(/^ann wrote ann#1 and announces it\./);
    expect(guideOf(recorded('hold', 'write ann', 'lose ann ben'))).toMatch(/deliver, lose/);
    expect(guideOf(recorded('hold'))).toBe('Let a node write an entry.');
    expect(situationOf(recorded('hold', 'write ann'))).toBe('two messages wait');
    expect(situationOf(recorded('write ann'))).toBe('no message waits');
  });

  it('say what followed from the last step, for those who do not see it', () => {
    const newsAfter = (...steps: readonly Step[]) =>
      newsOf(momentsOf(recorded('hold', 'write ann', ...steps)));
    const lost = 'The message to ben that was held back is lost.';
    expect(newsAfter()).toMatch(/^ann writes an entry: ann#1\. ann announces ann#1 to /);
    expect(newsAfter('pass ann ben')).toMatch(/^ann#1 arrives at ben\. ben takes ann#1\./);
    expect(newsAfter('lose ann ben')).toBe('ann#1 to ben is lost.');
    expect(newsAfter('cut ann ben')).toBe(
      `The connection between ann and ben breaks, and neither is told. ${lost}`,
    );
    expect(newsAfter('stop ann')).toMatch(/^ann stops\. /);
    const all = newsAfter('release', 'hold');
    expect(all).toMatch(/^All waiting messages arrive\. /);
    expect(all).toContain('ben takes ann#1');
    expect(all).not.toContain('From now on');
  });

  it('name the message that a step is about', () => {
    expect(wordsOf('hold', 'write ann', 'pass ann ben', 'lose ann cleo')).toEqual([
      'ann writes an entry',
      'ann#1 arrives at ben',
      'ann#1 to cleo is lost',
    ]);
    expect(wordsOf('lose ann ben', 'write ann')[0]).toBe(
      'The next message from ann to ben is lost',
    );
  });

  it('make one row of two steps that belong together', () => {
    const steps: Step[] = ['hold', 'write ann', 'release', 'hold', 'wait 120'];
    expect(stepRows(steps, recorded(...steps)).slice(1)).toEqual([
      { place: 2, count: 2, text: 'All waiting messages arrive' },
      { place: 4, count: 1, text: '2 min pass' },
    ]);
  });
});
