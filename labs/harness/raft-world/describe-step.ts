/** Describes the steps of a schedule of lab 15 (Raft), in words and as events of a recording. */
import type { Pair, StepEvent } from '#reference/picture/recording.ts';
import { listed } from '#reference/picture/sentences.ts';
import { commonStepText } from '../world/steps.ts';

/** A step as a sentence without its full stop. */
export const stepText = (step: string): string => {
  const [what = '', server = 'all servers'] = step.split(' at ');
  const [verb, ...names] = what.split(' ');
  const [first, second, third] = names;
  switch (verb) {
    case 'timeout':
      return `${first} times out`;
    case 'heartbeat':
      return `a heartbeat of ${first ?? 'each leader'} is due`;
    case 'propose':
      return `${first ?? 'each server'} gets a command`;
    case 'stop':
      return `${first} crashes`;
    case 'restart':
      return `${first} restarts from what it has stored`;
    case 'split':
      return `a new partition separates ${listed(names)} from the rest`;
    case 'heal':
      return 'the network heals';
    case 'slow':
      return 'from now on messages take some time';
    case 'copy':
      return `late copies of all messages from ${first} reach ${second}`;
    case 'newest':
      return `the newest message that waits from ${first} reaches ${second}`;
    case 'exchange':
      return `messages arrive among ${listed([...names, 'the clients'])}`;
    case 'empty':
      return `a heartbeat of ${first} with prevLogIndex 0 reaches ${second}`;
    case 'pay':
      return `client ${first} asks ${server} to pay ${second} ${third}`;
    case 'read':
      return `client ${first} asks ${server} for the balance`;
    case 'retry':
      return `client ${first} asks ${server} again`;
    default:
      return commonStepText(step);
  }
};

const pairsOf = (servers: readonly string[]): readonly Pair[] =>
  servers.flatMap((left, place) => servers.slice(place + 1).map((right): Pair => [left, right]));

/** The step in words, with the connections and servers that it changes. */
export const stepEventOf = (step: string, servers: readonly string[]): StepEvent => {
  const [verb, ...names] = step.split(' ');
  const isApart = ([left, right]: Pair): boolean => names.includes(left) !== names.includes(right);
  return {
    on: 'step',
    step,
    words: stepText(step),
    ...((verb === 'split' || verb === 'heal') && {
      cut: pairsOf(servers).filter(isApart),
      mended: pairsOf(servers).filter((pair) => !isApart(pair)),
    }),
    ...(verb === 'cut' && { cut: pairsOf(names) }),
    ...(verb === 'mend' && { mended: pairsOf(names) }),
    ...(verb === 'stop' && { stopped: names }),
    ...(verb === 'restart' && { started: names }),
  };
};
