/**
 * The reference's `seal` and `unseal` for lab 10 (snapshot). They have the learner's interface, and use the header
 * format of the reference node's snapshots.
 */
import { create as createContent } from '#reference/layers/content/content.ts';
import { seal as sealBody, unseal as unsealBody } from '#reference/layers/snapshot/header.ts';

const content = createContent();
const LINE_BREAK = 0x0a;

/** Stores the string as JSON, because the body of a snapshot must not be empty, and a string may be. */
export const seal = (text: string): Uint8Array =>
  sealBody(content, { version: 1, text: JSON.stringify(text) });

/** Ignores what follows the body, because a learner's `save` may write over a longer file. */
export const unseal = (bytes: Uint8Array): string | undefined => {
  const start = bytes.indexOf(LINE_BREAK) + 1;
  const [, length] = /"length":(\d+)/.exec(Buffer.from(bytes.subarray(0, start)).toString()) ?? [];
  const body = unsealBody(content, bytes.subarray(0, start + Number(length ?? 0)));
  return body.ok ? (JSON.parse(body.value.text) as string) : undefined;
};
