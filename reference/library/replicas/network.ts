/** The network that a record belongs to. Its id is the hash of what its members agreed on. */
import type { Json, NetworkId } from '#contracts/identifiers.ts';
import type { Records } from '#contracts/records.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create } from '#reference/layers/records/records.ts';

/** The id, and what signs and checks the records of this network. Throws a TypeError if `agreement` is no JSON. */
export const openNetwork = (
  agreement: Json,
): { readonly network: NetworkId; readonly layer: Records } => {
  const content = createContent();
  const text = content.canonicalize(agreement);
  if (!text.ok) throw new TypeError(`network: ${text.status}, ${text.reason}`);
  const network = content.hash(text.value) as NetworkId;
  return { network, layer: create({ content, network }) };
};
