/**
 * Shrinks a failing schedule for the simulator of `explore`: lists shorter schedules that may fail in the same way, the
 * most promising first.
 */
import {
  longWaitSecondsOf,
  parseRepeat,
  repeated,
  whyTooLongToPlay,
  type Schedule,
} from './schedule.ts';

/** Removing single steps from a longer schedule would use up all attempts at shrinking. */
const SINGLE_CUTS_STEPS_MAX = 40;

/** The two nodes of a step that delivers one message. */
const linkOf = (step: string): readonly string[] => /^pass (\S+) (\S+)/.exec(step)?.slice(1) ?? [];

/** The indexes of the single deliveries from and to the node of this `ask`, up to its next request or crash. */
const deliveriesAfter = (steps: readonly string[], askAt: number, node: string): number[] => {
  const end = steps.findIndex(
    (step, at) => at > askAt && /^(?:ask|stop|restart) (\S+)/.exec(step)?.[1] === node,
  );
  return steps.flatMap((step, at) =>
    at > askAt && (end < 0 || at < end) && linkOf(step).includes(node) ? [at] : [],
  );
};

/** One `exchange` in place of all deliveries of a request, or one `round` in place of a few. */
const folds = (steps: readonly string[]): (readonly string[])[] =>
  steps.flatMap((ask, askAt) => {
    const [verb, node = ''] = ask.split(' ');
    if (verb !== 'ask') return [];
    const all = deliveriesAfter(steps, askAt, node);
    const fold = (step: string, places: readonly number[]): (readonly string[])[] => {
      const peers = new Set(places.flatMap((at) => linkOf(steps[at]!)));
      peers.delete(node);
      if (places.length < 2 || peers.size === 0) return [];
      const folded = [step, node, ...peers].join(' ');
      return [places.at(-1), places[0]].map((kept) =>
        steps.flatMap((each, at) => (at === kept ? [folded] : places.includes(at) ? [] : [each])),
      );
    };
    const rounds = [6, 4, 2].filter((count) => count <= all.length);
    return [
      ...fold('exchange', all),
      ...rounds.flatMap((count) => [
        ...fold('round', all.slice(0, count)),
        ...fold('round', all.slice(-count)),
      ]),
    ];
  });

/**
 * Whether this step is a `drop` between two requests to its node. It is kept, because without it old messages would
 * arrive in later rounds, and distract from the mistake.
 */
const tidies = (steps: readonly string[], at: number): boolean => {
  const [verb, node] = steps[at]!.split(' ');
  const asks = (step: string): boolean => step.startsWith(`ask ${node} `);
  return verb === 'drop' && steps.slice(0, at).some(asks) && steps.slice(at).some(asks);
};

/**
 * Returns the candidates. Removing the last step is tried before other removals, because it may be a `calm` that is not
 * needed.
 */
export const smallerSchedules = ({ cluster, steps, seed }: Schedule): Schedule[] => {
  const cuts = [2, 1].flatMap((length) =>
    steps
      .slice(length - 1)
      .flatMap((_, at) =>
        tidies(steps, at) || tidies(steps, at + length - 1) ? [] : [steps.toSpliced(at, length)],
      ),
  );
  const withoutLast = steps.length > 0 ? [steps.slice(0, -1)] : [];
  return [
    ...(seed === 0 ? [] : [{ cluster, steps, seed: 0 }]),
    ...[...withoutLast, ...folds(steps), ...cuts].map((fewer) => ({
      cluster,
      steps: fewer,
      seed,
    })),
  ];
};

/** Shorter forms of a `repeat` or a long wait. Taken again and again, they lead to about the least that fails. */
const shorterSteps = (step: string): string[] => {
  const seconds = longWaitSecondsOf(step);
  if (seconds) return [8, 2].map((divisor) => `wait ${Math.ceil(seconds / divisor)}`);
  const repeat = parseRepeat(step);
  if (!repeat) return [];
  const counts = [2, 4, 16].map((divisor) => repeat.count - Math.ceil(repeat.count / divisor));
  return [...new Set(counts)].flatMap((count) => (count > 0 ? repeated(count, repeat.steps) : []));
};

/** Removes a half, a quarter or an eighth of the steps, the later ones first. */
const blockCuts = (steps: readonly string[]): (readonly string[])[] =>
  [2, 4, 8].flatMap((parts) => {
    const length = Math.ceil(steps.length / parts);
    return Array.from({ length: parts }, (_, at) =>
      steps.toSpliced(Math.max(0, steps.length - (at + 1) * length), length),
    );
  });

/** Like `smallerSchedules`, for a schedule that may be long. What makes each attempt expensive is shortened first. */
export const smallerStretchedSchedules = (schedule: Schedule): Schedule[] => {
  const { cluster, steps, seed } = schedule;
  const shorter = steps.flatMap((step, at) =>
    shorterSteps(step).map((each) => steps.with(at, each)),
  );
  const isLong = steps.length > SINGLE_CUTS_STEPS_MAX;
  return [
    ...[...shorter, ...(isLong ? blockCuts(steps) : [])]
      .filter((fewer) => !whyTooLongToPlay(fewer))
      .map((fewer) => ({ cluster, steps: fewer, seed })),
    ...(isLong ? [] : smallerSchedules(schedule)),
  ];
};
