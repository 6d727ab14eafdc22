/**
 * Reads and writes a schedule of lab 15 (Raft) as a line of the learner's `schedules.txt`, and as the numbers of a
 * replay token. The `input` line of a failure has the same format:
 *
 *   3 servers: timeout s1, split s1, propose s1
 *   s1 [1 2] s2 [1x5] s3 []: timeout s1, then a time without faults
 *   5 servers (check 15.3, seed 4f): wait 2
 */
import type { Kept } from '#checkpoint';
import { Fault } from '#contracts/faults.ts';
import { scheduleText } from '#labs/harness/raft-world/describe.ts';
import type { Schedule } from '#labs/harness/raft-world/run.ts';
import { CLIENTS, readStep, SERVERS } from '#labs/harness/raft-world/step.ts';
import { contentOf, inPieces, whyTooLong, wordsIn } from '#labs/harness/world/schedules-file.ts';
import { ofTerm } from './scenes.ts';
import { TASKS } from './tasks.ts';

export interface OwnSchedule extends Schedule {
  /** The id of a check. The schedule is played and judged as in that check, however much of the code is written. */
  readonly check?: string | undefined;
}

/**
 * The default seed. The scenes (fixed schedules) use it too, so a line copied from a failed scene gives the same run.
 */
export const SEED = 'scene';

/** Within these four limits, a run fits into the time and the memory that one input may use. */
const STEPS_MAX = 300;
const SECONDS_MAX = 30;
const COMMANDS_MAX = 60;
const ENTRIES_MAX = 150;

export const whyTooLongForRaft = (steps: readonly string[]): string | undefined => {
  const { length } = steps.filter((step) => /^(?:propose|pay|read|retry)/.test(step));
  return length > COMMANDS_MAX
    ? `it has ${length} commands; ${COMMANDS_MAX} are the most`
    : whyTooLong(steps, STEPS_MAX, SECONDS_MAX);
};

export const lineOf = (schedule: OwnSchedule): string => {
  const { check, seed } = schedule;
  const notes = [check && `check ${check}`, seed !== SEED && `seed ${seed}`].filter(Boolean);
  const text = scheduleText(schedule);
  return notes.length === 0 ? text : text.replace(':', ` (${notes.join(', ')}):`);
};

const LOG = /(s\d) ?\[([^\]]*)\]/g;
const TERMS = /^([1-9]\d{0,2})(?:x(\d{1,3}))?$/;

/** NaN stands for a word that is no term. */
const termsIn = (text: string): readonly number[] =>
  (text.match(/[^ ,]+/g) ?? []).flatMap((word) => {
    const [, term, count = '1'] = TERMS.exec(word) ?? [];
    return ofTerm(Number(term), Number(count));
  });

/** One leader creates all entries of a term, so they follow the same entries in every log. */
const areMatching = (logs: readonly (readonly number[])[]): boolean =>
  [...new Set(logs.flat())].every((term) => {
    const having = logs.filter((log) => log.includes(term));
    return new Set(having.map((log) => log.slice(0, log.indexOf(term)).join())).size === 1;
  });

const readCluster = (text: string): Pick<Schedule, 'size' | 'logs'> | string => {
  if (/^[3-5] servers$/.test(text)) return { size: Number.parseInt(text) };
  const found = [...text.matchAll(LOG)];
  const areInOrder = found.every(([, name], place) => name === SERVERS[place]);
  if (found.length < 3 || !areInOrder || /[^ ,]/.test(text.replaceAll(LOG, ''))) {
    return `"${text}" is no cluster of 3 to 5 servers; write "3 servers", or their logs: s1 [1 2] s2 [1] s3 []`;
  }
  const logs = found.map((each) => termsIn(each[2]!));
  if (logs.some((log) => log.length > ENTRIES_MAX))
    return `a log has at most ${ENTRIES_MAX} entries`;
  if (!logs.every((log) => log.every((term, place) => term >= (log[place - 1] ?? 1)))) {
    return 'a log lists the terms of its entries, which are 1 to 999 and never fall: [1 1 2]';
  }
  return areMatching(logs)
    ? { size: logs.length, logs }
    : 'Raft cannot produce these logs: the entries of a term must follow the same entries in each log';
};

const NOTES = /\((?:check ([\d.]+))?,? ?(?:seed (\w{1,32}))?\)/;
const ENDING = /(?:then )?a time without faults$/;

/**
 * Returns the schedule in a line, or the reason why the line is invalid. A line does not name its goal, so "a time
 * without faults" gets the simplest goal, `leader`.
 */
export const readLine = (line: string): OwnSchedule | string => {
  const text = wordsIn(contentOf(line).toLowerCase()).join(', ');
  const [before = '', after = ''] = text.includes(':') ? text.split(/:(.*)/) : ['3 servers', text];
  const cluster = readCluster(before.replace(NOTES, '').trim());
  if (typeof cluster === 'string') return cluster;
  const [, check, seed = SEED] = NOTES.exec(before) ?? [];
  if (check !== undefined && !TASKS.some(({ id }) => id === check)) {
    return `${check} is none of the checks ${TASKS[0]!.id} to ${TASKS.at(-1)!.id}`;
  }
  if (after === '') return 'there is no step in it';
  const steps = wordsIn(after.replace(ENDING, '').replace(/^ ?they start$/, ''));
  const wrong = steps.find((step) => !readStep(step, SERVERS.slice(0, cluster.size)));
  if (wrong !== undefined) {
    return `"${wrong}" is no step among ${cluster.size} servers and the clients ${CLIENTS.join(', ')}; lookup.md lists the steps, and commas separate them`;
  }
  const goal = ENDING.test(after) ? 'leader' : undefined;
  return whyTooLongForRaft(steps) ?? { ...cluster, steps, goal, seed, check };
};

/**
 * Replay tokens contain indexes into these two lists, so their order must not change. The first 16 pieces take one
 * letter each.
 */
const GOALS = [undefined, 'leader', 'lasting leader', 'logs', 'applied', 'answers'] as const;
const PIECES = [
  ' s1| s2| s3| s4| s5|, pass|, lose|, timeout|, heartbeat|, propose|, release, hold|, restart|, split| ann| ben| at',
  ', twice|, late|, cut|, mend|, stop|, heal|, hold|, release|, wait |, copy|, empty|, slow|, pay|, read|, retry',
  ' cleo| servers|: hold|: timeout|: split|check 15.|seed ',
].flatMap((pieces) => pieces.split('|'));

/** Encodes a schedule for a replay token: first its goal, then its line. */
export const written: Kept<OwnSchedule> = {
  write: (schedule) => [
    GOALS.indexOf(schedule.goal),
    ...inPieces(PIECES).write(lineOf({ ...schedule, goal: undefined })),
  ],
  read([goal = 0, ...numbers]) {
    const schedule = readLine(inPieces(PIECES).read(numbers));
    if (typeof schedule === 'string') throw new Fault('usage', 'this token holds no schedule');
    return { ...schedule, goal: GOALS[goal] };
  },
};
