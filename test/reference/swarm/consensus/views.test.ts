/** Rules about earlier views and terms. Mixtures rarely reach them, so each test makes its schedule by hand. */
import { describe, expect, it } from 'vitest';
import { digestOf, type ClientRequest } from '#reference/swarm/consensus/signing.ts';
import { request, scripted, signatures, signedBy, signingOf } from './scripted.ts';

const other = signatures.request('other');
/** After this many rounds, the first time-out has ended. */
const TIMEOUT = 21;

describe('Raft', () => {
  const vote = (term: number) => ({ type: 'vote', term, isGranted: true });

  it('ignores the commit of a leader of an earlier term', () => {
    const entries = [{ term: 1, request }];
    const append = {
      type: 'append',
      term: 1,
      previous: { index: 0, term: 0 },
      entries,
      commitIndex: 1,
    };
    expect(scripted('raft').hear(0, append)).toContain('decision');
    const later = scripted('raft');
    later.wait(TIMEOUT);
    expect(later.hear(0, append)).toEqual(['append-reply']);
  });

  it.each([
    [3, ['append', 'append', 'append']],
    [2, []],
  ])('as a candidate of term 3, answers votes of term %i with %j', (term, sent) => {
    const agent = scripted('raft');
    agent.wait(2 * TIMEOUT);
    for (const voter of [0, 1]) agent.hear(voter, vote(term));
    expect(agent.wait(1)).toEqual(sent);
  });

  it.each([
    [2, ['decision']],
    [1, []],
  ])('as the leader of term 2, answers replies of term %i with %j', (term, done) => {
    const agent = scripted('raft');
    agent.wait(TIMEOUT);
    for (const voter of [0, 1]) agent.hear(voter, vote(2));
    const reply = { type: 'append-reply', term, isAccepted: true, index: 1 };
    expect([0, 1].flatMap((follower) => agent.hear(follower, reply))).toEqual(done);
  });
});

describe('PBFT', () => {
  const prepares = (view: number, proposed: ClientRequest, ...agents: number[]) =>
    signedBy(`pbft prepare ${view} ${digestOf(proposed)}`, ...agents);
  const proposal = (view: number, proposed: ClientRequest) => {
    const [signature] = prepares(view, proposed, view - 1);
    return { type: 'pre-prepare', view, request: proposed, signature };
  };

  it('prepares nothing in a view that it has left', () => {
    const agent = scripted('pbft');
    expect(agent.wait(TIMEOUT)).toEqual(['view-change']);
    expect(agent.hear(0, proposal(1, request))).toEqual([]);
  });

  it('follows a new view only if it proposes the request of the newest certificate', () => {
    const changes = [request, other, request].map((prepared, agent) => {
      const view = prepared === other ? 2 : 1;
      return {
        type: 'view-change',
        view: 3,
        prepared: { view, request: prepared, signatures: prepares(view, prepared, 0, 1, 2) },
        signature: signingOf(agent).sign(`pbft view-change 3 ${view} ${digestOf(prepared)}`),
      };
    });
    const after = (proposed: ClientRequest) =>
      scripted('pbft').hear(2, { type: 'new-view', changes, proposal: proposal(3, proposed) });
    expect([after(other), after(request)]).toEqual([['prepare'], []]);
  });
});

describe('HotStuff', () => {
  const genesis = { view: 0, branch: [], signatures: [] };
  const certificate = (phase: string, view: number, first: ClientRequest) => {
    const statement = `hotstuff ${phase} ${view} ${digestOf(first)}`;
    return { view, branch: [first], signatures: signedBy(statement, 0, 1, 2) };
  };

  it('follows only the leader', () => {
    expect(
      scripted('hotstuff').hear(1, { type: 'prepare', view: 1, justify: genesis, request }),
    ).toEqual([]);
  });

  it('does not lock by a certificate of an earlier view', () => {
    const agent = scripted('hotstuff');
    agent.wait(TIMEOUT);
    const commit = (view: number) => ({
      type: 'commit',
      view: 2,
      justify: certificate('pre-commit', view, request),
    });
    expect([agent.hear(1, commit(1)), agent.hear(1, commit(2))]).toEqual([[], ['commit-vote']]);
  });

  it('leaves its lock only for a newer certificate', () => {
    const agent = scripted('hotstuff');
    agent.hear(0, { type: 'commit', view: 1, justify: certificate('pre-commit', 1, request) });
    agent.wait(3 * TIMEOUT);
    const prepare = (justify: object) =>
      agent.hear(2, { type: 'prepare', view: 3, justify, request: other });
    expect(prepare(genesis)).toEqual([]);
    expect(prepare(certificate('prepare', 2, other))).toEqual(['prepare-vote']);
  });

  it('as a leader, does not propose again after a restart', () => {
    const leader = scripted('hotstuff', 0);
    const gather = () =>
      [1, 2].flatMap((from) => leader.hear(from, { type: 'new-view', view: 1, justify: genesis }));
    expect(gather()).toEqual(['prepare']);
    leader.restart();
    expect(gather()).toEqual([]);
  });
});
