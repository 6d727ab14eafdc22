/**
 * Runs `node import`: offers the records of an export to the node in causal order, and reports those that were not
 * stored.
 *
 * Some records are stored only after others have arrived. A third branch of a fork is kept only for a record that
 * depends on it, and a steward's records are accepted once a certificate has made it a steward. So the remaining lines
 * are offered again as long as the previous pass stored something. That is rarely necessary.
 */
import { createReadStream } from 'node:fs';
import { Fault } from '#contracts/faults.ts';
import type { Json } from '#contracts/identifiers.ts';
import { accepted, refused, type Refused } from '#contracts/outcome.ts';
import { RECORD_BYTES_MAX } from '#contracts/records.ts';
import { openNode } from '#reference/daemon/ask.ts';
import { BACKUP_BEGIN } from '#reference/daemon/backup/format.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { whyUnreadable } from '#reference/host/file-reason.ts';
import { claimedBy } from '#reference/operations/books/claims.ts';
import { keyWarningLines, unmovedLines } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { short } from '#reference/operations/shared/phrases.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { show, showJson } from '../subcommand.ts';
import { causesFirst, type Line } from './causes-first.ts';
import { textLines, type TextLine } from './text-lines.ts';

/** The size limit of one request. It is far below the limit of a request body, even with every quote escaped. */
const LOT_CHARACTERS_MAX = 4_194_304;
const LOT_LINES_MAX = 10_000;
/**
 * Each further pass first offers up to this many lines on their own, so that the records which they lack can then be
 * stored.
 */
const FIRST_LOT_LINES_MAX = 500;

/** A line that was not stored, the reason, and the ids that it names and the node lacks. */
interface Outsider {
  readonly line: Line;
  readonly why: string;
  readonly lacks: readonly string[];
}

/** The answer to one lot (a batch of lines). */
type Offered = ResultOf<'ledger.import'>;

const OLDER_NODE =
  'the running node is older than this command and cannot report which records it stored: stop it, start it again, and import again';

/** The result lists at most this many missing records. */
const LACKING_MAX = 100;

/** Refusals that another record may undo. */
const UNDONE_BY_OTHERS = [
  'ancestors_missing',
  'record_surplus_child',
  'record_not_permitted',
  'record_topic_unknown',
];

/** Splits the lines, in order, into lots that fit into one request. An empty file is one empty lot. */
async function* inLots(
  lines: AsyncIterable<Line> | Iterable<Line>,
): AsyncGenerator<readonly Line[]> {
  let lot: Line[] = [];
  let characters = 0;
  let isFirst = true;
  for await (const line of lines) {
    const { length } = line.text;
    if (characters + length > LOT_CHARACTERS_MAX || lot.length >= LOT_LINES_MAX) {
      yield lot;
      [lot, characters, isFirst] = [[], 0, false];
    }
    lot.push(line);
    characters += length;
  }
  if (isFirst || lot.length > 0) yield lot;
}

/** Returns undefined for a text that is not JSON. */
const parsed = (text: string): Json | undefined => {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
};

const BACKUP_MEANT = 'is a backup, not an export: type "npm run node restore FILE data DIR"';

const AN_EXPORT = 'a file that "npm run node export FILE" wrote';

/** Why a line of an export may be no JSON, and what to do; '' if nothing shows it. */
const damageOf = (text: string): string => {
  if (text.includes('}\r{')) {
    return '. Its line ends are those of old Macs: save it with line ends of Unix or Windows';
  }
  const isCut = text.startsWith('{') && !text.endsWith('}');
  return isCut ? '. The line is cut off: copy the file again' : '';
};

const notJson = (file: string, { number, text }: TextLine): Refused<string> =>
  refused(
    'json_malformed',
    `${file}: line ${number} is not JSON: expected ${AN_EXPORT}${damageOf(text)}`,
  );

/**
 * Reads the records of a file, up to the first line that is not one. `count` and `fault` are final when `lines` has
 * ended.
 */
const readRecords = (file: string) => {
  const source = { count: 0, fault: undefined as Refused<string> | undefined, lines };
  async function* lines(): AsyncGenerator<Line> {
    try {
      for await (const line of textLines(createReadStream(file), RECORD_BYTES_MAX)) {
        // The secret key in a backup must not end up in the quarantine.
        if (line.text.startsWith(BACKUP_BEGIN)) {
          source.fault = refused('usage', `${file} ${BACKUP_MEANT}`);
          return;
        }
        const record = parsed(line.text);
        if (record === undefined) {
          source.fault = notJson(file, line);
          return;
        }
        source.count += 1;
        yield { ...line, claimed: claimedBy(record) };
      }
    } catch (error) {
      source.fault = refused('usage', `${file}: ${whyUnreadable(error)}. Expected ${AN_EXPORT}`);
    }
  }
  return source;
};

