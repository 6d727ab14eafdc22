/**
 * Recognises digests that bring their receivers nothing new. In the picture of a run, any number of them becomes one
 * moment, whose sentence names the senders.
 */
import type { NodeState, HeldRange } from './holding.ts';
import type { Said } from './recording.ts';
import { listed } from './sentences.ts';

/** Receivers by sender. */
export type Told = ReadonlyMap<string, ReadonlySet<string>>;

/** Whether a message is a digest that lists exactly what its receiver holds. */
export const hasNoNews = ({ type, clock }: Said, receiver: NodeState | undefined): boolean => {
  if (type !== 'digest' || !clock || !receiver) return false;
  const isSame = ({ author, upTo, beyond }: HeldRange): boolean =>
    beyond.length === 0 && upTo === (Object.hasOwn(clock, author) ? clock[author] : 0);
  const known = receiver.rows.filter(({ upTo }) => upTo > 0).length;
  const claimed = Object.values(clock).filter((count) => count > 0).length;
  return known === claimed && receiver.rows.every(isSame);
};

export const withTold = (told: Told, node: string, to: string): Told =>
  new Map(told).set(node, new Set([...(told.get(node) ?? []), to]));

/** With more senders than this, their receivers are left out. */
const SENDERS_MAX = 3;

/** The sentence for such a moment. A node that sent nothing is never named as a sender. */
export const quietSentence = (told: Told, names: readonly string[]): string => {
  const senders = names.filter((name) => told.has(name));
  const isAnswered = (name: string): boolean =>
    [...told.get(name)!].every((other) => told.get(other)?.has(name));
  if (senders.every(isAnswered)) {
    return `${listed(senders)} tell each other that they hold the same.`;
  }
  if (senders.length > SENDERS_MAX) {
    return `${listed(senders)} tell other nodes that they hold the same.`;
  }
  const [first, ...others] = senders.map((name) => {
    const receivers = names.filter((other) => told.get(name)!.has(other));
    return `${name} tells ${listed(receivers)}`;
  });
  return [`${first!} that it holds the same.`, ...others.map((words) => `${words} the same.`)].join(
    ' ',
  );
};
