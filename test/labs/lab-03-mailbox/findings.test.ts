/** The checks keep the promises of the lab page, and a finding says only what happened. */
import { expect, it } from 'vitest';
import type { Finding } from '#checkpoint';
import type { CreateQueue, Effect } from '#given/lab-03-mailbox';
import { checkpoint } from '#labs/lab-03-mailbox/checkpoint.ts';
import { pictures } from '#labs/lab-03-mailbox/pictures/pictures.ts';
import { create as solution } from '#solutions/lab-03-mailbox/mailbox.ts';
import { checkOf, firstFinding, inputsOf } from '../lab-01-content-address/first-finding.ts';

/** The finding for the solution, if the result of its `next` is changed in this way. */
const findingWith = (
  id: string,
  change: (effects: readonly Effect[]) => readonly unknown[],
  isChosen?: (input: object) => boolean,
): Finding | undefined => {
  const create = (capacity: number, timeoutMs: number): object => {
    const queue = solution(capacity, timeoutMs);
    return { ...queue, next: (now: number) => change(queue.next(now)) };
  };
  return firstFinding(checkpoint, id, { mailbox: { create } }, isChosen);
};

it('calls every mailbox of 03.1 as the shell would, also one that begins nothing', () => {
  const broken = new Set<string>();
  const create: CreateQueue = () => {
    let posted = 0;
    let lookedAt = -1;
    const waiting: number[] = [];
    return {
      post(now, message) {
        if (message !== ++posted) broken.add('messages are 1, 2, 3');
        if (now === lookedAt) broken.add('all posts of one moment come before next');
        waiting.push(message);
        return 'accepted';
      },
      done: () => void broken.add('done comes after a begin'),
      close() {},
      next(now) {
        lookedAt = now;
        return waiting.splice(0).map((end) => ({ end, as: 'deadline_exceeded' }));
      },
    };
  };
  const check = checkOf(checkpoint, '03.1');
  for (const story of inputsOf(check)) check.observe({ mailbox: { create } }, story);
  expect([...broken]).toEqual([]);
});

it('lets next list a begin before the timeout of an earlier message', () => {
  expect(findingWith('03.5', (effects) => effects.toReversed())).toBeUndefined();
});

it.each([
  [{ begin: Number.NaN }, 'begin NaN'],
  [{ begin: -0 }, 'begin -0'],
  [{ begin: undefined }, '[{"begin":undefined}]'],
])('shows the effect %o as it was made', (effect, saw) => {
  expect(findingWith('03.1', () => [effect])?.saw).toBe(saw);
});

it.each([
  ['begin', 'never-begins'],
  ['end', 'no-answer-after-the-work'],
])('does not ask a mailbox without the effect %s to shed more', (field, diagnosis) => {
  const without = (effects: readonly Effect[]) => effects.filter((effect) => !(field in effect));
  expect(findingWith('03.7', without, (input) => 'messages' in input)).toMatchObject({ diagnosis });
});

it('marks the moment at which a schedule breaks the mailbox with the other fault', () => {
  const asked = { fault: 'counts-from-the-begin', message: 2, waitsMs: 180 };
  const steps = ['post 150', 'wait 10', 'post 40', 'wait 500', 'post 1'];
  const finding = checkOf(checkpoint, '03.9').judge(asked, steps);
  expect(finding?.diagnosis).toBe('witness-of-two-faults');
  expect(pictures.checks['03.9']!.draw(asked, steps, finding)).toMatchObject([
    {
      rows: expect.arrayContaining([
        expect.objectContaining({
          time: '100 ms',
          text: 'begin 2 (40 ms of work)',
          wrong: 'expected: no failure on mailboxes with begins-too-early',
        }),
      ]),
    },
  ]);
});
