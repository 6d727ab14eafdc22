/**
 * The scenario of `npm run lab 15 graft`: clients make payments while first the Raft leader is killed, and then all
 * servers. At the end, the clients' history is checked for linearizability.
 */
import chalk from 'chalk';
import type { Operation } from '#contracts/raft.ts';
import { checkLinearizability } from '#reference/sim/linearizability/check.ts';
import { counted, listed } from '../../context/layout.ts';
import { resultText } from '../../raft-world/describe.ts';
import { historyOf, inputText, VILLAGE, witnessLines } from '../../raft-world/history.ts';
import { commandOf, nameOf, sharedLength, termAt } from '../../raft-world/run.ts';
import { CLIENTS, createClients, type Clients } from './clients.ts';
import { Ended, type Cluster, type Server, type Unstored } from './cluster.ts';
import { placeOf, whyNotStored } from './failures.ts';
import { NAMES } from './protocol.ts';

export type Say = (line: string) => void;

interface Stage {
  readonly cluster: Cluster;
  readonly clients: Clients;
  readonly say: Say;
}

/** All payments go to this account, within the credit limit, so a lost or doubled payment shows at the end. */
const PAYEE = 'dora';

const read = (account: string): Operation => ({ type: 'read', account });
const payAndRead = (from: string): readonly Operation[] => {
  const pay: Operation = { type: 'pay', from, to: PAYEE, amount: 1 };
  return [pay, read(PAYEE), pay, read(PAYEE)];
};

const TAIL_RETRIES = 20;

const LEADER = { what: 'a leader', symbol: 'onRequestVoteReply' };
const ANSWER = { what: 'an answer to a client', symbol: 'request' };

const entriesText = ({ length }: readonly unknown[]): string =>
  `${length} ${length === 1 ? 'entry' : 'entries'}`;

const backText = ({ name, child, stored }: Server): string => {
  const { term, votedFor, log } = stored!;
  const vote = votedFor === null ? 'no vote' : `vote for ${votedFor}`;
  return `${name} is back as process ${child.pid}; its file: term ${term}, ${vote}, ${entriesText(log)}`;
};

/** Returns the unpaused server with the highest term among those that consider themselves leader. */
const leaderOf = ({ running }: Cluster): Server | undefined => {
  const leaders = [...running.values()].filter(
    ({ state, isPaused }) => state.role === 'leader' && !isPaused,
  );
  return leaders.sort((left, right) => right.state.term - left.state.term)[0];
};

/** Throws if the clients' history is not linearizable. */
const judge = ({ cluster, clients: { events } }: Stage): void => {
  const history = historyOf({ events });
  const checked = checkLinearizability(VILLAGE, history);
  if (checked.verdict === 'linearizable') return;
  // Three clients need a tiny part of the checker's budget, so this would be a defect of the kit.
  if (checked.verdict === 'undecided') throw new Error('the history is too long for the checker');
  const { witness, culprit } = checked;
  const { at, output } = culprit.response!;
  const { from } = events[at] as { readonly from: string };
  const client = String(culprit.client);
  const serial = history.filter((call) => call.client === client).indexOf(culprit) + 1;
  const isFromLog = [...cluster.running.values()].some(({ state }) =>
    state.log.map(commandOf).includes(nameOf({ client, serial })),
  );
  const failure = {
    headline: `The history is not linearizable: no order explains the answer to ${client}`,
    saw: `${from} answers "${inputText(culprit)}" with ${resultText(output)}`,
    expected: 'the result that the operation has at one moment between its request and its answer',
    because: isFromLog
      ? 'a confirmed payment takes effect exactly once, and every later answer includes it'
      : `${from} answered without the log, so it cannot know what the others have committed`,
    trace: witnessLines(witness, culprit),
    place: placeOf(isFromLog ? 'apply' : 'request'),
  };
  throw new Ended({ how: 'failed', failure });
};

const nextAnswer = async ({ cluster, clients }: Stage): Promise<void> => {
  const { confirmed } = clients.counts();
  await cluster.until(ANSWER, () => clients.counts().confirmed > confirmed);
};

const allAnswers = async (stage: Stage): Promise<void> => {
  while (stage.clients.counts().open > 0) await nextAnswer(stage);
};

const confirming = async (stage: Stage, who: string): Promise<void> => {
  await allAnswers(stage);
  stage.say(`${who}: ${stage.clients.counts().confirmed} operations are confirmed`);
};

/** Kills servers, and returns the time of the kill. */
const killing = async (
  { cluster, clients, say }: Stage,
  names: readonly string[],
  who: string,
): Promise<number> => {
  const atMs = performance.now();
  say(
    chalk.bold(
      `${who} killed with SIGKILL, with ${counted(clients.counts().open, 'request')} open`,
    ),
  );
  await cluster.kill(names);
  return atMs;
};

const electing = async ({ cluster, clients, say }: Stage, killedAtMs?: number): Promise<void> => {
  const { name, state } = await cluster.until(LEADER, () => leaderOf(cluster));
  const after =
    killedAtMs === undefined
      ? ''
      : `, ${Math.round(performance.now() - killedAtMs)} ms after the kill`;
  say(`${name} leads term ${state.term}${after}`);
  clients.retry();
};

/**
 * Waits until a server has all committed entries. It compares logs, because after another election `commitIndex` need
 * not advance before the next command.
 */
