/** Copies the values that enter or leave the library, so that a program and the library never share an object. */
import type { Signer } from '#contracts/records.ts';
import { isPlainObject } from '#reference/layers/content/canonical.ts';

/**
 * A deep copy of the arrays and plain objects in a value, which must have no cycle. Unlike `structuredClone`, it
 * accepts a proxy, and it is several times faster.
 */
export const copyJson = <Value>(value: Value): Value => {
  if (Array.isArray(value)) return value.map(copyJson) as Value;
  if (!isPlainObject(value)) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) {
    const field = copy[key];
    if (typeof field === 'object') copy[key] = copyJson(field);
  }
  return copy as Value;
};

/** A deep copy of a record. Only its parents and its body hold objects. */
export const copyRecord = <Signed extends { readonly parents: unknown; readonly body: unknown }>(
  record: Signed,
): Signed =>
  // With a spread in place of `assign`, `records()` takes 50% longer.
  Object.assign({}, record, { parents: copyJson(record.parents), body: copyJson(record.body) });

/** A copy of a signer. Later changes to the fields of the original do not affect it. */
export const copySigner = (signer: Signer): Signer => {
  const { did, sign } = signer;
  return { did, sign: (message) => sign.call(signer, message) };
};
