/** What a learner's code returned, for a message about its form. */

/** A value in two or three words: `a Set`, `a list of 300`, `0`. */
export const valueText = (value: unknown): string => {
  if (Array.isArray(value)) return `a list of ${value.length}`;
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) {
    const text = typeof value === 'string' ? JSON.stringify(value) : String(value);
    return text.length <= 24 ? text : `${text.slice(0, 20)}..."`;
  }
  const name = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (name === 'Object') return 'a plain object';
  return `${/^[AEIOU]/.test(name) ? 'an' : 'a'} ${name}`;
};
