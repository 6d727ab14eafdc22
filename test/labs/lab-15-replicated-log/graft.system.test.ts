/** `npm run lab 15 graft`: three real processes keep what correct programs promise, and show what wrong ones lose. */
import { readdirSync } from 'node:fs';
import { describe, it, vi } from 'vitest';
import { stubOf, wheatsOf, withWheat } from '#labs/harness/matrix/subjects.ts';
import { temporary } from '#test/support/command.ts';
import { VARIANT } from '#test/support/variants.ts';
import { graft, LAB, mutant, verdictOf } from './cluster.ts';

// A cluster waits for timers half of the time.
vi.setConfig({ maxConcurrency: 2 });

describe.concurrent('the graft of lab 15', () => {
  it('passes the solution, and leaves no process and no file', async ({ expect }) => {
    const TMPDIR = temporary();
    const { code, out, err } = await graft('solution', { TMPDIR }).ended;
    expect(out + err).toMatch(
      /the leader s\d is killed[^]*ms after the kill[^]*has caught up[^]*all three are killed/,
    );
    expect(out).toContain('24 payments of 1: ann -8, ben -8, cleo -8, dora 24');
    expect(out).toContain('the history is linearizable: 54 operations');
    expect(code).toBe(0);
    const pids = [...out.matchAll(/ as process (\d+)/g)].map(([, pid]) => Number(pid));
    expect(pids).toHaveLength(7);
    for (const pid of pids) expect(() => process.kill(pid, 0)).toThrow('ESRCH');
    expect(readdirSync(TMPDIR).filter((name) => name.includes('graft'))).toEqual([]);
  });

  it.for(wheatsOf(LAB))('passes the wheat %s', VARIANT, async (wheat, { expect }) => {
    expect(await withWheat(LAB, wheat, verdictOf)).toBe('passes');
  });

  it('fails a mutant that forgets its vote', async ({ expect }) => {
    expect(await verdictOf(mutant('vote-in-memory'))).toContain(
      'has not stored its vote: onRequestVote',
    );
  });

  it.for([
    ['candidacy-in-memory', 'has not stored its vote: onElectionTimeout'],
    ['term-in-memory', 'has not stored its term: observeTerm'],
    ['entries-in-memory', 'has not stored its log: onAppendEntries'],
    ['leader-log-in-memory', 'has not stored its log: propose'],
    ['starts-without-vote', 'has not restored its vote: start'],
    ['starts-without-log', 'has not restored its log: start'],
    ['no-sessions', 'The history is not linearizable'],
  ] as const)('fails the mutant %s', VARIANT, async ([name, verdict], { expect }) => {
    expect(await verdictOf(mutant(name))).toContain(verdict);
  });

  it('names the first task that the stub lacks', async ({ expect }) => {
    const { code, out } = await graft(stubOf(LAB)).ended;
    expect(out).toMatch(/\n15\.1 is not written yet: \S+raft.ts:\d+\n/);
    expect(code).toBe(3);
  });
});
