/** One walk with a loop: a part without a canonical form leaves it by an exception. */
import type { Json } from '#contracts/identifiers.ts';
import type { Anything } from '#given/lab-01-content-address';

class NoText extends Error {}

function textOf(value: Anything): string {
  if (value === null || typeof value === 'boolean') return `${value}`;
  if (typeof value === 'number') {
    if (!Number.isFinite(value)) throw new NoText();
    if (Number.isInteger(value) && !Number.isSafeInteger(value)) throw new NoText();
    return `${value}`;
  }
  if (typeof value === 'string') {
    if (value !== Buffer.from(value).toString()) throw new NoText();
    return JSON.stringify(value);
  }
  if (Array.isArray(value)) {
    const items: string[] = [];
    for (const item of value) items.push(textOf(item));
    return '[' + items.join() + ']';
  }
  if (Object.prototype.toString.call(value) !== '[object Object]') throw new NoText();
  let members = '';
  for (const key of Object.keys(value).sort()) {
    if (members !== '') members += ',';
    members += textOf(key) + ':' + textOf(value[key]);
  }
  return '{' + members + '}';
}

export function canonical(value: Anything): string | undefined {
  try {
    return textOf(value);
  } catch (error) {
    if (error instanceof NoText) return undefined;
    throw error;
  }
}

export function nameOf(record: Anything, sha256: (text: string) => string): string | undefined {
  const copy = { ...record };
  delete copy.id;
  delete copy.signature;
  const text = canonical(copy);
  if (text === undefined) return undefined;
  return sha256(text);
}

export function read(text: string): Json | undefined {
  let value: Json;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  return canonical(value) === text ? value : undefined;
}
