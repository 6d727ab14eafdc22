/**
 * Parses the events in the files of a Jepsen test, for the linearizability checker. An event is the invocation or the
 * completion of an operation.
 *
 *   history.edn   {:process 3, :type :fail, :f :cas, :value [1 2], :error :not-found}
 *   history.txt   3  :fail  :cas  [1 2]  :not-found
 *   jepsen.log    2024-05-01 12:00:00,000{GMT}  INFO  [jepsen worker 3] jepsen.util: 3  :fail  :cas  [1 2]  :not-found
 *
 * Jepsen defines these forms in `print.clj` and `store.clj`.
 */
import { EdnReader, refuse, type Edn } from './edn.ts';

/** The fields have Jepsen's names: `process` is the client, and `f` is the function that it calls. */
export interface JepsenEvent {
  line: number;
  process: string;
  type: string;
  f: string;
  value: Edn;
  /** Porcupine's histories have the key in a field of its own. */
  key?: Edn | undefined;
}

/** An event of a client, an event of the nemesis, or a line that is no event. */
export type Entry = JepsenEvent | 'nemesis' | 'other';

const entryOfMap = (map: Edn, line: number): Entry => {
  if (!(map instanceof Map)) {
    return refuse(line, 'expected an event such as {:process 0, :type :invoke, :f :read}');
  }
  const atom = (name: string): string => {
    const value = map.get(name);
    return typeof value === 'string' && value !== 'nil'
      ? value
      : refuse(line, `the event has no ${name}`);
  };
  const process = atom(':process');
  if (process === ':nemesis') return 'nemesis';
  const [type, f] = [atom(':type'), atom(':f')];
  return { line, process, type, f, value: map.get(':value') ?? 'nil', key: map.get(':key') };
};

/** Jepsen writes one map after the other, and Knossos puts them into one vector or list. */
function* entriesOfEdn(text: string): Generator<Entry> {
  const reader = new EdnReader(text.trimEnd());
  const closing = { '[': ']', '(': ')' }[reader.peek()] ?? '';
  if (closing) reader.take();
  while (reader.hasValue(closing)) {
    const { line } = reader;
    yield entryOfMap(reader.read(), line);
  }
  if (reader.take() !== closing) {
    refuse(reader.line, `the history is cut off: its "${closing}" is missing`);
  }
  if (reader.hasValue()) refuse(reader.line, `there is more after the history's "${closing}"`);
}

/** Layouts differ in time, thread and separators. In all of them, the logger is the first dotted name after the level. */
const HEADER =
  /^.{0,80}?\b(?:TRACE|DEBUG|INFO|WARN|ERROR)\b.{0,120}?\s([a-z][\w-]{0,40}\.[\w.$-]{1,120}):?(?:\s+-)?(?:\s+|$)/;
const EVENT_LOGGERS = new Set(['jepsen.util', 'jepsen.print']);
const END_OF_TEST = /^(?:Run complete|Running test)/;

const EVENT = /^(\d+)\s+(:\S+)\s+(:\S+)\s+(.+)$/s;
const NEMESIS = /^:nemesis\s+:(?:invoke|ok|fail|info)\s/;
/** Matches a line that looks like a damaged event. It is never skipped, because that could change the verdict. */
const DAMAGED_EVENT =
  /^\d+\s+(?::|(?:invoke|ok|fail|info)\b)|:(?:invoke|ok|fail|info)\s+:(?:read|write|cas|get|put|append)\s/;
const EDN_EVENT = /^[^{\s]*\{.*:type :(?:invoke|ok)\b/;
const EXPECTED = 'expected an event such as "0 :invoke :write 1"';

const entryOfMessage = (message: string, line: number): Entry => {
  const [, process, type = '', f = '', rest = ''] = EVENT.exec(message) ?? [];
  if (process === undefined) {
    if (NEMESIS.test(message)) return 'nemesis';
    if (DAMAGED_EVENT.test(message)) refuse(line, `${EXPECTED}, but it is malformed or cut off`);
    return 'other';
  }
  // The error after the value is free text, and may go on in the next lines.
  const reader = new EdnReader(rest, line);
  const value = reader.read();
  if (reader.peek() !== '' && (type === ':invoke' || (type === ':ok' && !/\t|\s:/.test(rest)))) {
    refuse(line, 'the event has more than one value');
  }
  return { line, process, type, f, value };
};

/** A line with each number replaced by 0. The lines of events begin with the same text, except for their numbers. */
const shapeOf = (text: string): string => text.trim().replaceAll(/\d+/g, '0');

function* entriesOfLines(text: string): Generator<Entry> {
  const lines = text.split('\n');
  let lastEvent = '';
  let isLog = false;
  let hasEnded = false;
  for (const [index, raw] of lines.entries()) {
    const [line, words] = [index + 1, raw.trim()];
    if (words === '') continue;
    // An error in history.txt may quote a line of some log.
    const [header = '', logger] =
      (!EVENT.test(words) && !NEMESIS.test(words) && HEADER.exec(words)) || [];
    const message = words.slice(header.length);
    isLog ||= logger !== undefined;
    // The analysis after the end of a test may print events again, without a logger.
    const mayBeEvent = logger === undefined ? !hasEnded : EVENT_LOGGERS.has(logger);
    const entry = mayBeEvent ? entryOfMessage(message, line) : 'other';

    if (typeof entry === 'object') {
      if (hasEnded) refuse(line, 'a second test begins here. Split the file before this line');
      lastEvent = words;
    } else if (logger === 'jepsen.core' && lastEvent !== '' && END_OF_TEST.test(message)) {
      hasEnded = true;
    } else if (line === lines.length && shapeOf(lastEvent).startsWith(shapeOf(words))) {
      refuse(line, 'the file is cut off in this line');
    } else if (!isLog && EDN_EVENT.test(words)) {
      refuse(line, `${EXPECTED}. If the file is EDN, remove the lines before this one`);
    }
    yield entry;
  }
}

/** Whether the text begins with a map, perhaps inside a list or after a tag. */
const isEdn = (text: string): boolean => {
  const reader = new EdnReader(text);
  if (['[', '('].includes(reader.peek())) reader.take();
  if (reader.peek().startsWith('#')) reader.take();
  return reader.peek() === '{';
};

/** A saved console may have the codes that colour its text. */
// oxlint-disable-next-line no-control-regex -- they begin with the escape character
const COLOUR = /\u001B\[[\d;]*m/g;

/** The entries of a file in any of the three forms. Throws a `SyntaxError` when it comes to a malformed event. */
export const entriesOf = (file: string): Iterable<Entry> => {
  const text = file.replaceAll(/\r\n?/g, '\n').replaceAll(COLOUR, '');
  if (/^[\s[]*\{\s*"/.test(text)) refuse(1, 'this is JSON. Use the history.edn of the test');
  return isEdn(text) ? entriesOfEdn(text) : entriesOfLines(text);
};
