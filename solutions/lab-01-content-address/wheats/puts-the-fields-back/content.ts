/** nameOf takes the two fields out of the record and puts them back, which changes only the order of its keys. */
import type { Json } from '#contracts/identifiers.ts';
import { isPlainObject, isWholeText, type Anything } from '#given/lab-01-content-address';

const joined = (
  open: string,
  parts: readonly (string | undefined)[],
  sign: string,
  close: string,
): string | undefined => (parts.includes(undefined) ? undefined : open + parts.join(sign) + close);

export const canonical = (value: Anything): string | undefined => {
  if (Array.isArray(value)) return joined('[', value.map(canonical), ',', ']');
  if (isPlainObject(value)) {
    const member = (key: string) => joined('', [key, value[key]].map(canonical), ':', '');
    return joined('{', Object.keys(value).sort().map(member), ',', '}');
  }
  if (typeof value === 'string') return isWholeText(value) ? JSON.stringify(value) : undefined;
  if (typeof value === 'number') return Math.abs(value) < 2 ** 53 ? String(value) : undefined;
  return value === null || typeof value === 'boolean' ? String(value) : undefined;
};

export const nameOf = (record: Anything, sha256: (text: string) => string): string | undefined => {
  const fields = Object.entries(record).filter(([key]) => key === 'id' || key === 'signature');
  for (const [key] of fields) delete record[key];
  const text = canonical(record);
  for (const [key, value] of fields) record[key] = value;
  return text && sha256(text);
};

export const read = (text: string): Json | undefined => {
  try {
    const value = JSON.parse(text) as Json;
    return canonical(value) === text ? value : undefined;
  } catch {
    return undefined;
  }
};
