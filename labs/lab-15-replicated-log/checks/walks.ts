/**
 * Generates the random walks of lab 15 (Raft): schedules in which every message waits, and the steps deliver some of
 * them, in any order and with commands in between.
 *
 * A walk is generated without running any code, so its replay token means the same steps for every program. Uniformly
 * random steps would rarely elect a leader. A walk therefore favours one candidate and its voters at a time, and
 * sometimes returns to an earlier leader with the servers that do not know of its successor.
 */
import type { Schedule } from '#labs/harness/raft-world/run.ts';
import { CLIENTS, SERVERS } from '#labs/harness/raft-world/step.ts';
import type { Random } from '#reference/sim/random.ts';
import { ofTerm } from './scenes.ts';

export interface Walks {
  readonly runs: number;
  readonly load: 'commands' | 'clients';
}

type Terms = readonly number[];

/** A server that probably leads, or believes that it does, and the servers with which it exchanges messages. */
interface Group {
  readonly leader: string;
  readonly followers: readonly string[];
}

/** The indexes of the other servers that would vote for the candidate, given these logs. */
const votersOf = (logs: readonly Terms[], candidate: number): number[] => {
  const own = logs[candidate]!;
  const isAhead = (log: Terms): boolean =>
    ((log.at(-1) ?? 0) - (own.at(-1) ?? 0) || log.length - own.length) > 0;
  return [...logs.keys()].filter((place) => place !== candidate && !isAhead(logs[place]!));
};

const winnersOf = (logs: readonly Terms[]): number[] =>
  [...logs.keys()].filter((place) => 2 * (1 + votersOf(logs, place).length) > logs.length);

/**
 * Picks a server that can win. Usually it is the one with the oldest log, because that leader has the most to
 * overwrite.
 */
const drawWinner = (random: Random, logs: readonly Terms[]): number => {
  const votes = (place: number): number => votersOf(logs, place).length;
  const winners = random.shuffle(winnersOf(logs));
  if (random.next() < 0.7) winners.sort((left, right) => votes(left) - votes(right));
  return winners[0]!;
};

/**
 * Generates logs that a correct Raft can produce: in each term, a server that can win appends entries, and some of them
 * reach other servers.
 */
const drawLogs = (random: Random, size: number, terms: number): readonly Terms[] => {
  let logs: readonly Terms[] = Array.from({ length: size }, () => []);
  for (let term = 1; term <= terms; term++) {
    const leader = drawWinner(random, logs);
    const count = random.pick([1, 1, 1, 2, 2, 3, 8]);
    const reach = random.pick([0, 0.25, 0.5]);
    const withNew = (entries: number): Terms => [...logs[leader]!, ...ofTerm(term, entries)];
    logs = logs.map((log, place) => {
      if (place === leader) return withNew(count);
      return random.next() < reach ? withNew(1 + random.integer(count)) : log;
    });
  }
  return logs;
};

