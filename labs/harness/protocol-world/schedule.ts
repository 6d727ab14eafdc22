/**
 * Parses and formats a schedule for the simulator of `explore`. A lab's scenes, the `input` of a failure and
 * `schedules.txt` all use this format of one line:
 *
 *   ask ann write 5, round ann s1 s2, stop s1, calm
 *   5 replicas (seed 7): ask ben read, release
 *
 * Steps name nodes and never a type of message, so one schedule fits every design. `perform.ts` has their effects.
 */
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
const [STEPS_MAX, SECONDS_MAX] = [300, 60];

export const whyTooLongToPlay = (steps: readonly string[]): string | undefined =>
  whyTooLong(steps, STEPS_MAX, SECONDS_MAX);

/** The words after each verb but `ask`. `NODE` stands for the name of a node. */
const FORMS: { readonly [verb: string]: RegExp } = {
  pass: /^ NODE NODE(?: [1-9]\d*)?$/,
  round: /^ NODE(?: NODE)+$/,
  exchange: /^ NODE(?: NODE)+$/,
  release: /^$/,
  calm: /^(?: NODE)*$/,
  lose: /^ NODE NODE(?: [1-9]\d*)?$/,
  drop: /^ NODE$/,
  twice: /^ NODE NODE(?: [1-9]\d*)?$/,
  copy: /^ NODE NODE(?: [1-9]\d*)?$/,
  wait: /^ \d+(?:\.\d{1,3})?$/,
  skew: /^ NODE \d{1,6}$/,
  stop: /^ NODE$/,
  restart: /^ NODE$/,
  trip: /^ NODE [1-9]\d*$/,
  'trip-at-start': /^ NODE [1-9]\d*$/,
};

export const VERBS: readonly string[] = ['ask', ...Object.keys(FORMS)];

export const isStep = (cluster: Cluster, step: string): boolean => {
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
      cluster.refusalOf?.(steps) ?? { cluster: name, steps, seed: Number(seed) }
    );
  const fitting = clusters.find((other) => steps.every((step) => isStep(other, step)));
  return fitting
    ? `"${wrong}" is no step of "${name}"; begin the line with "${fitting.name}:"`
    : whyNoStep(cluster, wrong);
};
