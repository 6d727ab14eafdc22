/**
 * Stretches short scenes, for the list `stretched` of a task. Scenes that people write are short, quick and polite.
 * They miss a program that gives up after a timeout, forgets by age or by count, confirms what is not yet on its disk,
 * or trips over a name. Each function here makes the scenes for one of these kinds of mistake.
 */
import { wordsIn } from '../world/schedules-file.ts';
import { withoutControl, type Scene } from './inputs.ts';
import { repeated } from './schedule.ts';

/** A scene in three parts. Its _points_ are the moments after each step of `during`. */
export interface Story {
  /** The steps that prepare the story. They may begin with the name of a cluster. */
  readonly before?: string;
  readonly during: string;
  /** The steps that show whether harm was done. */
  readonly after?: string;
}

const PAUSE = 'wait 0.1';

/** Words that every object has already, that look like other values, or that begin like `constructor`. */
const AWKWARD_NAMES = ['constructor', 'length', 'undefined', 'null', 'con'];
/** A falsy number, a negative one, and one of which three overflow 32 bits. */
const AWKWARD_NUMBERS = ['0', '-1', '999999999'];

const joined = (...parts: readonly (string | undefined)[]): Scene =>
  parts.filter(Boolean).join(', ');

/** The steps that crash these nodes, and start them again. */
export const restart = (...nodes: readonly string[]): string =>
  nodes.map((node) => `stop ${node}, restart ${node}`).join(', ');

/** One scene for each point, in which these steps come before the rest of the story. */
export const atEachPoint = ({ before, during, after }: Story, inserted: string): Scene[] =>
  wordsIn(during).map((_, at, steps) =>
    joined(before, ...steps.toSpliced(at + 1, 0, inserted), after),
  );

/** One scene for each point, at which 50 s pass before the rest arrives. */
export const withWaits = (story: Story): Scene[] => atEachPoint(story, 'wait 50');

/**
 * Like `withWaits`, with a further scene in which three hours pass at the last point. That is more than a thousand
 * retries. All that the `cutOff` nodes send or should receive in that time is lost, and they get 2 s
 * to send again.
 */
export const withLongWaits = (story: Story, cutOff: readonly string[] = []): Scene[] => [
  ...withWaits(story),
  joined(
    story.before,
    story.during,
    'wait 10800',
    ...cutOff.map((node) => `drop ${node}`),
    'wait 2',
    story.after,
  ),
];

/**
 * Repeats the steps of `during`, so that `after` can bring back a message or a question from `before`. In a second scene
 * an hour passes instead, and they are taken once, in case a node cleans up only when it has work.
 *
 * @param times how often they are repeated. Choose it so that at least a hundred operations lie in between.
 */
export const withLongHistory = ({ before, during, after }: Story, times = 100): Scene[] => [
  joined(before, repeated(times, wordsIn(during)), after),
  joined(before, 'wait 3600', during, after),
];

/**
 * The scene, with 100 ms around each delivery. Without that time, nothing would happen in it to nodes that send or reply
 * only from a timer, and they would pass it whatever their mistake.
 */
export const withPauses = (scene: Scene): Scene =>
  joined(
    ...wordsIn(withoutControl(scene)).map((step) => {
      const [, verb, nodes] = /^(round|exchange) (.*)/.exec(step) ?? [];
      if (verb) return repeated(verb === 'round' ? 2 : 5, [PAUSE, `round ${nodes}`]);
      return /^(?:pass|twice|copy) /.test(step) ? joined(PAUSE, step, PAUSE) : step;
    }),
  );

/** One scene for each point and each of these nodes, in which that node restarts there. */
export const withRestarts = (story: Story, nodes: readonly string[]): Scene[] =>
  nodes.flatMap((node) => atEachPoint(story, restart(node)));

/** The scene, in which all these nodes restart after each of its steps. */
export const withRestartsThroughout = (scene: Scene, nodes: readonly string[]): Scene =>
  joined(...wordsIn(withoutControl(scene)).flatMap((step) => [step, restart(...nodes)]));

/** One scene for each of the first actions of this node in `during`, after which it crashes. */
export const withCrashes = (
  { before, during, after }: Story,
  node: string,
  actions: number,
): Scene[] =>
  Array.from({ length: actions }, (_, at) =>
    joined(before, `trip ${node} ${at + 1}`, during, after),
  );

/** One scene for each awkward name or number, which takes the place of this last word of the requests. */
export const withAwkwardValues = (scene: Scene, value: string): Scene[] =>
  (/^\d+$/.test(value) ? AWKWARD_NUMBERS : AWKWARD_NAMES).map((awkward) =>
    joined(
      ...wordsIn(scene).map((step) =>
        /\bask /.test(step) ? step.replace(new RegExp(` ${value}$`), ` ${awkward}`) : step,
      ),
    ),
  );
