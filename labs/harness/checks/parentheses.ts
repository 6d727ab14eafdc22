/**
 * Finds out who needs to know that `() => { key: value }` is a block, and no object. The stubs of earlier releases lead
 * there, because they have `() => todo(...)`.
 */

export const PARENTHESES = 'an object after => needs parentheses: () => ({ ... })';

/** Whether an object in place of a `todo(...)` in this text would be read as a block. */
export const hasBareTodo = (text: string): boolean => /=>\s*todo\(/.test(text);

const COMMENTS = /\/\/.*|\/\*[^]{0,2000}?\*\//g;

/** An arrow in front of a brace and a first key. The label of a loop is no key. */
const BEFORE_OBJECT =
  /=>(?=\s*\{\s*(?:\.{3}|(?:[\w$]+|'[^'\n]*'|"[^"\n]*"|\[[\w$.]+\])\s*[:,](?!\s*(?:for|while|do)\b)))/g;

/** Whether the first arrow in the source of a function is followed by what looks like an object. */
export const hasObjectAsBody = (source: string): boolean => {
  const code = source.replaceAll(COMMENTS, '');
  return code.includes('=>') && code.search(BEFORE_OBJECT) === code.indexOf('=>');
};

/** The place of the first syntax error in a text; undefined if it has none. */
export type FirstError = (
  text: string,
) => Promise<{ readonly line: number; readonly column: number } | undefined>;

/** Whether the first syntax error of a text goes away if the objects after its arrows are read as objects. */
export const lacksParentheses = async (text: string, firstError: FirstError): Promise<boolean> => {
  const code = text.replaceAll(COMMENTS, '');
  // After `0||` a brace begins an object. Both texts have the same length, so their places can be compared.
  const before = await firstError(code.replaceAll(BEFORE_OBJECT, '=>   '));
  const after = await firstError(code.replaceAll(BEFORE_OBJECT, '=>0||'));
  if (!before) return false;
  return !after || (after.line - before.line || after.column - before.column) > 0;
};
