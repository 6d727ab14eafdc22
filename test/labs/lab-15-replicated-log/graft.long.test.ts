/** `npm run lab 15 graft`: what a learner reads if the code, the disk or the command itself does not go on. */
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { ROOT, temporary, until } from '#test/support/command.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { edited, graft, mutant, verdictOf } from './cluster.ts';

/** The solution, whose leader does this when it gets a command. */
const proposing = (text: string): string =>
  edited(inFile('raft.ts')('    log.push({', `${text}; log.push({`));

it('passes the reference', async () => {
  const folder = edited([]);
  cpSync(join(ROOT, 'reference/layers/raft'), folder, { recursive: true });
  expect(await verdictOf(folder)).toBe('passes');
});

it('passes a leader that prints, and sends to all after every reply', async () => {
  const edits = inFile('raft.ts')(
    'return onAppendEntriesReply(from, message);',
    "console.log(message); return [...onAppendEntriesReply(from, message), ...(role === 'leader' ? peers.map(replicate) : [])];",
  );
  expect(await verdictOf(edited(edits))).toBe('passes');
});

it('fails a server that stores its vote only together with a new term', async () => {
  const edit = inFile('raft.ts');
  const folder = edited([
    ...edit(
      '[store(), restartElectionTimer(), reply(true)]',
      '[restartElectionTimer(), reply(true)]',
    ),
    ...edit(
      '[...observeTerm(message.term), ...handle(from, message)]',
      'message.term > currentTerm ? [...observeTerm(message.term), ...handle(from, message), store()] : handle(from, message)',
    ),
  ]);
  expect(await verdictOf(folder)).toContain('has not stored its vote');
});

it('ends a cluster that is stuck', async () => {
  expect(await verdictOf(mutant('leader-does-not-count'))).toMatch(
    /waited \d+ s for an answer to a client/,
  );
});

it.each([
  [
    'vote-in-memory',
    /votes for s\d in term \d+, and is killed[^]*saw .*votedFor null\n[^]*where .*raft.ts:\d+ +onRequestVote\n +next/,
  ],
  ['no-op-in-memory', /has not stored its log/],
  ['vote-stores-no-log', /overwrites its file[^]*has not stored its log/],
  ['no-sessions', /not linearizable[^]*\|\.* \w+: .* <- no order\n +where .*service.ts/],
])('explains the mutant %s', async (name, words) => {
  expect(await graft(mutant(name)).ended).toEqual({
    code: 1,
    err: '',
    out: expect.stringMatching(words),
  });
});

it.each([
  [
    "console.log('hello'); throw new TypeError('no')",
    /raft.ts:\d+ throws TypeError: no\ns\d printed:\n +hello\n/,
  ],
  ['while (true) {}', /raft.ts:\d+ propose was still running after 2 s/],
  ['return [7]', /cannot use\n +saw +request\(\)\[0\] is 7/],
  [
    "return Array.from({ length: 3000 }, (_, id) => send(peers[0], { type: 'Ping', id }))",
    /floods the network/,
  ],
])('explains code that does: %s', async (text, words) => {
  expect(await graft(proposing(text)).ended).toEqual({
    code: 1,
    err: '',
    out: expect.stringMatching(words),
  });
});

it('slows the timers down if a write takes as long as an election timeout', async () => {
  const preload = join(temporary(), 'slow-disk.cjs');
  writeFileSync(
    preload,
    `const { promises } = require('node:fs');
    const { rename } = promises;
    if (process.send) promises.rename = (from, to) => require('node:timers/promises').setTimeout(500).then(() => rename(from, to));`,
  );
  const { child, out, ended } = graft('solution', { NODE_OPTIONS: `--require "${preload}"` });
  await until('answers', () => out().includes('are confirmed') || undefined);
  child.kill();
  expect((await ended).out).toContain('timers now take 2 times as long');
});

it('does not blame the code for a full disk', async () => {
  const preload = join(temporary(), 'full-disk.cjs');
  writeFileSync(
    preload,
    `if (process.send) require('node:fs').promises.rename = () => Promise.reject(new Error('ENOSPC: no space left on device'));`,
  );
  const { code, err } = await graft('solution', { NODE_OPTIONS: `--require "${preload}"` }).ended;
  expect(err.replaceAll('\n', ' ')).toMatch(/Your code is not the cause.*the disk is full/);
  expect(code).toBe(4);
});

it.each([
  ['Ctrl-C', -1, 'SIGINT', 130],
  ['a kill of the command alone', 1, 'SIGKILL', 137],
])('leaves no process after %s', async (_, sign, signal, code) => {
  const TMPDIR = temporary();
  const { child, out, ended } = graft('solution', { TMPDIR });
  await until('a leader', () => out().includes('leads term') || undefined);
  process.kill(sign * child.pid!, signal);
  expect(await ended).toMatchObject({ code, err: '' });
  for (const [, pid] of out().matchAll(/ as process (\d+)/g)) {
    await vi.waitFor(
      () => expect(() => process.kill(Number(pid), 0)).toThrow('ESRCH'),
      DEADLINE_MS,
    );
  }
  // After SIGKILL, a server that hangs or is slow cannot remove the folder.
  const left = readdirSync(TMPDIR).filter((name) => name.includes('graft'));
  expect(signal === 'SIGINT' ? left : []).toEqual([]);
});

it('fails a follower that stores its log only when it grows', async () => {
  const folder = edited([
    {
      file: 'raft.ts',
      find: 'log = [...log.slice(0, prev',
      replace: 'const { length } = log; log = [...log.slice(0, prev',
    },
    {
      file: 'raft.ts',
      find: 'effects.push(store());',
      replace: 'if (log.length > length) effects.push(store());',
    },
  ]);
  expect(await verdictOf(folder)).toContain('has not stored its log: onAppendEntries');
});

it('says so if it does not reach a mistake that a check finds', async () => {
  const { out } = await graft(mutant('figure-8')).ended;
  expect(out).toMatch(/did not reach the mistake that 15\.9 finds\n +next +npm run lab 15/);
});
