/** Turns: who goes back and does something else keeps what was there. */
import { describe, expect, it } from 'vitest';
import { act, begin, choose, firstDifference, leaveOut, turnOf } from '#labs/harness/play/turns.ts';

const three = begin(['hold', 'write ann', 'pass ann ben']);

describe('turns', () => {
  it('go on at their end', () => {
    const turns = act(three, 3, 'wait 1');
    expect(turns).toEqual({
      all: [['hold', 'write ann', 'pass ann ben', 'wait 1']],
      current: 0,
    });
  });

  it('begin anew where somebody goes back and does something else', () => {
    const turns = act(three, 2, 'lose ann ben');
    expect(turns.all).toEqual([turnOf(three), ['hold', 'write ann', 'lose ann ben']]);
    expect(turns.current).toBe(1);
    expect(firstDifference(turns.all[0]!, turns.all[1]!)).toBe(2);
    expect(turnOf(choose(turns, 0))).toEqual(turnOf(three));
  });

  it('differ where one of them ends, and nowhere if they are equal', () => {
    expect(firstDifference(['hold'], ['hold', 'wait 1'])).toBe(1);
    expect(firstDifference(['hold'], ['hold'])).toBeUndefined();
  });

  it('hold messages from the next step on, whatever was before', () => {
    const replayed = begin(['write ann']);
    expect(turnOf(act(replayed, 1, 'write ben'))).toEqual(['write ann', 'hold', 'write ben']);
    expect(turnOf(act(three, 0, 'write ben'))).toEqual(['hold', 'write ben']);
    const arrived = begin(['hold', 'write ann', 'release']);
    expect(turnOf(act(arrived, 3, 'write ben')).slice(2)).toEqual(['release', 'hold', 'write ben']);
  });

  it('lose steps', () => {
    expect(turnOf(leaveOut(three, 0))).toEqual(['write ann', 'pass ann ben']);
    expect(turnOf(leaveOut(three, 1, 2))).toEqual(['hold']);
  });

  it('are at most nine, and the one from which a new one begins is kept', () => {
    let turns = begin(['hold', 'write ann']);
    for (let count = 1; count <= 20; count++) turns = act(turns, 1, `wait ${count}`);
    expect(turns.all).toHaveLength(9);
    expect(turns.all.slice(-2)).toEqual([
      ['hold', 'wait 19'],
      ['hold', 'wait 20'],
    ]);
    turns = act(choose(turns, 0), 1, 'wait 21');
    expect(turns.all).toHaveLength(9);
    expect(turns.all[0]).toEqual(['hold', 'wait 12']);
  });
});
