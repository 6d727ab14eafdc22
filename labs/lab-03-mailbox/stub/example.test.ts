/**
 * An example of your own tests. In a terminal, `npm run lab 03 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { create } from './mailbox.ts';

// A test plays the shell: it chooses each time, and calls `next` after
// everything that happens.

test('a message is begun, and its caller is told the result', () => {
  const mailbox = create(4, 100); // 4 slots, and a timeout of 100 ms
  expect(mailbox.post(0, 1)).toBe('accepted');
  expect(mailbox.next(0)).toEqual([{ begin: 1 }]);
  mailbox.done(30, 'handled');
  expect(mailbox.next(30)).toEqual([{ end: 1, as: 'handled' }]);
});

test('a caller is answered at its deadline, also after close', () => {
  const mailbox = create(4, 100);
  mailbox.post(0, 1);
  mailbox.next(0);
  mailbox.close('finish');
  expect(mailbox.next(10)).toEqual([]);
  expect(mailbox.post(20, 2)).toBe('stopped');
  expect(mailbox.next(100)).toEqual([
    { end: 1, as: 'deadline_exceeded' },
  ]);
});
