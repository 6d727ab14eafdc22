/**
 * The two questions of lab 03 (mailbox). In 03.8 the learner predicts each caller's answer when a handler waits for its
 * own mailbox. In 03.9 the learner writes schedules that expose two faults.
 */
import type { Check } from '#checkpoint';
import {
  comparing,
  fields,
  printed,
  witnessing,
  type Part,
} from '#labs/harness/checks/answering.ts';
import { readSteps } from '#labs/harness/checks/steps.ts';
import type { Ending } from '#given/lab-03-mailbox';
import { create } from '#reference/layers/mailbox/core.ts';
import type { Random } from '#reference/sim/random.ts';
import type { LocatedBreach } from './breach.ts';
import { breachesIn } from './laws.ts';
import { play, type Call, type Event, type Story } from './play.ts';
import { FAULTS, faulty, type Fault } from './faults.ts';
import { timeLine } from './feedback.ts';

// --- 03.8 ---------------------------------------------------------------------------------------------

interface Asked {
  readonly patienceMs: number;
  readonly postsAtMs: number;
  readonly thirdAtMs: number;
}

const THIRD_MS = 10;

const drawAsked = (random: Random): Asked => {
  const patienceMs = random.pick([200, 300, 400]);
  const postsAtMs = 10 * (1 + random.integer(5));
  return { patienceMs, postsAtMs, thirdAtMs: postsAtMs + 10 * (3 + random.integer(8)) };
};

const endingsOf = ({ patienceMs, postsAtMs, thirdAtMs }: Asked): readonly Ending[] => {
  const events = play(create, {
    placesMax: 8,
    patienceMs,
    calls: [
      { atMs: 0, workMs: postsAtMs, asks: { workMs: THIRD_MS } },
      { atMs: thirdAtMs, workMs: THIRD_MS },
    ],
  });
  // The message that came third has number 2, because the second is posted by a handler.
  return [1, 3, 2].map((message) => {
    const end = events.find((event) => event.on === 'end' && event.message === message);
    return end as unknown as Ending;
  });
};

const BECAUSE = [
  'the handler of the first message waits, and its caller waits no longer than its timeout',
  'one message at a time: the second cannot begin while the first waits for it',
  'the handler is free when the first message has got the answer to the second',
] as const;

const traceCheck: Check = comparing<Asked>({
  id: '03.8',
  verb: 'trace',
  law: 'You can say who gets which answer, and when, if a handler waits for its own mailbox',
  points: 7,
  symbol: 'trace',
  form: { '*': { as: 'string', atMs: 'number' } },
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: (asked) => [asked],
  inputText: ({ patienceMs, postsAtMs, thirdAtMs }) =>
    `timeout ${patienceMs} ms, second message at ${postsAtMs} ms, third at ${thirdAtMs} ms`,
  partsOf(asked, answer) {
    const right = endingsOf(asked);
    return (['first', 'second', 'third'] as const).map((name, index): Part => {
      const said = fields(answer[name]);
      const { as, atMs } = right[index]!;
      const isWord = said['as'] === as;
      return {
        isRight: isWord && said['atMs'] === atMs,
        diagnosis: isWord ? 'trace-time-wrong' : 'trace-answer-wrong',
        headline: isWord
          ? `The caller of the ${name} message does get ${as}, but your atMs is wrong`
          : `The caller of the ${name} message does not get the answer that you wrote`,
        saw: answer[name] === undefined ? 'nothing' : printed(answer[name]),
        expected: isWord ? 'a different value for atMs' : 'a different value for "as"',
        because:
          isWord && as === 'deadline_exceeded'
            ? `each caller waits ${asked.patienceMs} ms, counted from its own post`
            : BECAUSE[index]!,
      };
    });
  },
  question: ({ patienceMs, postsAtMs, thirdAtMs }) => ({
    lines: [
      `One mailbox, one handler. Each caller waits ${patienceMs} ms for an answer.`,
      `  0 ms: the first message comes. Its handler works for ${postsAtMs} ms.`,
      `  ${postsAtMs} ms: this handler posts the second message to the same mailbox, and waits for its answer.`,
      `  ${thirdAtMs} ms: somebody posts the third message. It needs ${THIRD_MS} ms of work.`,
      'The handler of the first message returns as soon as it has an answer to the second, whichever it is.',
      'Which answer does each of the three callers get, and when?',
    ],
  }),
  proves: 'one handler that waits for itself: only a timeout ends this deadlock',
});

