/** A session: what a person does, and what is shown then. The server is one that the test plays. */
import { describe, expect, it } from 'vitest';
import { createSession, Ended, type Server, type View } from '#labs/harness/play/session.ts';
import type { PlayedSchedule, OpenChecks } from '#labs/harness/play/world.ts';
import { later } from './later.ts';

const playedOf = (
  steps: readonly string[],
  more: Partial<PlayedSchedule> = {},
): PlayedSchedule => ({
  recording: {
    format: 'run/1',
    title: steps.join(', '),
    names: ['ann', 'ben'],
    written: {},
    events: [],
    endMs: 0,
  },
  ...more,
});

const FAULT = { outlook: { headline: 'ann#1 never reaches ben' } };

const start = async (answers: Partial<Server> = {}) => {
  const views: View[] = [];
  const asked: string[] = [];
  const server: Server = {
    play(steps, whose) {
      asked.push(`${whose}: ${steps.join(', ')}`);
      return Promise.resolve(playedOf(steps));
    },
    standing: () => Promise.resolve({}),
    keep: (steps) => Promise.resolve({ line: steps.join(', '), file: 'schedules.txt' }),
    ...answers,
  };
  const session = createSession(server, ['hold', 'write ann'], (view) => views.push(view));
  await session.playAgain();
  const shown = () => session.view().played?.recording.title;
  return { session, views, asked, shown };
};

describe('a session', () => {
  it('plays each step, and takes it back', async () => {
    const { session, shown } = await start();
    expect([shown(), session.view().canUndo]).toEqual(['hold, write ann', false]);
    await session.act(2, 'pass ann ben');
    expect([shown(), session.view().canUndo]).toEqual(['hold, write ann, pass ann ben', true]);
    await session.leaveOut(0, 1);
    expect(shown()).toBe('write ann, pass ann ben');
    await session.undo();
    await session.undo();
    expect([shown(), session.view().canUndo]).toEqual(['hold, write ann', false]);
    await session.undo();
    expect(shown()).toBe('hold, write ann');
  });

  it('takes another turn from an earlier step, and compares it with the first', async () => {
    const { session, shown } = await start();
    await session.act(1, 'write ben');
    expect([shown(), session.view().beside?.label]).toEqual(['hold, write ben', 'Turn 1']);
    await session.choose(0);
    expect([shown(), session.view().beside?.label]).toEqual(['hold, write ann', 'Turn 2']);
    expect(session.view().beside?.turn).toEqual(['hold', 'write ben']);
  });

  it('plays the same steps with the reference', async () => {
    const { session, asked } = await start();
    await session.playWith('reference');
    await session.act(2, 'wait 1');
    expect(asked.slice(1)).toEqual([
      'reference: hold, write ann',
      'reference: hold, write ann, wait 1',
    ]);
    expect(session.view().beside?.label).toBe('Your code');
  });

  it('does one thing at a time: a second click while an answer is awaited is none', async () => {
    const answer = later<PlayedSchedule>();
    let isFirst = true;
    const { session, shown } = await start({
      play(steps) {
        if (!isFirst) return answer.promise;
        isFirst = false;
        return Promise.resolve(playedOf(steps));
      },
    });
    const first = session.act(2, 'pass ann ben');
    await session.act(2, 'pass ann ben');
    expect(session.view().isBusy).toBe(true);
    answer.resolve(playedOf(['the answer']));
    await first;
    expect([shown(), session.view().isBusy]).toEqual(['the answer', false]);
    expect(session.view().turns.all).toEqual([['hold', 'write ann', 'pass ann ben']]);
  });
});

