/** Converts between a message and the body of a frame, which is the canonical JSON of the message and a version. */
import * as z from 'zod';
import type { Content } from '#contracts/content.ts';
import { WIRE_VERSION, type FrameStatus } from '#contracts/frames.ts';
import type { Message } from '#contracts/messages.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { schemas } from './schemas.ts';

/** The body of a message. Throws if the message has no canonical form, which is a bug of the caller. */
export const writeBody = (content: Content, message: Message): string => {
  const text = content.canonicalize({ version: WIRE_VERSION, ...message });
  if (text.ok) return text.value;
  throw new Error(`a ${message.type} message has no canonical form: ${text.reason}`);
};

/** Parses a body, and checks its version and its schema. */
export const readBody = (content: Content, body: Uint8Array): Outcome<Message, FrameStatus> => {
  const parsed = content.parseCanonical(body);
  if (!parsed.ok) return refused('message_malformed', `${parsed.status}, ${parsed.reason}`);
  const json = parsed.value;
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    return refused('message_malformed', 'expected an object');
  }
  // The spread copies only own keys, including one that is named `__proto__`.
  const { version, ...fields } = json as { readonly [key: string]: unknown };
  if (typeof version !== 'number') {
    return refused('message_malformed', `expected version ${WIRE_VERSION}, came no number`);
  }
  if (version !== WIRE_VERSION) {
    return refused('version_unsupported', `expected version ${WIRE_VERSION}, came ${version}`);
  }
  return readMessage(fields);
};

/** The compiled schemas. Each is compiled at its first use, and compiling saves 70 microseconds for each payment. */
const compiled: { [Type in Message['type']]?: z.ZodType<Message> } = {};

/** Validates fields against the schema of their `type`. */
export const readMessage = (fields: {
  readonly [key: string]: unknown;
}): Outcome<Message, FrameStatus> => {
  const { type } = fields;
  if (!isType(type)) {
    return refused('message_malformed', `type: expected a known one, came ${clip(type)}`);
  }
  const message = (compiled[type] ??= z.compile(schemas[type])).safeParse(fields);
  if (message.success) return accepted(message.data);
  const [issue] = message.error.issues;
  const path = [type, ...(issue?.path ?? [])].join('.');
  return refused('message_malformed', clip(`${path}: ${issue?.message}`));
};

const isType = (type: unknown): type is Message['type'] =>
  typeof type === 'string' && Object.hasOwn(schemas, type);

/** Shortens untrusted text for an error message. */
const clip = (value: unknown): string => String(value).slice(0, 200);