const drawSteps = (
  random: Random,
  logs: readonly Terms[],
  leaders: number,
  load: Walks['load'],
): string[] => {
  const servers: readonly string[] = SERVERS.slice(0, logs.length);
  const votesNeeded = Math.floor(servers.length / 2);
  const steps = ['hold'];
  const chance = (probability: number): boolean => random.next() < probability;
  const othersThan = (...names: readonly string[]): string[] =>
    random.shuffle(servers.filter((name) => !names.includes(name)));
  /** The payer and the payee of the last payment: only their reads can show whether it is missing. */
  let parties = random.shuffle(CLIENTS).slice(0, 2);

  const exchange = ({ leader, followers }: Group): void => {
    steps.push(`exchange ${[leader, ...followers].sort().join(' ')}`);
  };

  const command = ({ leader }: Group, isRead = chance(0.6)): void => {
    if (load === 'commands') steps.push(`propose ${leader}`);
    else {
      if (!isRead) parties = random.shuffle(CLIENTS).slice(0, 2);
      const request = isRead
        ? `read ${random.pick(parties)}`
        : `pay ${parties.join(' ')} ${1 + random.integer(4)}`;
      steps.push(`${request} at ${leader}`, `exchange ${leader}`);
    }
    // A leader is allowed to send nothing until its next heartbeat.
    if (chance(0.3)) steps.push(`heartbeat ${leader}`);
  };

  const deliver = (from: string, to: string): void => {
    const way = `${from} ${to}`;
    steps.push(
      random.pick([
        `newest ${way}`,
        `newest ${way}`,
        `newest ${way}`,
        `pass ${way}`,
        `pass ${way}`,
        `twice ${way}`,
      ]),
    );
  };

  const roundTrip = (group: Group, hasCommand = chance(0.4)): void => {
    const { leader, followers } = group;
    for (const follower of followers) deliver(leader, follower);
    if (hasCommand) command(group);
    if (chance(0.9)) for (const follower of followers) deliver(follower, leader);
  };

  const elect = (group: Group): void => {
    const { leader, followers } = group;
    steps.push(`timeout ${leader}`);
    if (chance(leaders === 1 ? 0.1 : 0.4)) return exchange(group);
    for (const voter of followers)
      steps.push(`newest ${leader} ${voter}`, `newest ${voter} ${leader}`);
  };

  const commit = (group: Group): void => {
    command(group, false);
    exchange(group);
  };

  const stray = ({ leader }: Group): void => {
    const way = random.shuffle([leader, othersThan(leader)[0]]).join(' ');
    steps.push(
      random.pick([
        `copy ${way}`,
        `copy ${way}`,
        `pass ${way}`,
        `pass ${way} ${2 + random.integer(2)}`,
      ]),
    );
  };

  const disturb = ({ leader }: Group): void => {
    const server = random.pick(servers);
    steps.push(
      random.pick([`restart ${server}`, `timeout ${server}`, `heartbeat ${leader}`, 'wait 0.1']),
    );
  };

  const withOne = ({ leader }: Group): void => {
    random.pick([roundTrip, commit])({ leader, followers: othersThan(leader).slice(0, 1) });
  };

  /** Old replies reach a leader again. */
  const echo = ({ leader, followers }: Group): void => {
    for (const other of othersThan(leader))
      if (followers.includes(other) || chance(0.6)) steps.push(`copy ${other} ${leader}`);
  };

  /** A replaced leader gets a command, and replies that are late, doubled or too few. */
  const revisit = (old: Group, { leader, followers }: Group): void => {
    const rest = { ...old, followers: othersThan(old.leader, leader, ...followers) };
    command(rest, chance(0.85));
    exchange(rest);
    echo(rest);
    if (load === 'clients') steps.push(`exchange ${old.leader}`);
  };

  /** The last entries of a leader reach one server less than a majority. Returns the servers that have them. */
  const strand = ({ leader, followers }: Group): readonly string[] => {
    const minority = { leader, followers: followers.slice(1) };
    for (let left = 1 + random.integer(4); left > 0; left--) command(minority, false);
    exchange(minority);
    if (chance(0.5))
      for (const follower of minority.followers) steps.push(`copy ${leader} ${follower}`);
    return [leader, ...minority.followers];
  };

  const moves = [command, roundTrip, roundTrip, roundTrip, withOne, stray, stray, disturb];
  const first = drawWinner(random, logs);
  const voters = random.shuffle(votersOf(logs, first)).map((place) => servers[place]!);
  let group: Group = { leader: servers[first]!, followers: voters.slice(0, votesNeeded) };
  let old: Group | undefined;
  for (let count = 1; ; count++) {
    elect(group);
    if (old && load === 'clients' && chance(0.6)) command(group, true);
    // The first round trips of a leader repair logs, so their replies are about entries of earlier terms.
    const trips = leaders === 1 ? 3 : random.integer(2);
    const busy = random.integer(2);
    for (let trip = 0; trip < trips; trip++) roundTrip(group, trip === busy);
    for (let left = random.integer(leaders === 2 ? 5 : 2); left > 0; left--)
      random.pick(moves)(group);
    if (leaders === 1) return steps;
    // Usually the second of three leaders overwrites the entries of the first, which then leads again.
    const isStranded = chance(leaders === 3 && count !== 2 ? 0.9 : 0.15);
    const ahead = isStranded ? strand(group) : [group.leader];
    if (!isStranded) {
      if (chance(0.5)) exchange(group);
      commit(group);
    }
    if (count === leaders) {
      if (isStranded) echo(group);
      else revisit(old!, group);
      return steps;
    }
    const leader = old?.leader ?? (chance(0.85) ? group.followers[0]! : random.pick(servers));
    if (leader === group.leader) steps.push(`restart ${leader}`);
    // A server from outside the group must first learn the current term.
    else if (!group.followers.includes(leader)) exchange({ leader, followers: [group.leader] });
    const others = old
      ? group.followers.filter((name) => name !== leader)
      : othersThan(leader, ...ahead);
    old = group;
    group = { leader, followers: others.slice(0, votesNeeded) };
  }
};

/** Whether a server can win although another has entries of a newer term, as in figure 8. */
const isContested = (logs: readonly Terms[]): boolean =>
  winnersOf(logs).every((place) => logs[place]!.length > 0) &&
  new Set(winnersOf(logs).map((place) => logs[place]!.at(-1))).size > 1;

const STARTS = {
  empty: (random: Random, size: number) => drawLogs(random, size, 0),
  diverged: (random: Random, size: number) => drawLogs(random, size, 1 + random.integer(4)),
  contested(random: Random, size: number): readonly Terms[] {
    for (;;) {
      const logs = drawLogs(random, size, 2 + random.integer(3));
      if (isContested(logs)) return logs;
    }
  },
};

/**
 * The kinds of walk, each with its initial logs and its number of leaders. Each list has an odd length, so a kind gets
 * both cluster sizes in turn.
 */
const KINDS = {
  commands: [
    ['contested', 1],
    ['contested', 1],
    ['diverged', 2],
    ['empty', 3],
    ['contested', 1],
    ['contested', 1],
    ['diverged', 3],
  ],
  clients: [
    ['empty', 2],
    ['empty', 2],
    ['diverged', 2],
    ['empty', 2],
    ['empty', 3],
  ],
} as const;

/** Only one in this many walks ends with a time without faults, because that costs as much as the walk itself. */
const GOAL_EVERY = 9;

export const drawWalks = (random: Random, { runs, load }: Walks): readonly Schedule[] =>
  Array.from({ length: runs }, (_, run) => {
    const size = run % 2 === 0 ? 3 : 5;
    const [start, leaders] = KINDS[load][run % KINDS[load].length]!;
    const logs = STARTS[start](random, size);
    return {
      size,
      ...(start !== 'empty' && { logs }),
      steps: drawSteps(random, logs, leaders, load),
      ...((run + 1) % GOAL_EVERY === 0 && { goal: load === 'clients' ? 'answers' : 'applied' }),
      seed: String(random.integer(1_000_000)),
    };
  });
