/**
 * Parses the options of a command line, which the kit calls words.
 *
 * npm takes a `--flag` for itself unless `--` comes before it, so every option is a plain word: `nodes 5 loss 0.2`. A
 * flag that does arrive is another spelling of its word, see `readFlags`. A command declares the words that it knows.
 * An unknown word is refused, and the most similar known one is suggested. A known word that has no effect gets a
 * warning, see `withoutIdle`.
 */
import { Fault } from '#contracts/faults.ts';
import { explained } from './fitted.ts';
import { mayBePath, typedPath } from './path.ts';
import { printWarning } from './print.ts';
import { withoutMarks } from './printable.ts';

export { listed } from './lists.ts';

/** One word of a command and what follows it. */
export interface Word {
  /** What the value is called in the help; undefined for a word that stands alone. */
  readonly value?: string;
  readonly summary: string;
  readonly byDefault?: string;
  /** Whether this word is read as a value if it follows an option that needs one: `seed envelope`. */
  readonly mayBeValue?: boolean;
}

export type OptionSpec = { readonly [word: string]: Word };

/** What was typed: values by word ('' for a word that stands alone), and the rest in order. */
export interface ParsedArgs {
  readonly values: ReadonlyMap<string, string>;
  readonly rest: readonly string[];
}

/**
 * Capitalises a name that is also an option, so that it can be typed: options are case-sensitive, and names are not.
 */
export const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** The edit distance between two words. Swapping two adjacent letters counts as one edit (optimal string alignment). */
export const distance = (left: string, right: string): number => {
  let above: number[] = [];
  let row = Array.from({ length: right.length + 1 }, (_, index) => index);
  for (const [i, letter] of left.split('').entries()) {
    const next = [i + 1];
    for (const [j, other] of right.split('').entries()) {
      const swapped = i > 0 && j > 0 && letter === right[j - 1] && left[i - 1] === other;
      next.push(
        Math.min(
          next[j]! + 1,
          row[j + 1]! + 1,
          row[j]! + (letter === other ? 0 : 1),
          swapped ? above[j - 1]! + 1 : Infinity,
        ),
      );
    }
    [above, row] = [row, next];
  }
  return row[right.length]!;
};

/** The nearest of some words, if one is near enough to have been meant. */
export const nearest = (word: string, known: readonly string[]): string | undefined => {
  const [best] = known
    .map((each) => ({ each, edits: distance(word.toLowerCase(), each.toLowerCase()) }))
    .sort((left, right) => left.edits - right.edits);
  return best && best.edits <= Math.max(1, Math.floor(best.each.length / 3))
    ? best.each
    : undefined;
};

const usage = (message: string): Fault => new Fault('usage', message);

/** Stands before the value of a flag if it looks like a word: `--memo=json`. No argument of a process can contain it. */
const VALUE_MARK = '\0';

/** A word from `readFlags`, as it was typed. */
export const withoutValueMark = (word: string): string => word.replace(VALUE_MARK, '');

/** A command line whose flags are turned into words. */
export interface Flags {
  /** The arguments for `readWords`. The value of a flag never equals a word, so it is safe to look for `json` here. */
  readonly words: readonly string[];
  /** What to print in place of running the command. */
  readonly asksFor: 'help' | 'version' | undefined;
  /** Why the first wrong flag is refused. */
  readonly refusal: string | undefined;
  /** The index of the first typed argument that is neither an option nor a value; -1 if there is none. */
  readonly operandAt: number;
}

/**
 * The rule for dashes: `--seed 5` and `--seed=5` are `seed 5`. Every command also has `--help`, `-h` and `--version`.
 * A bare `--` is dropped, because pnpm passes it on. The value of an option is never read as a flag.
 *
 * It throws nothing, because a later `--json` decides how a refusal is printed.
 */
