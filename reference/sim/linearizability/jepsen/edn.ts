/**
 * Parses EDN, the notation in which Clojure prints data and Jepsen writes histories. Unlike the package edn-data, it
 * knows the line of each value, refuses brackets that do not match, and keeps all digits of a number.
 */

/**
 * An atom is its text as it was written: `nil`, `12`, `:read`, or `"a"` with its quotes. A vector or a list is an array.
 * A tag such as `#jepsen.history.Op` is dropped.
 */
export type Edn = string | Edn[] | Map<Edn, Edn> | Set<Edn>;

/** Throws the `SyntaxError` for a line of a history. */
export const refuse = (line: number, reason: string): never => {
  throw new SyntaxError(`Line ${line} of the log: ${reason}.`);
};

/** The limits of one value, which bound stack and memory. */
const DEPTH_MAX = 500;
const PARTS_MAX = 1_000_000;
const SPACE = /[\s,]+|;[^\n]*/y;
/** A bracket, a quote, the sign for a discarded value, or an atom, which may be a character such as `\"`. */
const TOKEN = /#?\{|[()[\]}"]|#_|(?:\\\S|\S)[^\s,;()[\]{}"]*/y;
const CLOSING = new Map(Object.entries({ '[': ']', '(': ')', '{': '}', '#{': '}' }));
/** `##Inf` and `#'name` are atoms. */
const TAG = /^#(?![#'])/;

/** A position in a text whose lines end with `\n`. It always stands before a token, or at the end. */
export class EdnReader {
  readonly #text: string;
  #at = 0;
  #outermost = { line: 1, parts: 0 };
  /** The line of the next token. */
  line: number;

  constructor(text: string, line = 1) {
    this.#text = text;
    this.line = line;
    this.#moveTo(0);
  }

  /** The next token, or '' at the end. */
  peek(): string {
    TOKEN.lastIndex = this.#at;
    return TOKEN.exec(this.#text)?.[0] ?? '';
  }

  /** Takes the next token. A string is one token. */
  take(): string {
    const [text, from] = [this.#text, this.#at];
    let end = from + this.peek().length;
    if (text[from] === '"') {
      while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1;
      if (++end > text.length) refuse(this.line, 'a string is cut off');
    }
    this.#moveTo(end);
    return text.slice(from, end);
  }

  /** Whether another value comes before the `closing` bracket, or before the end of the text. */
  hasValue(closing = '', depth = 0): boolean {
    while (this.#text.startsWith('#_', this.#at)) {
      this.take();
      this.read(depth + 1);
    }
    return this.#at < this.#text.length && this.#text[this.#at] !== closing;
  }

  /** Takes the next value. Throws a `SyntaxError` if it is malformed or cut off. */
  read(depth = 0): Edn {
    const { line } = this;
    if (depth === 0) this.#outermost = { line, parts: 0 };
    if (++this.#outermost.parts > PARTS_MAX) {
      refuse(this.#outermost.line, `a value does not end within ${PARTS_MAX} parts`);
    }
    if (depth > DEPTH_MAX) refuse(line, `a value has more than ${DEPTH_MAX} levels`);
    if (!this.hasValue('', depth)) refuse(line, 'a value is cut off');
    const token = this.take();
    const closing = CLOSING.get(token);
    if (closing === undefined) {
      if (')]}'.includes(token)) refuse(line, `"${token}" matches no open bracket`);
      return TAG.test(token) ? this.read(depth + 1) : token;
    }
    const items: Edn[] = [];
    while (this.hasValue(closing, depth)) items.push(this.read(depth + 1));
    if (this.take() !== closing) refuse(line, `a value is cut off: its "${closing}" is missing`);
    if (token !== '{') return token === '#{' ? new Set(items) : items;

    const map = new Map<Edn, Edn>();
    for (let at = 0; at + 1 < items.length; at += 2) map.set(items[at]!, items[at + 1]!);
    return 2 * map.size === items.length ? map : refuse(line, 'a map needs one value for each key');
  }

  /** Moves to an offset in the text, and skips the white space and comments that follow. */
  #moveTo(place: number): void {
    let end = place;
    for (SPACE.lastIndex = end; SPACE.test(this.#text);) end = SPACE.lastIndex;
    for (; this.#at < end; this.#at++) if (this.#text[this.#at] === '\n') this.line += 1;
  }
}

/** The content of a string, or undefined if the value is none. EDN has the escapes of JSON, and allows line ends too. */
export const stringOf = (value: Edn): string | undefined => {
  if (typeof value !== 'string' || !value.startsWith('"')) return undefined;
  try {
    return JSON.parse(value.replaceAll('\n', '\\n').replaceAll('\t', '\\t')) as string;
  } catch {
    return undefined;
  }
};
