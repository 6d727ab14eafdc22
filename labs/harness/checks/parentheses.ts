/**
 * Detects the mistake `() => { key: value }`, where JavaScript parses the braces as a block instead of an object. The
 * stubs of earlier releases make this mistake likely, because they contain `() => todo(...)`.
 */

export const PARENTHESES = 'an object after => needs parentheses: () => ({ ... })';

/** Returns whether an object in place of a `todo(...)` in this text would be parsed as a block. */
export const hasBareTodo = (text: string): boolean => /=>\s*todo\(/.test(text);

const COMMENTS = /\/\/.*|\/\*[^]{0,2000}?\*\//g;

/** Matches an arrow that is followed by a brace and a first key. The label of a loop does not count as a key. */
const BEFORE_OBJECT =
  /=>(?=\s*\{\s*(?:\.{3}|(?:[\w$]+|'[^'\n]*'|"[^"\n]*"|\[[\w$.]+\])\s*[:,](?!\s*(?:for|while|do)\b)))/g;

/** Returns whether the body after the first arrow in a function's source looks like an object. */
export const hasObjectAsBody = (source: string): boolean => {
  const code = source.replaceAll(COMMENTS, '');
  return code.includes('=>') && code.search(BEFORE_OBJECT) === code.indexOf('=>');
};

/** Returns the position of the first syntax error in a text, or undefined if the text has none. */
export type FirstError = (
  text: string,
) => Promise<{ readonly line: number; readonly column: number } | undefined>;

/** Returns whether the first syntax error in a text disappears when the bodies after arrows are parsed as objects. */
export const lacksParentheses = async (text: string, firstError: FirstError): Promise<boolean> => {
  const code = text.replaceAll(COMMENTS, '');
  // After `0||` a brace begins an object. Both texts have the same length, so error positions can be compared.
  const before = await firstError(code.replaceAll(BEFORE_OBJECT, '=>   '));
  const after = await firstError(code.replaceAll(BEFORE_OBJECT, '=>0||'));
  if (!before) return false;
  return !after || (after.line - before.line || after.column - before.column) > 0;
};