export const readFlags = (typed: readonly string[], optionSpec: OptionSpec): Flags => {
  const words: string[] = [];
  let asksFor: Flags['asksFor'];
  let refusal: string | undefined;
  let operandAt = -1;
  for (let at = 0; at < typed.length; at++) {
    const word = typed[at] === '-h' ? '--help' : withoutMarks(typed[at]!);
    if (word === '--') continue;
    const [flag, name = word, attached] = /^--([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    const known = Object.hasOwn(optionSpec, name) ? optionSpec[name] : undefined;
    const isCommon = flag !== undefined && (name === 'help' || name === 'version');
    if (flag !== undefined && !known && !isCommon) {
      refusal ??= unknownFlag(name, optionSpec);
    } else if (attached !== undefined && known?.value === undefined) {
      refusal ??= `"--${name}" takes no value: type it alone, or leave it out`;
    } else if (isCommon) {
      asksFor ??= name;
    } else {
      words.push(name);
      if (!known && operandAt === -1) operandAt = at;
      const value = known?.value === undefined ? undefined : (attached ?? typed[++at]);
      if (value === undefined) continue;
      const isLikeWord = value === 'help' || Object.hasOwn(optionSpec, value);
      words.push(flag !== undefined && isLikeWord ? VALUE_MARK + value : value);
    }
  }
  return { words, asksFor, refusal, operandAt };
};

const unknownFlag = (name: string, optionSpec: OptionSpec): string => {
  const known = [...new Set([...Object.keys(optionSpec), 'help', 'version'])];
  // Other programs have longer names, such as `--dry-run`.
  const meant = nearest(name, known) ?? known.find((each) => name.startsWith(`${each}-`));
  const hint = meant === undefined ? '"--help" lists the options' : `did you mean "--${meant}"?`;
  return `unknown option "--${name}"; ${hint}`;
};

/**
 * Parses the arguments against an option spec. At most `restMax` of them may be operands, such as names, files or DIDs.
 * Throws Fault `usage` for an unknown word, and for a word with two values or without its value. A value normally must
 * not be the name of an option: the user must then write a longer text, or `./data` for a file. `endsWithText` means
 * that the last operand is a text, which people forget to put in quotes.
 */
export const readWords = (
  typed: readonly string[],
  optionSpec: OptionSpec,
  restMax: number,
  endsWithText = false,
): ParsedArgs => {
  /** The text that the next word may belong to. */
  let text: string | undefined;
  const values = new Map<string, string>();
  const rest: string[] = [];
  const queue = typed.map(withoutMarks);
  for (let word = queue.shift(); word !== undefined; word = queue.shift()) {
    const known = Object.hasOwn(optionSpec, word) ? optionSpec[word] : undefined;
    if (!known) {
      if (rest.length >= restMax) throw unknownWord(word, optionSpec, text);
      rest.push(word);
      text = endsWithText && rest.length === restMax ? word : undefined;
      continue;
    }
    const value = known.value === undefined ? '' : queue.shift();
    if (value === undefined) throw usage(`"${word}" needs a value (${known.value})`);
    // An option is refused as a value. Otherwise `pay bob 10 memo data DIR` would have the memo "data", and take the
    // directory for a currency.
    if (Object.hasOwn(optionSpec, value) && !optionSpec[value]!.mayBeValue) {
      throw usage(`"${word}" needs a value (${known.value}), but "${value}" is an option`);
    }
    const plain = withoutValueMark(value);
    const meant = mayBePath(known.value ?? '') ? typedPath(plain) : plain;
    if (values.get(word) === meant) printWarning(`"${word}" has no effect the second time`);
    else if (values.has(word)) throw usage(`"${word}" was given twice, with different values`);
    values.set(word, meant);
    // A value that ends with a comma is probably a list that a space has cut in two.
    text = known.value === 'TEXT' || value.endsWith(',') ? plain : undefined;
  }
  return { values, rest };
};

const unknownWord = (word: string, optionSpec: OptionSpec, text: string | undefined): Fault => {
  const known = Object.keys(optionSpec);
  const meant = nearest(word, known);
  if (meant === undefined && text !== undefined) {
    return usage(
      `unexpected argument "${word}"; if it belongs to the text before it, put the whole text in quotes: "${text} ${word}"`,
    );
  }
  const owner = known.find((each) => optionSpec[each]!.value?.split('|').includes(word));
  if (meant === undefined && owner)
    return usage(`unexpected argument "${word}"; did you mean "${owner} ${word}"?`);
  if (meant !== undefined) return usage(`unknown option "${word}"; did you mean "${meant}"?`);
  const problem = /^[a-z-]+$/i.test(word) ? 'unknown option' : 'unexpected argument';
  return usage(`${problem} "${word}"; the options are: ${known.join(', ')}`);
};

/**
 * What was typed without these words, which have no effect. Each one that was typed gets a warning, which ends with
 * `where`: `without "many"`. Refuse a word instead if the command would pay, sign or write something else without it.
 */
export const withoutIdle = (
  { values, rest }: ParsedArgs,
  idle: readonly string[],
  where: string,
): ParsedArgs => {
  const kept = new Map(values);
  for (const word of idle) {
    if (kept.delete(word)) printWarning(`"${word}" has no effect ${where}`);
  }
  return { values: kept, rest };
};

/** The typed words that are none of these. */
export const wordsBesides = ({ values }: ParsedArgs, used: readonly string[]): readonly string[] =>
  [...values.keys()].filter((word) => !used.includes(word));

/**
 * The value of an option, which must be one of `choices`; undefined if the option was not typed. Throws Fault `usage`.
 */
export const oneOf = <Choice extends string>(
  { values }: ParsedArgs,
  word: string,
  choices: readonly Choice[],
): Choice | undefined => {
  const text = values.get(word);
  const chosen = choices.find((each) => each === text);
  if (text === undefined || chosen !== undefined) return chosen;
  throw usage(`${word}: expected ${choices.join(' or ')}, got "${text}"`);
};

/** A whole number between bounds. Throws Fault `usage` naming the word. */
export const wholeNumber = (
  { values }: ParsedArgs,
  word: string,
  byDefault: number,
  [min, max]: readonly [min: number, max: number],
): number => {
  const text = values.get(word);
  if (text === undefined) return byDefault;
  const number = /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN;
  if (!(number >= min && number <= max)) {
    throw usage(`${word}: expected a whole number from ${min} to ${max}, got ${text}`);
  }
  return number;
};

/** A share such as 0.2. Throws Fault `usage` naming the word. */
export const share = (
  { values }: ParsedArgs,
  word: string,
  byDefault: number,
  max: number,
): number => {
  const text = values.get(word);
  if (text === undefined) return byDefault;
  const number = /^(0|0?\.\d+|1)$/.test(text) ? Number(text) : Number.NaN;
  if (!(number >= 0 && number <= max)) {
    throw usage(`${word}: expected a share from 0 to ${max}, such as 0.2, got ${text}`);
  }
  return number;
};

/** A share as `share` reads it again: with all its digits, and without an exponent. */
export const shareText = (number: number): string =>
  number.toLocaleString('en', { maximumSignificantDigits: 17 });

/** The help for an option spec, with one entry for each option. */
export const describeWords = (optionSpec: OptionSpec, columns?: number): string[] => {
  const rows = Object.entries(optionSpec).map(([word, { value, summary, byDefault }]) => [
    value === undefined ? word : `${word} ${value}`,
    byDefault === undefined ? summary : `${summary} (${byDefault})`,
  ]);
  const width = Math.max(0, ...rows.map(([left]) => left!.length));
  return rows.flatMap(([left, right]) => explained(left!, right!, width, columns));
};
