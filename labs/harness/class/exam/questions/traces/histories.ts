/**
 * The exam question on linearizability, for lab 16 (a replicated register). It shows three histories of a register,
 * which the kit's linearizability checker judges.
 */
import { checkLinearizability, type Operation } from '#reference/sim/linearizability/check.ts';
import { registerFrom, type RegisterCall } from '#reference/sim/linearizability/register.ts';
import type { Random } from '#reference/sim/random.ts';
import { chip, numbered, ordersOf, timeline, type Drawer } from '../template.ts';

const LETTERS = ['A', 'B', 'C', 'D', 'E'];
const ANSWERS_MAX = 2;

/** A completed operation. Its field `client` holds the letter that the operation has on the sheet. */
type Call = Required<Operation<RegisterCall<number>, number | 'ok' | 'fail'>>;
export type History = readonly Call[];

const isLinearizable = (history: History): boolean =>
  checkLinearizability(registerFrom(0), history).verdict === 'linearizable';

const isRead = ({ input }: Call): boolean => input.kind === 'read';
const valueOf = ({ input, response }: Call): number =>
  'value' in input ? input.value : Number(response.output);

/** Generates a history of two writes and three reads. No two invocations or responses have the same time. */
const drawHistory = (random: Random): History => {
  const written = random.shuffle([1, 2, 3, 4, 5, 6, 7, 8, 9]).slice(0, 2);
  const spans = LETTERS.map((_, place) => [place - 2 * random.next(), place + 2 * random.next()]);
  const times = spans.flat().sort((a, b) => a - b);
  const writes = random.shuffle([...written, undefined, undefined, undefined]);
  return spans
    .map((span) => span.map((time) => times.indexOf(time)))
    .sort(([a], [b]) => a! - b!)
    .map(([from, to], place): Call => {
      const value = writes[place];
      return {
        client: LETTERS[place]!,
        input: value ? { kind: 'write', value } : { kind: 'read' },
        invokedAt: from!,
        response: { output: value ? 'ok' : random.pick([0, ...written]), at: to! },
      };
    });
};

/** Every order that respects real time, and in which a single copy gives these answers. */
const linearizationsOf = (history: History): readonly string[] =>
  ordersOf(history, (call, earlier) => earlier.response.at < call.invokedAt)
    .filter((order) =>
      isLinearizable(
        order.map((call, at) => ({ ...call, invokedAt: at, response: { ...call.response, at } })),
      ),
    )
    .map((order) => order.map(({ client }) => client).join(' '));

/** Every way to make the history linearizable by changing the value of one read. */
const correctionsOf = (history: History): readonly string[] =>
  history.flatMap((call, place) =>
    [0, ...history.filter((each) => !isRead(each)).map(valueOf)]
      .filter(
        (output) =>
          isRead(call) &&
          isLinearizable(history.with(place, { ...call, response: { ...call.response, output } })),
      )
      .map((output) => `${call.client} reads ${output}`),
  );

/** Every sheet has a history of each kind. In `conflict`, each read is right alone, but not all of them together. */
const KINDS = ['linearizable', 'wrong read', 'conflict'] as const;
type Kind = (typeof KINDS)[number];

const isRightAlone = (history: History, read: Call): boolean =>
  isLinearizable(history.filter((call) => call === read || !isRead(call)));

const kindOf = (history: History): Kind => {
  if (isLinearizable(history)) return 'linearizable';
  return history.filter(isRead).every((read) => isRightAlone(history, read))
    ? 'conflict'
    : 'wrong read';
};

interface Judged {
  readonly history: History;
  readonly kind: Kind;
  readonly answers: readonly string[];
}

const drawJudged = (random: Random, kind: Kind): Judged => {
  for (;;) {
    const history = drawHistory(random);
    if (kindOf(history) !== kind) continue;
    const answers = kind === 'linearizable' ? linearizationsOf(history) : correctionsOf(history);
    const isTrivial = answers.includes(LETTERS.join(' '));
    if (!isTrivial && answers.length > 0 && answers.length <= ANSWERS_MAX)
      return { history, kind, answers };
  }
};

const reasonOf = ({ history, kind }: Judged): string => {
  if (kind === 'linearizable') return 'In this order, each read returns the last write before it.';
  if (kind === 'conflict') return 'Each read alone is possible, but no order explains all three.';
  const read = history.find((call) => isRead(call) && !isRightAlone(history, call))!;
  return `At no moment during ${read.client} can the register have the value ${valueOf(read)}.`;
};

export const histories: Drawer = (random) => {
  const judged = random.shuffle(KINDS).map((kind) => drawJudged(random, kind));
  const columns = numbered('history', judged.length);
  const verdicts = judged.map(({ kind }) => (kind === 'linearizable' ? 'yes' : 'no'));
  return {
    input: judged,
    question: {
      title: 'Is it linearizable?',
      minutes: 8,
      paragraphs: [
        'Each history is that of one register, which begins at 0. Each bar is one operation, from its invocation to its response, and has a client of its own. Time goes to the right. “read 4” is a read that returned 4.',
      ],
      figure: {
        kind: 'histories',
        histories: judged.map(({ history }, place) => ({
          title: columns[place]!,
          bars: history.map((call) => ({
            text: `${call.client}: ${call.input.kind} ${valueOf(call)}`,
            from: call.invokedAt,
            to: call.response.at,
          })),
        })),
      },
      parts: [
        {
          ask: 'If a history is linearizable, show why: write its five letters in an order that explains it. If it is not, correct it: name one read, and another value with which that read makes the history linearizable.',
          points: 6,
          columns,
          rows: ['linearizable?', 'order or correction'],
          answer: [verdicts, judged.map(({ answers }) => answers[0]!)],
          alternatives: judged.map(({ answers }, place) =>
            answers.slice(1).map((answer) => [verdicts[place]!, answer]),
          ),
          marking: '2 points for each correct column. No other answer is right.',
        },
      ],
      run: timeline(
        'The verdicts of the checker.',
        ['why'],
        judged.map((each, place) => ({ text: columns[place]!, states: [chip(reasonOf(each))] })),
      ),
    },
  };
};
