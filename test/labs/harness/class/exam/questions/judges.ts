/**
 * Second opinions on a key of version 2. A judge of a trace returns what the lab's check finds wrong with the printed
 * boxes. A judge of flaws works out every right answer to one change in another way than the key has done.
 */
import { raftFlaws } from '#labs/harness/class/exam/questions/flaws/raft.ts';
import { registerFlaws } from '#labs/harness/class/exam/questions/flaws/register.ts';
import { TEMPLATES_1 } from '#labs/harness/class/exam/questions/questions.ts';
import { subsetsOf } from '#labs/harness/class/exam/questions/template.ts';
import { play } from '#labs/harness/raft-world/play.ts';
import { statesOf } from '#labs/harness/raft-world/states.ts';
import { SERVERS } from '#labs/harness/raft-world/step.ts';
import { entriesOf, verdictsOf } from '#labs/lab-05-mini-ledger/checks/history.ts';
import { balancesOf } from '#labs/lab-05-mini-ledger/reference/ledger.ts';
import { traceCheck as recoveryCheck } from '#labs/lab-17-two-phase-commit/checks/trace.ts';
import { traceCheck as mergeCheck } from '#labs/lab-18-crdts/checks/trace.ts';
import { create } from '#reference/layers/raft/raft.ts';
import { checkLinearizability } from '#reference/sim/linearizability/check.ts';
import { registerFrom } from '#reference/sim/linearizability/register.ts';
import { findingOf } from '../paper.ts';

const isLinearizable = (calls: readonly (readonly [string, number, number, number?])[]) =>
  checkLinearizability(
    registerFrom(0),
    calls.map(([kind, value, invokedAt, at], client) => ({
      client,
      input: kind === 'read' ? { kind } : { kind: 'write', value },
      invokedAt,
      ...(at !== undefined && { response: { output: kind === 'read' ? value : 'ok', at } }),
    })),
  ).verdict === 'linearizable';

/** Reads the bars as the sheet draws them, and tries each answer that the key lists. */
const historiesFinding = ({ figure, parts: [{ answer, alternatives }] }) =>
  figure.histories.find(({ bars }, column) => {
    const calls = bars.map(({ text, from, to }) => [
      text.split(' ')[1],
      Number(text.at(-1)),
      from,
      to,
    ]);
    const placeOf = (letter: string) => 'ABCDE'.indexOf(letter);
    return [answer.map((row) => row[column]), ...alternatives[column]].some(([verdict, text]) => {
      if (isLinearizable(calls) !== (verdict === 'yes')) return true;
      const at = placeOf(text[0]);
      if (verdict === 'no')
        return !isLinearizable(calls.with(at, calls[at].with(1, Number(text.at(-1)))));
      const order = text.split(' ').map((letter) => calls[placeOf(letter)]);
      const isInTime = order.every(([, , from], place) =>
        order.slice(place).every((later) => later[3] > from),
      );
      return (
        !isInTime || !isLinearizable(order.map(([kind, value], time) => [kind, value, time, time]))
      );
    });
  });

/** The peer's row answers the same digests with the roles exchanged. Each request ends at a counter of the merged vector. */
const digestsFinding = (check, input, [node, peer], [[merged]]) => {
  const mirrored = Object.entries(input).map(([letter, { held, claimed, fingerprints }]) => [
    letter,
    { held: claimed, claimed: held, fingerprints },
  ]);
  const column = node.findIndex((box, at) => /\d/.test(box) && /\d/.test(peer[at]));
  const ends = [node[column], peer[column]]
    .map(String)
    .sort()
    .map((request) => request.split(' ').at(-1));
  return (
    findingOf(check, input, [node]) ??
    findingOf(check, Object.fromEntries(mirrored), [peer]) ??
    (merged === `(${ends.join(', ')})` ? undefined : merged)
  );
};

export const traceFinding = (lab: string, { input, question }) => {
  const [first, second] = question.parts.map(({ answer }) => answer);
  if (lab.includes('16')) return historiesFinding(question);
  if (lab.includes('17')) return findingOf(recoveryCheck, input, first);
  if (lab.includes('18')) return findingOf(mergeCheck, input, first, second);
  const { check } = TEMPLATES_1.get(lab)!.trace;
  if (lab.includes('08')) return digestsFinding(check, input, first, second);
  if (!lab.includes('05')) return findingOf(check, input, first, second);
  // The sheet asks neither for the first two verdicts nor for the balances, which follow from the verdicts.
  const verdicts = [...verdictsOf(input).slice(0, 2), ...first[1]];
  const accepted = entriesOf(input).filter((_, place) => verdicts[place] === 'accepted');
  const balances = ['ann', 'ben', 'cleo'].map((name) => `${balancesOf(accepted).get(name) ?? 0}`);
  return findingOf(check, input, [[], verdicts], [balances]);
};

