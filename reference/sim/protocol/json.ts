/** Formats a node's data as short text, for `explore`, the simulator for any protocol. */

const TEXT_LENGTH_MAX = 200;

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
