/** Each algorithm sends the messages of its paper, and its bounds on faults are exact. */
import { describe, expect, it } from 'vitest';
import { ALGORITHMS, CATALOG } from '#reference/swarm/consensus/catalog.ts';
import { spreadLiars } from '#reference/swarm/consensus/faults.ts';
import { runWith } from './runs.ts';

const SIZES = Array.from({ length: 97 }, (_, index) => index + 4);
const WITH_LEADER = ['raft', 'pbft', 'hotstuff'] as const;
const BYZANTINE = ['pbft', 'hotstuff', 'gossip'] as const;

const messagesOf = (...run: Parameters<typeof runWith>) =>
  runWith(...run).rounds.map(({ messages }) => messages);

describe('the messages of one decision', () => {
  it('Raft commits after one round of AppendEntries, and the next one tells the followers (5.3)', () => {
    for (const n of SIZES) {
      const { rounds } = runWith('raft', n);
      expect(rounds.map(({ messages, decided }) => [messages, decided])).toEqual([
        [{ append: n - 1 }, 0],
        [{ 'append-reply': n - 1 }, 1],
        [{ append: n - 1 }, n],
      ]);
    }
  });

  it('PBFT multicasts a pre-prepare, a prepare of each backup, and a commit of each replica (figure 1)', () => {
    for (const n of SIZES) {
      expect(messagesOf('pbft', n)).toEqual([
        { 'pre-prepare': n - 1 },
        { prepare: (n - 1) ** 2 },
        { commit: n * (n - 1) },
      ]);
    }
  });

  it('HotStuff has four exchanges with the leader (algorithm 2)', () => {
    const types =
      'new-view prepare prepare-vote pre-commit pre-commit-vote commit commit-vote decide'.split(
        ' ',
      );
    for (const n of SIZES) {
      expect(messagesOf('hotstuff', n)).toEqual(types.map((type) => ({ [type]: n - 1 })));
    }
  });

  it('gossip opens one contact for each agent in every second round, for a logarithmic time', () => {
    for (const n of [4, 7, 31, 100]) {
      const opened = messagesOf('gossip', n).map((messages) => messages['push_pull'] ?? 0);
      expect(opened).toEqual(opened.map((_, index) => (index % 2 === 0 ? n : 0)));
      expect(opened.length).toBeLessThan(5 * Math.log2(n));
    }
  });

  it('after a silent leader, PBFT needs a square of messages more, and HotStuff a linear number', () => {
    const liars = [{ agent: 0, lie: 'silent' }] as const;
    for (const n of [7, 31]) {
      const [change, newView] = messagesOf('pbft', n, { liars }).slice(20);
      expect([change, newView]).toEqual([{ 'view-change': (n - 1) ** 2 }, { 'new-view': n - 1 }]);
      expect(runWith('hotstuff', n, { liars }).messages).toBeLessThan(9 * n);
    }
  });
});

describe.each(ALGORITHMS)('the bounds of %s', (algorithm) => {
  const brokenBy = (agents: number, count: number, lie: 'silent' | 'equivocate') =>
    runWith(algorithm, agents, { liars: spreadLiars(agents, count, lie) }).violation?.law;

  it.each([4, 7, 10, 31, 100])('are exact among %i agents', (agents) => {
    const { silentMax, liarsMax } = CATALOG[algorithm].bounds(agents);
    expect(brokenBy(agents, silentMax, 'silent')).toBeUndefined();
    expect(brokenBy(agents, silentMax + 1, 'silent')).toBe('progress');
    const allowed = algorithm === 'gossip' ? [undefined, 'progress'] : [undefined];
    expect(allowed).toContain(brokenBy(agents, liarsMax, 'equivocate'));
    expect(brokenBy(agents, liarsMax + 1, 'equivocate')).toBe('agreement');
  });
});

describe('a faulty leader', () => {
  it.each(WITH_LEADER)('is kept by %s if it is only slow', (algorithm) => {
    const [plain, slow] = [runWith(algorithm, 7), runWith(algorithm, 7, { slow: [0] })];
    expect(slow).toMatchObject({ views: 1, decisions: { 'plan 0': 7 } });
    expect(slow.rounds.length).toBeGreaterThan(plain.rounds.length);
  });

  it.each(['forge', 'bad-hash', 'flood'] as const)('that lies by %s deceives only Raft', (lie) => {
    const liars = [{ agent: 0, lie }];
    const [pbft, hotstuff, gossip] = BYZANTINE.map((each) => runWith(each, 4, { liars }).decisions);
    expect([pbft, hotstuff, gossip]).toEqual([{ 'plan 1': 3 }, { 'plan 1': 3 }, {}]);
    expect(runWith('raft', 4, { liars }).violation?.law).toBe('validity');
  });

  it.each(WITH_LEADER)(
    'of %s is followed by one that keeps a decision it has not seen',
    (algorithm) => {
      const run = runWith(algorithm, 4, { isolates: true, calmRound: 100 });
      expect(run).toMatchObject({ violation: undefined, decisions: { 'plan 0': 4 } });
      expect(run.views).toBeGreaterThan(1);
      expect(run.rounds.length).toBeLessThan(100);
    },
  );
});
