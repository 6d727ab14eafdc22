/**
 * Writes and parses the rule of a private topic, which states who opened the topic and who may read it.
 *
 * Nodes identify the topic by a hash that includes the opener. So only reader lists that this opener has signed are
 * valid. A list is an ordinary note in the topic, with the rule as its text.
 */
import * as z from 'zod';
import type { Content } from '#contracts/content.ts';
import {
  DID_PATTERN,
  type Did,
  type Json,
  type NetworkId,
  type Topic,
} from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { isReserved, READERS_MAX, TOPIC_PATTERN } from '#contracts/topics.ts';

/** The values that are hashed, with the id of the network, into the name of a private topic between nodes. */
export interface Origin {
  readonly opener: Did;
  /** The name that people use, such as `board:a`. */
  readonly name: Topic;
  /** A number that grows when the opener opens the name again for fewer readers. */
  readonly number: number;
}

/** The content of a reader list, which the opener signs. */
export interface Rule extends Origin {
  readonly readers: readonly Did[];
}

const did = z.custom<Did>((value) => typeof value === 'string' && DID_PATTERN.test(value));
const ruleSchema = z.strictObject({
  opener: did,
  name: z.string().refine((name) => TOPIC_PATTERN.test(name) && !isReserved(name)),
  number: z.int().min(1),
  readers: z
    .custom<Did[]>((value) => Array.isArray(value) && value.length <= READERS_MAX)
    .pipe(z.array(did)),
});

/** The prefix of every rule in canonical form. Most notes begin differently, and need not be parsed. */
const BEGINNING = '{"name":';

const parsed = (text: string): Rule | undefined => {
  try {
    return ruleSchema.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
};

export interface Rules {
  /** The name of the topic between nodes. */
  topicOf(origin: Origin): Topic;
  textOf(rule: Rule): string;
  /**
   * The rule in an unverified record, if the record's author is the rule's opener and its topic is the rule's topic.
   * The caller must verify the signature before it trusts the rule.
   */
  read(claim: Json): Rule | undefined;
}

export const createRules = (content: Content, network: NetworkId): Rules => {
  const canonical = (value: object): string => {
    const text = content.canonicalize(value);
    if (!text.ok) throw new Error(`a rule has no canonical form: ${text.reason}`);
    return text.value;
  };

  const topicOf: Rules['topicOf'] = ({ opener, name, number }) => {
    const hash = content.hash(canonical({ network, opener, name, number }));
    return `trust:${Buffer.from(hash, 'hex').subarray(0, 24).toString('base64url')}`;
  };

  return {
    topicOf,
    textOf: ({ opener, name, number, readers }) => canonical({ opener, name, number, readers }),
    read(claim) {
      const { kind, topic, author, body } = (claim ?? {}) as Partial<SignedRecord<'icn/note/1'>>;
      if (kind !== 'icn/note/1' || typeof body?.text !== 'string') return undefined;
      if (!body.text.startsWith(BEGINNING)) return undefined;
      const rule = parsed(body.text);
      return rule && rule.opener === author && topicOf(rule) === topic ? rule : undefined;
    },
  };
};
