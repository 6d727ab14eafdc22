/** A trace shows a message that its receiver dropped, and calls nothing else a drop. */
import { expect, it } from 'vitest';
import { linesOf } from '#labs/harness/gossip-world/describe-event.ts';
import { linesWithDrops } from '#labs/harness/gossip-world/drops.ts';
import { judgeRun } from '#labs/harness/gossip-world/laws.ts';
import { play } from '#labs/harness/gossip-world/world.ts';
import { create } from '#solutions/lab-07-gossip-sync/gossip.ts';

const GAP = ['lose ann ben', 'write ann', 'write ann'];
const LOSS = ['lose ann ben', 'write ann', 'wait 15'];
const among = (steps) => ({ names: ['ann', 'ben'], steps, seed: 'drops' });

it.each([
  ['announce', GAP, undefined, 'ben gets and does not store ann#2'],
  ['announce', ['write ann'], 'record_duplicate', 'ben drops ann#1: record_duplicate'],
  ['request', GAP, undefined, 'ann gets the request of ben, and sends no answer'],
  ['pull-response', LOSS, undefined, 'ben gets and does not store ann#1'],
  [
    'pull-response',
    LOSS,
    'response_unsolicited',
    'ben drops the answer of ann: response_unsolicited',
  ],
])('shows a dropped %s after %j, counted as %s', (type, steps, event, line) => {
  const gossip = (options) => {
    const core = create(options);
    const notes = event ? [{ effect: 'log', event }] : [];
    return {
      ...core,
      receive: (now, peer, message) =>
        message.type === type ? notes : core.receive(now, peer, message),
    };
  };
  const run = play(among(steps), () => ({ gossip }));
  const finding = judgeRun(among(steps), run, { everywhere: true });
  expect(finding.trace.map(({ text }) => text)).toContain(line);
});

it('shows no drop for a copy, or for an entry that waits', () => {
  const steps = ['twice ann ben', 'write ann', 'lose ben ann', ...GAP, 'write ann', 'wait 30'];
  const run = play(among(steps), () => ({ gossip: create }));
  expect(run.end['ben'].count).toBe(4);
  expect(linesWithDrops(run)).toEqual(linesOf(run.events));
});

it('keeps a drop that lies in the middle of a long trace', () => {
  // ben asks for the parent, and forgets the entry that came too early.
  const gossip = (options) => {
    const [core, other] = [create(options), create(options)];
    return {
      ...core,
      receive: (now, peer, message) =>
        (message.type === 'announce' ? other : core).receive(now, peer, message),
    };
  };
  const { trace } = judgeRun(
    among(GAP),
    play(among(GAP), () => ({ gossip })),
    { everywhere: true },
  );
  expect(trace.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['...', 'ben gets and does not store ann#2']),
  );
});