describe('a saved file', () => {
  it('plays the same steps again, and says what has changed', async () => {
    let more: Partial<PlayedSchedule> = FAULT;
    const { session } = await start({ play: (steps) => Promise.resolve(playedOf(steps, more)) });
    const save = async (next: Partial<PlayedSchedule>) => {
      more = next;
      await session.playAgain();
      return session.view().notice;
    };
    expect(await save(FAULT)).toEqual({
      tone: 'calm',
      text: 'Played again with your new code: the same comes of it',
    });
    expect(await save({})).toEqual({
      tone: 'good',
      text: 'Played again with your new code: in the end every node holds every entry',
    });
    expect(await save(FAULT)).toMatchObject({ tone: 'bad' });
    expect(
      await save({ problem: { reason: 'task 07.5 is not written yet', task: '07.5' } }),
    ).toEqual({
      tone: 'calm',
      text: 'Played again with your new code: a part of it is not written yet',
    });
  });

  it('counts the steps that do not fit the new code', async () => {
    const skip = { on: 'step', step: 'skip', atMs: 0 };
    const recording = { ...playedOf([]).recording, events: [skip, skip] };
    const { session } = await start({ play: () => Promise.resolve({ recording }) });
    await session.playAgain();
    expect(session.view().notice.text).toMatch(/\. 2 steps do not fit this code$/);
  });

  it('is played after the answer that is awaited', async () => {
    const answers = [later<PlayedSchedule>(), later<PlayedSchedule>()];
    const asked: string[] = [];
    const { session, shown } = await start({
      play(steps) {
        asked.push(steps.join(', '));
        return asked.length === 1
          ? Promise.resolve(playedOf(steps))
          : answers[asked.length - 2]!.promise;
      },
    });
    const acted = session.act(2, 'wait 1');
    await session.playAgain();
    answers[0]!.resolve(playedOf(['old code']));
    answers[1]!.resolve(playedOf(['new code']));
    await acted;
    expect(asked.slice(1)).toEqual(['hold, write ann, wait 1', 'hold, write ann, wait 1']);
    expect(shown()).toBe('new code');
  });
});

describe('the checks of the lab', () => {
  it('are shown when they are known, and only for the newest code', async () => {
    const answers = [later<OpenChecks>(), later<OpenChecks>()];
    let count = 0;
    const { session } = await start({ standing: () => answers[count++]!.promise });
    await session.playAgain();
    const open = (check: string): OpenChecks => ({ failing: { check, headline: 'it fails' } });
    answers[1]!.resolve(open('07.5'));
    await answers[1]!.promise;
    answers[0]!.resolve(open('07.4'));
    await new Promise((resolve) => setImmediate(resolve));
    expect(session.view().standing).toEqual(open('07.5'));
    await session.act(2, 'wait 1');
    expect(session.view().standing).toEqual(open('07.5'));
  });
});

describe('a find', () => {
  it('is kept, and shown until the next step', async () => {
    const { session } = await start();
    await session.keep();
    expect(session.view().kept).toEqual({ line: 'hold, write ann', file: 'schedules.txt' });
    await session.act(2, 'wait 1');
    expect(session.view().kept).toBeUndefined();
  });
});

describe('the command', () => {
  it('has ended: what is there stays, and nothing more is asked', async () => {
    let count = 0;
    const { session, shown } = await start({
      play(steps) {
        count++;
        return count > 1 ? Promise.reject(new Ended('over')) : Promise.resolve(playedOf(steps));
      },
    });
    await session.act(2, 'wait 1');
    expect([shown(), session.view().end]).toEqual(['hold, write ann', 'over']);
    await session.act(2, 'wait 1');
    expect(count).toBe(2);
  });

  it('refuses something: that is said, and the next step works', async () => {
    let refuses = false;
    const { session, shown } = await start({
      play: (steps) =>
        refuses ? Promise.reject(new Error('no step')) : Promise.resolve(playedOf(steps)),
    });
    refuses = true;
    await session.act(2, 'fly');
    expect(session.view().notice).toEqual({ tone: 'bad', text: 'no step' });
    expect(session.view().turns.all).toEqual([['hold', 'write ann']]);
    refuses = false;
    await session.act(2, 'wait 1');
    expect(shown()).toBe('hold, write ann, wait 1');
  });
});
