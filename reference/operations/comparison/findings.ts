/**
 * The findings of `network.compare`. A finding has the records that one side lacks, the first cause that this node can
 * know, and the command to type next.
 */
import { ledgerTopic, type Did, type Topic } from '#contracts/identifiers.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import type { Node } from '#contracts/node.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { quoted } from '#reference/terminal/text.ts';
import { capital } from '#reference/terminal/words.ts';
import { nameOf } from '../shared/people.ts';

export type Cause =
  | 'no_link'
  | 'another_network'
  | 'not_subscribed'
  | 'not_permitted'
  | 'waiting'
  | 'in_quarantine'
  | 'rate_limit'
  | 'fork'
  | 'unknown';

export interface Finding {
  readonly cause: Cause;
  /** The facts behind the cause, and what this node cannot know. */
  readonly reason: string;
  /** The words after `npm run node` that help on this node. */
  readonly here?: string | undefined;
  /** The words that help on the node of `peer`, or on that of the payer if there is no `peer`. */
  readonly there?: string | undefined;
  readonly peer?: Did | undefined;
  readonly topic?: string | undefined;
  /** The side that lacks the records in `gaps`. */
  readonly behind?: 'peer' | 'self' | undefined;
  readonly gaps?: readonly SequenceRange[] | undefined;
}

/** Whether a finding says that this node lacks a record. */
export const isInGap = (
  { behind, gaps = [] }: Finding,
  { author, sequence }: Pick<SignedRecord, 'author' | 'sequence'>,
): boolean =>
  behind === 'self' &&
  gaps.some((gap) => gap.author === author && gap.from <= sequence && sequence <= gap.to);

export const nameIn = (node: Node, did: Did): string => nameOf(did, node.network.genesis);

export const currencyIn = (ledger: Topic): string => ledger.slice(ledgerTopic('').length);

/** `ann#3` is the third record of ann in a topic. */
export const labelOf = (
  node: Node,
  { author, sequence }: Pick<SignedRecord, 'author' | 'sequence'>,
): string => `${nameIn(node, author)}#${sequence}`;

/** The options of `compare`. The command would mistake a person with one of these names for the option. */
const OPTIONS = ['all', 'currency', 'data', 'entry', 'help', 'json', 'topic'];

/** A person's name as it must be typed in a command. */
export const typedName = (node: Node, did: Did): string => {
  const name = nameIn(node, did);
  return quoted(OPTIONS.includes(name) ? capital(name) : name);
};

/** A finding as JSON, with names and whole commands. */
export const findingView = (node: Node, finding: Finding) => {
  const { cause, reason, here, there, peer, topic = null, behind = null, gaps = [] } = finding;
  return {
    cause,
    reason,
    peer: peer === undefined ? null : nameIn(node, peer),
    topic,
    behind,
    gaps: gaps
      .map(({ author, from, to }) => ({ author: nameIn(node, author), from, to }))
      .sort((left, right) => (left.author < right.author ? -1 : 1)),
    command: here === undefined ? null : `npm run node ${here}`,
    commandThere: there === undefined ? null : `npm run node ${there}`,
  };
};