// --- 03.9 ---------------------------------------------------------------------------------------------

export interface Shown {
  readonly fault: Fault;
  /** The message on which the fault must show. */
  readonly message: number;
  /** How long its caller must wait, if the fault makes it wait. */
  readonly waitsMs?: number;
}

const STEPS_MAX = 5;
const PATIENCE_MS = 100;
const STEP = /^(post|fail|wait) (\d{1,4})$/;

export const storyOf = (steps: readonly string[]): Story => {
  let atMs = 0;
  const calls: Call[] = [];
  for (const step of steps) {
    const [, verb, number] = STEP.exec(step)!;
    if (verb === 'wait') atMs += Number(number);
    else calls.push({ atMs, workMs: Number(number), isFailing: verb === 'fail' });
  }
  return { placesMax: 8, patienceMs: PATIENCE_MS, calls };
};

/** The breaches that one of the two faults can cause. */
export const harmsIn = (story: Story, events: readonly Event[]): readonly LocatedBreach[] =>
  breachesIn(story, events).filter(({ diagnosis }) =>
    ['too-late', 'begins-while-busy'].includes(diagnosis),
  );

/** How long the caller of a message waits for its answer. */
const waitOf = (events: readonly Event[], message: number): number => {
  const atOf = (on: 'post' | 'end'): number =>
    events.find((event) => event.on === on && event.message === message)?.atMs ?? Number.NaN;
  return atOf('end') - atOf('post');
};

export const playWith = (fault: string | undefined, steps: readonly string[]): readonly Event[] =>
  play(
    fault === undefined ? create : faulty(fault as Fault),
    storyOf(steps),
    fault === 'counts-from-the-begin',
  );

/** Describes the violation that the learner's steps must cause. */
const harmText = ({ message, waitsMs }: Shown): string =>
  waitsMs === undefined
    ? `message ${message} begins while the handler has another message`
    : `the caller of message ${message} waits ${waitsMs} ms for its answer`;

/** The steps in an answer, or why there are none. */
export const readSchedule = ({ fault }: Shown, answer: unknown) =>
  readSteps(answer, {
    isStep: (step): step is string => typeof step === 'string' && STEP.test(step),
    stepsMax: STEPS_MAX,
    input: fault,
    examples: '"post 30" or "wait 50"',
  });

const explainCheck: Check = witnessing<Shown, readonly string[]>({
  id: '03.9',
  verb: 'explain',
  law: 'You can show in five steps what a wrong mailbox gets wrong',
  points: 9,
  symbol: 'explain',
  subjects: 'mailboxes',
  draw: ({ own }) =>
    (Object.keys(FAULTS) as Fault[]).map((fault) => ({
      fault,
      message: 2 + own.integer(2),
      ...(fault === 'counts-from-the-begin' && {
        waitsMs: PATIENCE_MS + 10 * (1 + own.integer(8)),
      }),
    })),
  argumentsOf: ({ fault, ...asked }) => [fault, asked],
  nameOf: ({ fault }) => fault,
  read: readSchedule,
  faultsOf: ({ fault }) => ({
    shown: fault,
    hidden: Object.keys(FAULTS).filter((each) => each !== fault),
  }),
  play(_, steps, fault) {
    const events = playWith(fault, steps);
    const lines = timeLine(events);
    return {
      harms: harmsIn(storyOf(steps), events).map(({ headline }) => headline),
      outcome: 'one message at a time, and every caller is answered in time',
      trace: lines.slice(-8),
      events: lines,
    };
  },
  wish: (shown) => {
    const { fault, message, waitsMs } = shown;
    return {
      text: harmText(shown),
      isMet: (harms, steps) =>
        waitsMs === undefined
          ? harms.some((harm) => harm.startsWith(`Message ${message} begins while`))
          : waitOf(playWith(fault, steps), message) === waitsMs,
    };
  },
  question: (shown) => ({
    lines: [
      `${shown.fault}: a mailbox that ${FAULTS[shown.fault]}.`,
      `Write at most ${STEPS_MAX} steps after which ${harmText(shown)}.`,
      `In a correct mailbox, each caller waits at most ${PATIENCE_MS} ms. The messages are 1, 2, 3 in the order of the posts.`,
      'After the same steps, a correct mailbox does nothing wrong, and neither does one with the other fault.',
    ],
  }),
  proves: '2 schedules, each played on a correct mailbox and on two wrong ones',
});

export const questionChecks: readonly Check[] = [traceCheck, explainCheck];
