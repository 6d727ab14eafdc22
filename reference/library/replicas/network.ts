/**
 * Sets up the records layer for one network of the library. A network's id is the hash of the JSON that its members
 * agreed on.
 */
import type { Json, NetworkId } from '#contracts/identifiers.ts';
import type { Records } from '#contracts/records.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create } from '#reference/layers/records/records.ts';

/**
 * Gives the network's id, and the layer that signs and checks its records. Throws a TypeError if `agreement` is not
 * JSON.
 */
export const openNetwork = (
  agreement: Json,
): { readonly network: NetworkId; readonly layer: Records } => {
  const content = createContent();
  const text = content.canonicalize(agreement);
  if (!text.ok) throw new TypeError(`network: ${text.status}, ${text.reason}`);
  const network = content.hash(text.value) as NetworkId;
  return { network, layer: create({ content, network }) };
};
