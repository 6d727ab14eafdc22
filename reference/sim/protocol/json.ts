/** Copies a node's data as JSON would, and formats it as short text, for `explore`, the simulator for any protocol. */

const DEPTH_MAX = 100;
const TEXT_LENGTH_MAX = 200;

/** A value that JSON would not bring back as it is. `JSON.stringify` would silently write `{}` for a `Set`. */
export class NoJson extends Error {
  readonly path: (string | number)[] = [];

  /** The problem in words, such as `votes is an instance of Set`. */
  get reason(): string {
    if (this.path.length > DEPTH_MAX) return `it has a cycle, or more than ${DEPTH_MAX} levels`;
    return `${this.path.join('.') || 'it'} is ${this.message}`;
  }
}

const copyPart = (key: string | number, part: unknown, depth: number): unknown => {
  try {
    return copyOf(part, depth + 1);
  } catch (error) {
    if (error instanceof NoJson) error.path.unshift(key);
    throw error;
  }
};

/** A deep copy. Fields that are undefined are left out, and read the same afterwards. Throws `NoJson`. */
export const copyOf = (value: unknown, depth = 0): unknown => {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
  // JSON has no negative zero.
  if (typeof value === 'number' && Number.isFinite(value)) return value + 0;
  if (typeof value === 'number' || value === undefined) throw new NoJson(String(value));
  if (typeof value !== 'object' || depth > DEPTH_MAX) throw new NoJson(`a ${typeof value}`);
  if (Array.isArray(value)) {
    const items = [];
    for (let at = 0; at < value.length; at++) items.push(copyPart(at, value[at], depth));
    return items;
  }
  // A sandbox has an `Object.prototype` of its own.
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype !== Object.prototype && prototype && Object.getPrototypeOf(prototype))
    throw new NoJson(`an instance of ${value.constructor.name}`);
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) {
    const part = copy[key];
    if (part === undefined) delete copy[key];
    else if (typeof part !== 'string') copy[key] = copyPart(key, part, depth);
  }
  return copy;
};

/** Like `copyOf`, but also accepts undefined, because an answer, a view or a disk may be undefined. */
export const copyIfAny = (value: unknown): unknown => (value === undefined ? value : copyOf(value));

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const tagFieldOf = (value: Record<string, unknown>): string | undefined =>
  typeof value['type'] === 'string'
    ? 'type'
    : typeof value['kind'] === 'string'
      ? 'kind'
      : undefined;

/** What kind of message this is: its field `type` or `kind`. */
export const tagOf = (value: unknown): string | undefined => {
  if (!isRecord(value)) return undefined;
  const field = tagFieldOf(value);
  return field && (value[field] as string);
};

/** Puts a string in quotes, unless it is one word that cannot be mistaken for another kind of value. */
const quoted = (text: string): string =>
  /^(?!(?:true|false|null|undefined)$)\p{L}[\p{L}\p{N}_#.-]*$/u.test(text)
    ? text
    : JSON.stringify(text);

const fieldText = ([name, part]: [string, unknown]): string =>
  `${/^\d+$/.test(name) ? name : quoted(name)}: ${wholeText(part)}`;

const wholeText = (value: unknown): string => {
  if (typeof value === 'string') return quoted(value);
  if (Array.isArray(value)) return `[${value.map(wholeText).join(', ')}]`;
  if (!isRecord(value)) return String(value);
  const tagField = tagFieldOf(value);
  const fields = Object.entries(value).filter(([name]) => name !== tagField);
  const text = `{${fields.map(fieldText).join(', ')}}`;
  if (tagField === undefined) return text;
  return fields.length > 0 ? `${wholeText(value[tagField])} ${text}` : wholeText(value[tagField]);
};

const cut = (text: string): string =>
  text.length > TEXT_LENGTH_MAX
    ? `${Array.from(text).slice(0, TEXT_LENGTH_MAX).join('')}...`
    : text;

/** A value as text: `prepare {ballot: 3}` for `{ type: 'prepare', ballot: 3 }`. A long text is cut. */
export const valueText = (value: unknown): string => cut(wholeText(value));

/** A line for each field of an object, or one line for another value. */
export const valueLines = (value: unknown): string[] =>
  isRecord(value) && Object.keys(value).length > 0
    ? Object.entries(value).map((field) => cut(fieldText(field)))
    : [valueText(value)];
