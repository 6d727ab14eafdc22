/**
 * Parses and formats a schedule for the simulator of `explore`. A lab's scenes, the `input` of a failure and
 * `schedules.txt` all use this format of one line:
 *
 *   ask ann write 5, round ann s1 s2, stop s1, calm
 *   5 replicas (seed 7): repeat 100 (ask ben read; release), copy s1 ben all
 *
 * Steps name nodes and never a type of message, so one schedule fits every design. `perform.ts` has their effects.
 */
import { sum } from '#reference/layers/shared/sum.ts';
import { contentOf, whyTooLong, wordsIn } from '../world/schedules-file.ts';
import { namesIn, operationsOf, takes, type Cluster } from './cluster.ts';
import { operationText, readOperation } from './operations.ts';

export interface Schedule {
  /** The name of its cluster. */
  readonly cluster: string;
  readonly steps: readonly string[];
  /** The seed of `host.random`. */
  readonly seed: number;
}

/** Within these limits, a run fits into the time and the memory of one input. */
const [STEPS_MAX, SECONDS_MAX, LONG_SECONDS_MAX] = [600, 60, 10_800];

/** The seconds of a wait that is longer than `SECONDS_MAX`, in which timers are late. Undefined for any other step. */
export const longWaitSecondsOf = (step: string): number | undefined => {
  const seconds = Number(/^wait (.*)/.exec(step)?.[1]);
  return seconds > SECONDS_MAX ? seconds : undefined;
};

/** The step that takes these steps `count` times. */
export const repeated = (count: number, steps: readonly string[]): string =>
  `repeat ${count} (${steps.join('; ')})`;

/** The parts of a `repeat`. Undefined for any other step. */
export const parseRepeat = (step: string): { count: number; steps: string[] } | undefined => {
  const [, count, steps] = /^repeat ([1-9]\d{0,2}) ?\(([^()]*)\)$/.exec(step) ?? [];
  return steps === undefined
    ? undefined
    : { count: Number(count), steps: steps.split(';').map((each) => each.trim()) };
};

/** The steps, with each `repeat` written out. */
export const unrolled = (steps: readonly string[]): string[] =>
  steps.flatMap((step) => {
    const repeat = parseRepeat(step);
    return repeat ? Array.from({ length: repeat.count }, () => repeat.steps).flat() : step;
  });

export const whyTooLongToPlay = (written: readonly string[]): string | undefined => {
  const count = sum(
    written.map(parseRepeat).map((repeat) => (repeat ? repeat.count * repeat.steps.length : 1)),
  );
  if (count > STEPS_MAX) return `it has ${count} steps; ${STEPS_MAX} are the most`;
  const steps = unrolled(written);
  const longSeconds = sum(steps.map((step) => longWaitSecondsOf(step) ?? 0));
  if (longSeconds > LONG_SECONDS_MAX)
    return `its long waits take ${longSeconds} s; ${LONG_SECONDS_MAX} s are the most`;
  const short = steps.filter((step) => longWaitSecondsOf(step) === undefined);
  return whyTooLong(short, STEPS_MAX, SECONDS_MAX);
};

/** The words after each verb but `ask`. `NODE` stands for the name of a node. */
const FORMS: { readonly [verb: string]: RegExp } = {
  pass: /^ NODE NODE(?: [1-9]\d*)?$/,
  round: /^ NODE(?: NODE)+$/,
  exchange: /^ NODE(?: NODE)+$/,
  release: /^$/,
  calm: /^(?: NODE)*$|^ (?:[1-9]\d|1\d\d)$/,
  lose: /^ NODE NODE(?: [1-9]\d*)?$/,
  drop: /^ NODE$/,
  twice: /^ NODE NODE(?: [1-9]\d*)?$/,
  copy: /^ NODE NODE(?: [1-9]\d*| all)?$/,
  wait: /^ \d+(?:\.\d{1,3})?$/,
  skew: /^ NODE \d{1,6}$/,
  stop: /^ NODE$/,
  restart: /^ NODE$/,
  trip: /^ NODE [1-9]\d*$/,
  'trip-at-start': /^ NODE [1-9]\d*$/,
};

/** The first words of the single steps. Tokens spell a verb by its index here. */
export const VERBS: readonly string[] = ['ask', ...Object.keys(FORMS)];

export const isStep = (cluster: Cluster, step: string): boolean => {
  const repeat = parseRepeat(step);
  if (repeat) return repeat.steps.every((each) => isStep(cluster, each));
  const [verb = '', ...words] = step.split(' ');
  if (verb === 'ask') {
    const [node = '', ...request] = words;
    const operation = readOperation(operationsOf(cluster, node), request);
    return operation !== undefined && takes(cluster, node, operation);
  }
  const names = namesIn(cluster);
  const form = words.map((word) => ` ${names.includes(word) ? 'NODE' : word.toLowerCase()}`);
  return Object.hasOwn(FORMS, verb) && FORMS[verb]!.test(form.join(''));
};

const whyNoStep = (cluster: Cluster, step: string): string => {
  const [verb, node = ''] = step.split(' ');
  if (verb === 'repeat')
    return `"${step}" is no step; write "repeat 10 (STEP; STEP)", with semicolons between its steps and a count from 1 to ${STEPS_MAX}`;
  if (/^calm \d+$/.test(step)) return `"${step}" is no step; a calm takes 10 to 199 s`;
  const examples = operationsOf(cluster, node).map(operationText);
  return verb === 'ask' && examples.length > 0
    ? `"${step}" is no request; ${node} takes those like ${examples.join(', ')}`
    : `"${step}" is no step among ${namesIn(cluster).join(', ')}; the page of lab 16 lists the steps under "Schedules", and commas separate them`;
};

/** The first cluster of a lab, and the seed 0, need not be named. */
export const lineOf = (
  clusters: readonly Cluster[],
  { cluster, steps, seed }: Schedule,
): string => {
  const text = steps.join(', ') || 'they start';
  if (cluster === clusters[0]!.name && seed === 0) return text;
  return `${cluster}${seed === 0 ? '' : ` (seed ${seed})`}: ${text}`;
};

/** A schedule, or why the line has none. */
export const readLine = (clusters: readonly Cluster[], line: string): Schedule | string => {
  const text = wordsIn(contentOf(line).toLowerCase()).join(', ');
  const [, name = clusters[0]!.name, seed = '0', rest = ''] =
    /^(?:(.*?) ?(?:\(seed (\d{1,9})\))? ?:)?(.*)$/.exec(text) ?? [];
  const cluster = clusters.find((each) => each.name === name);
  if (!cluster)
    return `"${name}" is none of ${clusters.map((each) => `"${each.name}"`).join(', ')}`;
  if (rest === '') return 'there is no step in it';
  const steps = wordsIn(rest.replace(/^ ?they start$/, ''));
  const wrong = steps.find((step) => !isStep(cluster, step));
  if (wrong === undefined)
    return (
      whyTooLongToPlay(steps) ??
      cluster.refusalOf?.(unrolled(steps)) ?? { cluster: name, steps, seed: Number(seed) }
    );
  const fitting = clusters.find((other) => steps.every((step) => isStep(other, step)));
  return fitting
    ? `"${wrong}" is no step of "${name}"; begin the line with "${fitting.name}:"`
    : whyNoStep(cluster, wrong);
};