const catchingUp = async ({ cluster, say }: Stage, name: string): Promise<void> => {
  const states = [...cluster.running.values()].map(({ state }) => state);
  const { log, commitIndex } = states.sort(
    (left, right) => right.commitIndex - left.commitIndex,
  )[0]!;
  const committed = log.slice(0, commitIndex);
  const copied = (): number => sharedLength(committed, cluster.running.get(name)!.state.log);
  const goal = { what: `${name} to catch up`, symbol: 'onAppendEntriesReply' };
  for (let count = copied(); count < committed.length; count = copied()) {
    await cluster.until(goal, () => copied() > count);
  }
  say(`${name} has caught up: ${entriesText(committed)}`);
};

const starting = async (stage: Stage, transport: string): Promise<void> => {
  const { cluster, clients, say } = stage;
  for (const { name, child, address } of await cluster.start(NAMES)) {
    say(
      `${name} runs as process ${child.pid}, listens at ${address!.split('/')[0]} (${transport})`,
    );
  }
  await electing(stage);
  // If the leader has appended a no-op, the clients wait until it is committed. Otherwise the write of their first
  // command would store the no-op too, and hide that the leader had not stored it.
  await cluster.until({ what: 'the first commit', symbol: 'advanceCommitIndex' }, () => {
    const state = leaderOf(cluster)?.state;
    return state && (state.commitIndex > 0 || termAt(state.log, state.log.length) !== state.term);
  });
  clients.add(payAndRead);
  await confirming(stage, `${listed(CLIENTS)} pay ${PAYEE} and read`);
};

const losingLeader = async (stage: Stage): Promise<void> => {
  const { cluster, clients, say } = stage;
  clients.add(payAndRead);
  await nextAnswer(stage);
  const { name } = await cluster.until(LEADER, () => leaderOf(cluster));
  await electing(stage, await killing(stage, [name], `the leader ${name} is`));
  await confirming(stage, 'the clients retry');
  for (const server of await cluster.start([name])) say(backText(server));
  await catchingUp(stage, name);
};

/**
 * Cuts the leader off, lets it append retries that reach no other server, and pauses it. This tail is longer than the
 * entries that replace it later, so the server must store a log that has shrunk. Returns the leader's name.
 */
const isolatingLeader = async (stage: Stage): Promise<string> => {
  const { cluster, clients, say } = stage;
  const leader = await cluster.until(LEADER, () => leaderOf(cluster));
  const { name } = leader;
  cluster.order(name, { type: 'addresses', addresses: {} });
  clients.add(payAndRead);
  for (let count = 0; count < TAIL_RETRIES; count++) clients.retry();
  cluster.order(name, { type: 'pause' });
  await cluster.until({ what: `${name} to pause` }, () => leader.isPaused);
  const { log, commitIndex } = leader.state;
  say(`${name} is cut off and paused, with ${entriesText(log.slice(commitIndex))} not committed`);
  await electing(stage);
  await confirming(stage, 'the clients retry');
  return name;
};

/**
 * Kills and restarts all servers. The one that is `behind` misses the next election, and learns the new term from an
 * AppendEntries that it must refuse. No vote and no new entry causes a write then, so the server must store the term on
 * its own. The RequestVote arrives afterwards, so it must also store its vote without a change of term.
 */
const losingAll = async (stage: Stage, behind: string): Promise<void> => {
  const { cluster, clients, say } = stage;
  clients.add(payAndRead);
  await nextAnswer(stage);
  const killedAtMs = await killing(stage, NAMES, 'all three are');
  for (const server of await cluster.start(NAMES, behind)) say(backText(server));
  await electing(stage, killedAtMs);
  await confirming(stage, 'the clients retry');
  await catchingUp(stage, behind);
};

const auditing = async (stage: Stage): Promise<void> => {
  const { clients, say } = stage;
  clients.add((client) => [read(client), read(PAYEE)]);
  await allAnswers(stage);
  const history = historyOf(clients);
  const paid = history.filter(({ input, response }) => input.type === 'pay' && response!.output.ok);
  const balances = [...CLIENTS, PAYEE].map((account) => {
    const last = history.findLast(
      ({ input }) => input.type === 'read' && input.account === account,
    );
    return `${account} ${last!.response!.output.balance}`;
  });
  say(`final reads after ${counted(paid.length, 'payment')} of 1: ${balances.join(', ')}`);
  judge(stage);
  say(
    `the history is linearizable: ${history.length} operations, ${clients.counts().retries} retries`,
  );
};

/** Runs the whole scenario. Rejects with `Ended` or `Unstored` if anything goes wrong. */
export const tell = async (cluster: Cluster, transport: string, say: Say): Promise<void> => {
  const stage = { cluster, clients: createClients(cluster), say };
  await starting(stage, transport);
  await losingLeader(stage);
  await losingAll(stage, await isolatingLeader(stage));
  await auditing(stage);
};

/** Restarts a server that was killed right after a promise which its file lacked. Rejects with what it has lost. */
export const showLoss = async (
  cluster: Cluster,
  { server, promised }: Unstored,
  say: Say,
): Promise<never> => {
  const { name } = server;
  say(chalk.bold(`${name} ${promised.act}, and is killed with SIGKILL right then`));
  const [back] = await cluster.start([name], name);
  say(backText(back!));
  const failure = whyNotStored(name, promised, back!.stored!);
  if (!failure) throw new Error(`the file of ${name} has changed after it paused`);
  throw new Ended({ how: 'failed', failure, server });
};
