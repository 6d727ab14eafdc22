/**
 * Generates random schedules with faults for the checks of lab 15 (Raft). Jepsen calls the source of its faults a
 * nemesis.
 *
 * Uniformly random steps rarely make logs diverge, so a schedule consists of episodes: a new leader is elected, and is
 * often cut off with a minority while it still gets commands.
 */
import type { Goal, Schedule } from '#labs/harness/raft-world/run.ts';
import { CLIENTS, SERVERS } from '#labs/harness/raft-world/step.ts';
import type { Random } from '#reference/sim/random.ts';

export interface Nemesis {
  readonly runs: number;
  readonly load?: 'commands' | 'clients';
  readonly restarts?: boolean;
  /** Whether messages also arrive late or twice. */
  readonly echoes?: boolean;
  readonly goal?: Goal;
}

const EPISODES = 4;

const drawRequest = (random: Random, leader: string): string => {
  const [client, payee] = random.shuffle(CLIENTS);
  const request =
    random.next() < 0.6 ? `pay ${client} ${payee} ${1 + random.integer(9)}` : `read ${client}`;
  return random.next() < 0.5 ? request : `${request} at ${leader}`;
};

const drawEpisode = (
  random: Random,
  servers: readonly string[],
  { load, restarts, echoes }: Nemesis,
): string[] => {
  const order = random.shuffle(servers);
  const leader = order[0]!;
  const minority = Math.floor(servers.length / 2);
  const split = (count: number): string => `split ${order.slice(0, count).sort().join(' ')}`;
  const way = (): string => {
    const other = random.pick([...order.slice(1), ...(load === 'clients' ? CLIENTS : [])]);
    return random.shuffle([leader, other]).join(' ');
  };
  const work = (): string[] => {
    if (!load) return [random.pick(['heartbeat', `timeout ${random.pick(servers)}`])];
    return [load === 'clients' ? drawRequest(random, leader) : 'propose', 'heartbeat'];
  };
  const faults: (() => string[])[] = [
    () => [split(1 + random.integer(minority))],
    () => [split(minority)],
    () => [`lose ${way()}`],
    () => [`wait 0.${1 + random.integer(7)}`],
  ];
  if (restarts) faults.push(() => [`restart ${random.pick(servers)}`]);
  if (echoes) {
    faults.push(
      () => [`copy ${way()}`],
      () => [`twice ${way()}`],
      () => ['hold', ...work(), `pass ${way()}`, ...work(), `lose ${way()}`, 'release'],
    );
  }
  // The server times out twice: if it has missed a term, it learns of that term in its first attempt.
  const election = [
    random.pick(['heal', split(minority + 1)]),
    `timeout ${leader}`,
    `timeout ${leader}`,
  ];
  return [...election, ...random.pick(faults)(), ...work(), ...random.pick(faults)(), ...work()];
};

export const drawSchedules = (random: Random, nemesis: Nemesis): readonly Schedule[] =>
  Array.from({ length: nemesis.runs }, (_, run) => {
    const size = [3, 5, 3, 4][run % 4]!;
    const episodes = Array.from({ length: EPISODES }, () =>
      drawEpisode(random, SERVERS.slice(0, size), nemesis),
    );
    const { goal } = nemesis;
    return {
      size,
      steps: episodes.flat(),
      ...(goal && { goal }),
      seed: String(random.integer(1_000_000)),
    };
  });
