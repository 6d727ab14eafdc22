/** What a learner wrote becomes a whole mailbox of the node, and behaves like one. */
import { describe, expect, it } from 'vitest';
import type { MessageEnding } from '#contracts/mailbox.ts';
import type { CreateQueue, Effect } from '#given/lab-03-mailbox';
import { adapter } from '#labs/lab-03-mailbox/adapter.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';
import { create as solution } from '#solutions/lab-03-mailbox/mailbox.ts';

interface Job {
  readonly name: string;
  readonly workMs: number;
  readonly isFailing?: boolean;
}

/** A mailbox around this queue, in virtual time. */
const rig = (create: CreateQueue, lengthMax = 4) => {
  const clock = createScheduler(0);
  const begun: string[] = [];
  const endings: (readonly [string, MessageEnding, unknown])[] = [];
  const mailbox = adapter({ mailbox: { create } }).mailbox!<Job>({
    lengthMax,
    deadline: { ms: 100, after: clock.after, now: clock.now },
    async handle({ name, workMs, isFailing = false }) {
      begun.push(name);
      await new Promise<void>((resolve) => void clock.after(workMs, resolve));
      if (isFailing) throw new Error(`no ${name}`);
    },
    ended: ({ name }, ending, error) =>
      endings.push([name, ending, error instanceof Error ? error.message : error]),
  });
  /** Runs virtual time until nothing is left to do. */
  const settle = async (): Promise<void> => {
    do await new Promise((resolve) => setImmediate(resolve));
    while (clock.step());
  };
  return { mailbox, begun, endings, settle };
};

describe('a mailbox with the queue of a learner', () => {
  it('gives each message to the handler, and each caller its own answer', async () => {
    const { mailbox, begun, endings, settle } = rig(solution);
    mailbox.post({ name: 'rent', workMs: 10 });
    mailbox.post({ name: 'bread', workMs: 10, isFailing: true });
    mailbox.post({ name: 'milk', workMs: 200 });
    await settle();
    expect(begun).toEqual(['rent', 'bread', 'milk']);
    expect(endings).toEqual([
      ['rent', 'handled', undefined],
      ['bread', 'failed', 'no bread'],
      ['milk', 'deadline_exceeded', undefined],
    ]);
    expect(mailbox.length).toBe(0);
  });

  it('refuses, stops and gives up as the queue says', async () => {
    const { mailbox, endings, settle } = rig(solution, 1);
    expect(mailbox.post({ name: 'rent', workMs: 10 })).toBe('accepted');
    expect(mailbox.post({ name: 'bread', workMs: 10 })).toBe('full');
    const isOver = mailbox.abort();
    expect(mailbox.post({ name: 'milk', workMs: 10 })).toBe('stopped');
    await settle();
    await isOver;
    expect(endings).toEqual([['rent', 'aborted', undefined]]);
  });

  it('tells a caller once, also if the queue says it twice', async () => {
    const twice: CreateQueue = (placesMax, patienceMs) => {
      const queue = solution(placesMax, patienceMs);
      const doubled = (effect: Effect): readonly Effect[] =>
        'end' in effect ? [effect, effect] : [effect];
      return { ...queue, next: (now) => queue.next(now).flatMap(doubled) };
    };
    const { mailbox, endings, settle } = rig(twice);
    mailbox.post({ name: 'rent', workMs: 10 });
    await settle();
    expect(endings).toEqual([['rent', 'handled', undefined]]);
  });
});
