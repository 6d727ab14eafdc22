/** Explains why a gossip message from the learner's code is malformed: its type, the field, and the wrong value. */
import type { TopicMessage } from '#contracts/messages.ts';
import { schemas } from '#reference/layers/frames/schemas.ts';
import { valueText } from '../world/value-text.ts';
import { TOPIC } from './entries.ts';

type Kind = TopicMessage['type'];

const KINDS: readonly Kind[] = [
  'announce',
  'request',
  'response',
  'digest',
  'pull-request',
  'pull-response',
];

/** What is wrong with a message. */
export interface Malformed {
  /** The message's type. It is absent if the message has none of the types that gossip sends. */
  readonly type?: Kind;
  /** One sentence: "the request lacks `topic`". */
  readonly reason: string;
}

type Path = readonly PropertyKey[];

/** Formats a path such as `ranges[0].from`. */
const pathText = (path: Path): string =>
  path
    .map((key, index) =>
      typeof key === 'number' ? `[${key}]` : `${index > 0 ? '.' : ''}${String(key)}`,
    )
    .join('');

const valueAt = (message: unknown, path: Path): unknown =>
  path.reduce<unknown>((value, key) => Reflect.get(Object(value) as object, key), message);

/** Plain words for the type names in a schema's error messages. */
const TYPES: { readonly [expected: string]: string } = {
  number: 'a number',
  int: 'a whole number',
  string: 'a string',
  boolean: 'true or false',
  object: 'an object',
};

/** Extracts the expected value from a schema's error message, and puts it in plain words. */
const expectedIn = (complaint: string): string => {
  const expected = /expected (?<what>.*?)(?:, received .*)?$/.exec(complaint)?.groups?.['what'];
  const atLeast = /^number to be >=(?<least>\d+)$/.exec(expected ?? '')?.groups?.['least'];
  if (atLeast !== undefined) return `at least ${atLeast}`;
  return TYPES[expected ?? ''] ?? expected ?? complaint;
};

interface Issue {
  readonly code?: string;
  readonly path: Path;
  readonly message: string;
  readonly keys?: readonly string[];
}

const issueOf = (type: Kind, message: object): Issue | undefined =>
  schemas[type].safeParse(message).error?.issues[0];

/** Whether the message is valid without this top-level field. If not, a value of `undefined` counts as missing. */
const isOptional = (type: Kind, message: object, path: Path): boolean => {
  const { [String(path[0])]: _, ...rest } = message as { readonly [field: string]: unknown };
  return path.length === 1 && issueOf(type, rest)?.path[0] !== path[0];
};

const issueText = (type: Kind, message: object, { code, path, message: text, keys }: Issue) => {
  if (code === 'unrecognized_keys') {
    const field = pathText([...path, ...(keys ?? []).slice(0, 1)]);
    return `the ${type} has a field \`${field}\`, which is not in its contract`;
  }
  const field = `\`${pathText(path)}\``;
  const value = valueAt(message, path);
  if (value !== undefined) {
    return `${field} of the ${type} is ${valueText(value)}; expected ${expectedIn(text)}`;
  }
  return isOptional(type, message, path)
    ? `${field} of the ${type} is undefined; leave the field out`
    : `the ${type} lacks ${field}`;
};

/** Finds a field with a `Map` or a `Set`, which serialization would silently turn into `{}`. */
const findCollection = (message: object): readonly [field: string, value: object] | undefined =>
  Object.entries(message).find(
    (entry): entry is [string, object] =>
      typeof entry[1] === 'object' &&
      entry[1] !== null &&
      !Array.isArray(entry[1]) &&
      Symbol.iterator in entry[1],
  );

/** Returns undefined if the message is well formed. The size of the message is not checked here. */
export const whyMalformed = (message: unknown): Malformed | undefined => {
  if (typeof message !== 'object' || message === null) {
    return { reason: `the message is ${valueText(message)}; expected an object with a \`type\`` };
  }
  const given: unknown = Reflect.get(message, 'type');
  const type = KINDS.find((kind) => kind === given);
  if (type === undefined) {
    const reason =
      given === undefined
        ? 'the message lacks `type`'
        : `\`type\` of the message is ${valueText(given)}; expected ${KINDS.join(', ')}`;
    return { reason };
  }
  const issue = issueOf(type, message);
  if (issue) return { type, reason: issueText(type, message, issue) };
  const collection = findCollection(message);
  if (collection) {
    const [field, value] = collection;
    return {
      type,
      reason: `\`${field}\` of the ${type} is ${valueText(value)}; expected a plain object`,
    };
  }
  const topic: unknown = Reflect.get(message, 'topic');
  if (topic === TOPIC) return undefined;
  return {
    type,
    reason: `\`topic\` of the ${type} is ${valueText(topic)}; expected ${JSON.stringify(TOPIC)}`,
  };
};