/** The result for the whole file. */
const summarise = (count: number, taken: number, last: Offered, outside: readonly Outsider[]) => {
  const waiting = outside.filter(({ why }) => why === 'ancestors_missing');
  const reasons = outside.map(({ why }) => why).filter((why) => why !== 'ancestors_missing');
  const lacking = new Set(waiting.flatMap(({ lacks }) => lacks));
  for (const { line } of waiting) lacking.delete(line.claimed.id ?? '');
  return {
    offered: count,
    taken,
    refused: reasons.length,
    reasons: [...new Set(reasons)].sort(),
    waiting: last.waiting,
    missing: last.missing,
    givenUp: Math.max(0, waiting.length - last.waiting),
    lacking: [...lacking].slice(0, LACKING_MAX),
    hindrance: last.hindrance,
    ...(last.keyWarning && { keyWarning: last.keyWarning }),
    ...(last.unmoved && { unmoved: last.unmoved }),
  };
};

/** The printed report names at most this many missing records. */
const LACKING_SHOWN_MAX = 2;

const printImported = (value: ReturnType<typeof summarise>): readonly string[] => {
  const { offered, taken, refused, reasons, waiting, givenUp, lacking, hindrance } = value;
  const why = reasons.length === 0 ? '' : ` (${reasons.join(', ')})`;
  const others = lacking.length > LACKING_SHOWN_MAX ? ['others'] : [];
  const missing = [...lacking.slice(0, LACKING_SHOWN_MAX).map(short), ...others];
  return [
    `${taken} of ${offered} records were new, ${refused} were refused${why}; ${waiting} wait for earlier entries that are missing${givenUp === 0 ? '' : `, ${givenUp} were given up`}`,
    ...(missing.length === 0
      ? []
      : [
          `missing here and in the file: ${missing.join(', ')}`,
          'next: import a file that has them too, such as a new export of another node',
        ]),
    ...(hindrance === null ? [] : [`not in force yet: ${hindrance}`]),
    ...keyWarningLines(value.keyWarning),
    ...unmovedLines(value.unmoved),
  ];
};

export const runImport = async (home: Home, args: ParsedArgs): Promise<number> => {
  const source = readRecords(args.rest[0]!);
  await using node = openNode(home);
  /** The lines that are not stored, by line number. */
  const outside = new Map<number, Outsider>();
  let taken = 0;
  let last: Offered | undefined;

  async function* lots(): AsyncGenerator<readonly Line[]> {
    yield* inLots(causesFirst(source.lines()));
    for (let before = 0; before < taken;) {
      before = taken;
      const again = [...outside.values()]
        .filter(({ why }) => UNDONE_BY_OTHERS.includes(why))
        .map(({ line }) => line);
      if (again.length === 0) return;
      yield again.slice(0, FIRST_LOT_LINES_MAX);
      yield* inLots(again);
    }
  }

  for await (const lot of lots()) {
    if (source.fault && source.count === 0) break;
    const answer = await node.ask('ledger.import', {
      currency: args.values.get('currency'),
      lines: lot.map(({ text }) => text),
    });
    if (!answer.ok) return show(answer, args);
    last = answer.value;
    if (!('outside' in last)) throw new Fault('node_unreachable', OLDER_NODE);
    taken += last.taken;
    for (const { number } of lot) outside.delete(number);
    for (const { line: index, ...why } of last.outside) {
      const line = lot[index]!;
      outside.set(line.number, { line, ...why });
    }
  }
  if (source.fault || !last) {
    const { status, reason } = source.fault!;
    const before = source.count === 0 ? '' : `; ${taken} records before it were new`;
    return show(refused(status, `${reason}${before}`), args);
  }
  const value = summarise(source.count, taken, last, [...outside.values()]);
  if (outside.size === 0 && value.hindrance === null) {
    return show(accepted(value), args, printImported);
  }
  if (args.values.has('json')) {
    const reason = printImported(value).join('; ');
    return showJson(refused('import_incomplete', reason), { result: value });
  }
  show(accepted(value), args, printImported);
  return EXIT.failed;
};
