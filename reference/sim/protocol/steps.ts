/**
 * The steps of a run of `explore`, the simulator for any protocol, and the text that replays them:
 * `v1 936; ask a "run"; pass a c 1; stop c`. The number after the version is the seed of `host.random`. Every later
 * release reads version 1.
 */
import type { Message } from './events.ts';

/** Delivers, loses or delivers again the message with this number on a link. */
export interface Move {
  readonly verb: 'pass' | 'lose' | 'copy';
  readonly from: string;
  readonly to: string;
  readonly serial: number;
  /**
   * The message that this step moved in an earlier run. Shrinking changes the serial numbers, so the step finds its
   * message by content.
   */
  readonly like?: Message | undefined;
}

/** One choice of the scheduler. Between two steps, no code of a node runs. */
export type Step =
  | Move
  | { readonly verb: 'ask'; readonly node: string; readonly json: string }
  /** Time passes and timers run out, while messages stay in the network. */
  | { readonly verb: 'wait'; readonly ms: number }
  | { readonly verb: 'stop' | 'restart'; readonly node: string }
  /** The node will crash after this many more actions. `trip-at-start` counts from the node's first start. */
  | { readonly verb: 'trip' | 'trip-at-start'; readonly node: string; readonly actions: number }
  | {
      readonly verb: 'clock';
      readonly node: string;
      readonly aheadMs: number;
      readonly rate: number;
    }
  /** The faults end: all nodes run but those that stay `down`, all messages arrive, and the last requests are made. */
  | { readonly verb: 'calm'; readonly down: readonly string[] };

/** All that it takes to play a run again. */
export interface Replay {
  readonly seed: number;
  readonly steps: readonly Step[];
}

/** Escapes semicolons, which would end the step, and unprintable characters. JSON has them only inside strings. */
const escaped = (json: string): string =>
  json.replaceAll(
    /[;\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

const wordsOf = (step: Step): readonly (string | number)[] => {
  if ('serial' in step) return [step.from, step.to, step.serial];
  if ('actions' in step) return [step.node, step.actions];
  if (step.verb === 'ask') return [step.node, escaped(step.json)];
  if (step.verb === 'wait') return [step.ms];
  if (step.verb === 'clock') return [step.node, step.aheadMs, step.rate];
  return step.verb === 'calm' ? step.down : [step.node];
};

/** A step as its verb and its words, such as `pass a c 1`. */
export const stepText = (step: Step): string => [step.verb, ...wordsOf(step)].join(' ');

/** The text that `parseReplay` reads. */
export const replayText = ({ seed, steps }: Replay): string =>
  [`v1 ${seed}`, ...steps.map(stepText)].join('; ');

/** The option `replay` as a line of JavaScript, so that it can be pasted. */
export const replayOption = (replay: Replay): string =>
  `replay: '${replayText(replay).replaceAll(/['\\]/g, String.raw`\$&`)}'`;

/** The words after each verb. */
const FORMS: { readonly [verb in Step['verb']]: RegExp } = {
  pass: /^(\S+)\s+(\S+)\s+(\d+)$/,
  lose: /^(\S+)\s+(\S+)\s+(\d+)$/,
  copy: /^(\S+)\s+(\S+)\s+(\d+)$/,
  ask: /^(\S+)\s+(.+)$/s,
  wait: /^(\d+)$/,
  stop: /^(\S+)$/,
  restart: /^(\S+)$/,
  trip: /^(\S+)\s+([1-9]\d*)$/,
  'trip-at-start': /^(\S+)\s+([1-9]\d*)$/,
  clock: /^(\S+)\s+(\d+)\s+(\d+(?:\.\d+)?)$/,
  calm: /^(.*)$/s,
};

const parseStep = (text: string): Step => {
  const [, word = '', rest = ''] = /^(\S*)\s*(.*)$/s.exec(text)!;
  const verb = word as Step['verb'];
  const match = Object.hasOwn(FORMS, verb) ? FORMS[verb].exec(rest) : null;
  if (!match) throw new SyntaxError('no step');
  const [, first = '', second = '', third = ''] = match;
  switch (verb) {
    case 'ask':
      return { verb, node: first, json: JSON.stringify(JSON.parse(second)) };
    case 'wait':
      return { verb, ms: Number(first) };
    case 'stop':
    case 'restart':
      return { verb, node: first };
    case 'trip':
    case 'trip-at-start':
      return { verb, node: first, actions: Number(second) };
    case 'clock':
      return { verb, node: first, aheadMs: Number(second), rate: Number(third) };
    case 'calm':
      return { verb, down: first.split(/\s+/).filter(Boolean) };
    default:
      return { verb, from: first, to: second, serial: Number(third) };
  }
};

/** Throws a `SyntaxError` that names the step which it cannot read. */
export const parseReplay = (text: string): Replay => {
  const [head = '', ...parts] = text.split(';').map((part) => part.trim());
  if (/^v(?!1\b)\d+\s/.test(head))
    throw new SyntaxError('replay: a newer version of the kit wrote it. Upgrade murmuration-kit.');
  const seed = /^v1\s+(\d+)$/.exec(head)?.[1];
  if (seed === undefined)
    throw new SyntaxError(
      'replay: expected a text that begins like "v1 936;". Copy the whole of failure.replay.',
    );
  const steps = parts.filter(Boolean).map((part, place) => {
    try {
      return parseStep(part);
    } catch {
      throw new SyntaxError(
        `replay: step ${place + 1} cannot be read: ${part}. Copy the whole of failure.replay.`,
      );
    }
  });
  return { seed: Number(seed), steps };
};