/** Each server times out among the reference's servers, which get a request that passes or fails their own test. */
const raft = ({ state: { logs, committed } }, change: string) => {
  const changed = (options) => {
    const server = create(options);
    const receive = (from, message) => {
      if (message.type !== 'RequestVote') return server.receive(from, message);
      const { log } = server.status();
      const leads = [log.at(-1)!.term - message.lastLogTerm, log.length - message.lastLogIndex];
      const lastLogTerm = raftFlaws.changes[change]!.refuses(...leads) ? 0 : Infinity;
      return server.receive(from, { ...message, lastLogTerm });
    };
    return { ...server, receive };
  };
  const electionOf = (name: string, code) => {
    const steps = [`timeout ${name}`];
    return statesOf(
      play({ size: 5, logs: Object.values(logs), steps, seed: '' }, () => ({ raft: code })),
    );
  };
  return SERVERS.filter((name) => logs[name][committed[0] - 1] !== committed[1]).flatMap((name) => {
    if (electionOf(name, create)[name]!.role === 'leader')
      return [['a correct Raft elects it too']];
    const states = electionOf(name, changed);
    const voters = SERVERS.filter((voter) => states[voter]!.votedFor === name);
    return states[name]!.role === 'leader' ? [[name, voters.join(', ')]] : [];
  });
};

/** Two reads without a network, from the printed table. */
const register = ({ state: { writes, first, hidden }, rows }, change: string) => {
  const { repliesMin, choose, repaired } = registerFlaws.changes[change]!;
  const reachable = SERVERS.filter((name) => name !== hidden);
  return subsetsOf(reachable, repliesMin).flatMap((second) => {
    const stored = rows.map(([from, value, count]) => ({
      from,
      value: +value,
      count: +count,
      writer: '',
    }));
    const values = [first.slice(0, repliesMin), second].map((names) => {
      const replies = stored
        .filter(({ from }) => names.includes(from))
        .sort((a, b) => a.count - b.count);
      const { value, count } = choose(replies);
      for (const each of repaired(replies, choose(replies)))
        if (each.count < count) Object.assign(each, { value, count });
      return value;
    });
    const isRight = isLinearizable([
      ...writes.map(({ value }, at) => ['write', value, at, at < 2 ? at : undefined]),
      ...values.map((value, at) => ['read', value, 3 + at, 3 + at]),
    ]);
    return isRight ? [] : [[second.join(', '), `ben ${values[0]}, cleo ${values[1]}`]];
  });
};

/** The event with which each change splits a payment, as chapter 18 explains it, from the cells of the printed table. */
const SPLITS = {
  forgetsDecision: (own, other) =>
    own === 'in doubt' && other === 'committed' && 'restart coordinator',
  forgetsVote: (own, _, decision, name) =>
    own === 'in doubt' && decision === 'decided commit' && `restart ${name}`,
  abortsAlone: (own, _, decision, name) =>
    own === 'in doubt' && decision === 'decided commit' && `timeout ${name}`,
  commitsAlone: (own, _, decision, name) =>
    own === 'in doubt' && decision !== 'decided commit' && `timeout ${name}`,
  presumesCommit: (own, other) =>
    own === 'in doubt' && ['aborted', 'no prepare'].includes(other) && 'restart coordinator',
  countsVotes: (_, other, decision, name) =>
    decision === `has yes of ${name}` && other === 'no prepare' && `copy yes ${name}`,
  forgetsIds: (own, _, __, name) => own === 'committed' && `copy prepare ${name}`,
  abortsEarly: () => false,
};

const commit = ({ rows }, change: string) =>
  rows.flatMap(([payment, valley, hill, decision]) =>
    [
      SPLITS[change](valley, hill, decision, 'valley'),
      SPLITS[change](hill, valley, decision, 'hill'),
    ]
      .filter(Boolean)
      .map((event) => [event, payment]),
  );

/** Whether each design has an item in the end. `own` has the updates of ann and those of ben, each as `+-`. */
const addWins = (own: string[]) => own.some((updates) => updates.endsWith('+'));
const HAS = {
  union: (own) => own.some((updates) => !updates.endsWith('-')),
  twoPhase: (own) => !own.join().includes('-'),
  lastWriter: (_, { updates }) => updates.at(-1).endsWith('add'),
  counter: (_, { updates }) =>
    updates.reduce((n, each) => n + (each.endsWith('add') ? 1 : -1), 1) > 0,
  lazyAdd: (own) => !own.join().includes('-') || own.some((updates) => /-\++$/.test(updates)),
  ownTags: (own, { adder }) => addWins(own) || own[adder === 'ann' ? 0 : 1] === '',
  replacing: addWins,
};

const set = ({ state }, change: string) => {
  const differing = state.filter((story) => {
    const own = ['ann', 'ben'].map((name) =>
      story.updates
        .filter((each) => each.startsWith(name))
        .map((each) => (each.endsWith('add') ? '+' : '-'))
        .join(''),
    );
    return HAS[change](own, story) !== addWins(own);
  });
  return differing.length > 0 ? [[differing.map(({ item }) => item).join(', ')]] : [];
};

/** The other labs have no program for their changes. `flaws/by-hand.test.ts` works them by hand. */
export const FLAW_JUDGES = {
  'lab-15-replicated-log': raft,
  'lab-16-register': register,
  'lab-17-two-phase-commit': commit,
  'lab-18-crdts': set,
};
