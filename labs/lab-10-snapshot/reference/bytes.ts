/** The header of the reference's snapshots behind the learner's interface. */
import { create as createContent } from '#reference/layers/content/content.ts';
import { seal as sealBody, unseal as unsealBody } from '#reference/layers/snapshot/header.ts';

const content = createContent();

/** As JSON, because a snapshot is never empty, and a string may be. */
export const seal = (text: string): Uint8Array =>
  sealBody(content, { version: 1, text: JSON.stringify(text) });

export const unseal = (bytes: Uint8Array): string | undefined => {
  const body = unsealBody(content, bytes);
  return body.ok ? (JSON.parse(body.value.text) as string) : undefined;
};
