/**
 * The two questions of lab 04 (rate limiting). In 04.8 the learner predicts which messages are admitted. In 04.9 the
 * learner writes schedules that expose two faulty limiters.
 */
import type { Check } from '#checkpoint';
import { TRUST_CLASSES, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { comparing, printed, witnessing, type Part } from '#labs/harness/checks/answering.ts';
import { readSteps } from '#labs/harness/checks/steps.ts';
import type { Random } from '#reference/sim/random.ts';
import { createAccount } from './accounts.ts';
import { FAULTS, limiterWith, type Fault } from './faults.ts';
import { endOf, play, timeLine, type Message, type Story } from './story.ts';
import { messagesText, rateText, timesText } from './feedback.ts';

// --- 04.8 ---------------------------------------------------------------------------------------------

interface Asked {
  readonly trust: TrustClass;
  readonly sentAtMs: readonly number[];
}

/** Whether each message is admitted; undefined if one of them may be admitted or not. */
const heardOf = ({ trust, sentAtMs }: Asked): readonly boolean[] | undefined => {
  const account = createAccount(trust);
  const heard: boolean[] = [];
  for (const atMs of sentAtMs) {
    const isHeard = account.expects(atMs);
    if (isHeard === undefined) return undefined;
    account.note(isHeard);
    heard.push(isHeard);
  }
  return heard;
};

/** Draws eight messages. Three of them arrive together after a pause, somewhere among the others. */
const drawAsked = (random: Random): Asked => {
  const trust = 'Isolated';
  for (;;) {
    const gaps = Array.from({ length: 4 }, () => random.integer(10));
    gaps.splice(random.integer(5), 0, 40 + random.integer(40), 0, 0);
    const sentAtMs = [0];
    for (const gap of gaps) sentAtMs.push(sentAtMs.at(-1)! + 10 * gap);
    const heard = heardOf({ trust, sentAtMs });
    // The question needs a message that is admitted only because the dropped message before it cost no token.
    const isCheap = (isHeard: boolean, index: number): boolean =>
      isHeard && heard![index - 1] === false && sentAtMs[index]! - sentAtMs[index - 2]! < 200;
    if (heard?.some(isCheap)) return { trust, sentAtMs };
  }
};

const traceCheck: Check = comparing<Asked>({
  id: '04.8',
  verb: 'trace',
  law: 'You can say which of eight messages are admitted',
  points: 8,
  symbol: 'trace',
  form: ['number'],
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: (asked) => [asked],
  inputText: ({ trust, sentAtMs }) => `${trust}; messages at ${sentAtMs.join(', ')} ms`,
  partsOf(asked, answer) {
    const said = Object.values(answer);
    const heard = heardOf(asked)!;
    const messages = asked.sentAtMs.map((atMs) => ({ atMs, peer: 'ann', trust: asked.trust }));
    const story: Story = { peersMax: 1, messages };
    const isList = said.every((each) => typeof each === 'number' && heard[each - 1] !== undefined);
    return [
      {
        isRight: isList && said.length > 0,
        diagnosis: 'no-list',
        headline: 'Your answer is not a list of message numbers',
        saw: printed(said),
        expected: 'a list of numbers from 1 to 8, such as [1, 2, 5]',
        because: 'the first message has number 1',
      },
      ...heard.map((isHeard, index): Part => {
        const count = messagesText(story, heard, index, asked.trust);
        return {
          isRight: said.includes(index + 1) === isHeard,
          diagnosis: isHeard ? 'trace-heard' : 'trace-refused',
          headline: `Your answer is wrong about message ${index + 1}`,
          saw: `message ${index + 1} is ${isHeard ? 'dropped' : 'admitted'}`,
          expected: `it is ${isHeard ? 'admitted' : 'dropped'}`,
          because: `with this one, ann would have ${count}`,
        };
      }),
    ];
  },
  question: ({ trust, sentAtMs }) => ({
    lines: [
      `ann is ${trust}. ${rateText(trust)}.`,
      'She has sent nothing for a long time. Now she sends eight messages:',
      ...sentAtMs.map((atMs, index) => `  message ${index + 1} at ${atMs} ms`),
      'Which of them are admitted?',
    ],
  }),
  proves: 'eight messages of one peer: dropped ones cost nothing, and a pause brings one burst',
});

// --- 04.9 ---------------------------------------------------------------------------------------------

interface Shown {
  readonly fault: Fault;
  /** The peer that must be admitted too often. */
  readonly peer: Peer;
}

const NAMES = ['ann', 'ben', 'cleo'] as const;
const STEPS_MAX = 5;
const SENDS = /^(ann|ben|cleo) sends (\d{1,2})$/;
const IS = new RegExp(`^(ann|ben|cleo) is (${TRUST_CLASSES.join('|')})$`);
const WAIT = /^wait (\d{1,5})$/;

const storyOf = (steps: readonly string[]): Story => {
  const classes = new Map<Peer, TrustClass>();
  const messages: Message[] = [];
  let atMs = 0;
  for (const step of steps) {
    const [, peer = '', count] = SENDS.exec(step) ?? [];
    const [, who = '', trust] = IS.exec(step) ?? [];
    if (trust !== undefined) classes.set(who, trust as TrustClass);
    else if (count === undefined) atMs += Number(WAIT.exec(step)![1]);
    for (let sent = 0; sent < Number(count ?? 0); sent++) {
      messages.push({ atMs, peer, trust: classes.get(peer) ?? 'Isolated' });
    }
  }
  return { peersMax: 2, messages };
};

const isStep = (step: unknown): step is string =>
  typeof step === 'string' && [SENDS, IS, WAIT].some((form) => form.test(step));

/** Describes each peer that is admitted more often than its highest class allows. */
const harmsIn = ({ messages }: Story, answers: readonly boolean[]): readonly string[] =>
  NAMES.flatMap((peer) => {
    const own = messages.flatMap((each, index) =>
      each.peer === peer ? [{ ...each, isHeard: answers[index]! }] : [],
    );
    const rank = Math.max(0, ...own.map(({ trust }) => TRUST_CLASSES.indexOf(trust)));
    const best = TRUST_CLASSES[rank]!;
    const account = createAccount(best);
    const heard: boolean[] = [];
    for (const [index, { atMs, isHeard }] of own.entries()) {
      heard.push(isHeard);
      if (account.expects(atMs) === false && isHeard) {
        return [
          `${peer} is admitted ${timesText({ peersMax: 2, messages: own }, heard, index, best)}`,
        ];
      }
      account.note(isHeard);
    }
    return [];
  });

/** How often a peer was admitted, up to the last time. */
const countOf = (story: Story, answers: readonly boolean[], peer: Peer): string => {
  const own = story.messages.flatMap((each, index) =>
    each.peer === peer && answers[index] ? [each] : [],
  );
  if (own.length === 0) return `nobody is admitted too often, and ${peer} is never admitted`;
  const rank = Math.max(...own.map(({ trust }) => TRUST_CLASSES.indexOf(trust)));
  const heard = own.map(() => true);
  const count = timesText(
    { peersMax: 2, messages: own },
    heard,
    own.length - 1,
    TRUST_CLASSES[rank]!,
  );
  return `${peer} is admitted ${count}`;
};

const explainCheck: Check = witnessing<Shown, readonly string[]>({
  id: '04.9',
  verb: 'explain',
  law: 'You can get more than your share out of a wrong limiter',
  points: 10,
  symbol: 'explain',
  subjects: 'limiters',
  draw: ({ own }) =>
    (Object.keys(FAULTS) as Fault[]).map((fault) => ({ fault, peer: own.pick(NAMES) })),
  argumentsOf: ({ fault, peer }) => [fault, { peer }],
  nameOf: ({ fault }) => fault,
  read: ({ fault }, answer) =>
    readSteps(answer, {
      isStep,
      stepsMax: STEPS_MAX,
      input: fault,
      examples: '"ann sends 3" or "wait 50"',
    }),
  faultsOf: ({ fault }) => ({
    shown: fault,
    hidden: Object.keys(FAULTS).filter((each) => each !== fault),
  }),
  play({ peer }, steps, fault) {
    const story = storyOf(steps);
    const answers = play(limiterWith(fault as Fault | undefined), story) as readonly boolean[];
    const lines = timeLine(story, answers);
    return {
      harms: harmsIn(story, answers),
      outcome: countOf(story, answers, peer),
      trace: endOf(lines),
      events: lines,
    };
  },
  wish: ({ peer }) => ({
    text: `${peer} is admitted too often`,
    isMet: (harms) => harms.some((harm) => harm.startsWith(`${peer} `)),
  }),
  question: ({ fault, peer }) => ({
    lines: [
      `${fault}: a limiter that ${FAULTS[fault]}.`,
      `Write at most ${STEPS_MAX} steps after which ${peer} was admitted too often.`,
      `Everybody is Isolated at first. ${rateText('Isolated')}.`,
      ...(fault === 'new-class-new-burst'
        ? [`${rateText('Known')}. The best class that a peer has in your steps counts.`]
        : []),
      'After the same steps, a limiter with the other fault admits nobody too often.',
    ],
  }),
  proves: '2 schedules, each played on a correct limiter and on two wrong ones',
});

export const questionChecks: readonly Check[] = [traceCheck, explainCheck];
