/**
 * Makes stack traces name the files and lines of the sources, not those of a bundled script.
 *
 * `--enable-source-maps` does the same, but reads every map at the start: 6 % of the time of `npm run lab 07`.
 */
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { fileURLToPath } from 'node:url';

/** A line and a column in a script, at the end of a line of a stack. */
const PLACE = /(file:\/\/\S+\.mjs):(\d+):(\d+)(?=\)?$)/gm;
const LINK = /^\/\/# sourceMappingURL=(?:data:application\/json;base64,(\S+)|(\S+))\s*$/m;

/**
 * The map inside or next to a script; undefined if it has none, or if its files are gone.
 *
 * @param {string} url of the script
 */
const readMap = (url) => {
  try {
    const [, inside, beside] = LINK.exec(readFileSync(new URL(url), 'utf8')) ?? [];
    if (inside) return new SourceMap(JSON.parse(Buffer.from(inside, 'base64').toString()));
    if (beside) return new SourceMap(JSON.parse(readFileSync(new URL(beside, url), 'utf8')));
  } catch {
    // A position in the bundled script is better than a second error.
  }
  return undefined;
};

/** @type {Map<string, SourceMap | undefined>} */
const maps = new Map();

/** @type {(place: string, url: string, line: string, column: string) => string} */
const asWritten = (place, url, line, column) => {
  if (!maps.has(url)) maps.set(url, readMap(url));
  const entry = maps.get(url)?.findEntry(Number(line) - 1, Number(column) - 1);
  if (!entry || !('originalSource' in entry)) return place;
  // A source that is not a file, such as `kit:NAME`, keeps its name.
  const source = new URL(entry.originalSource, url);
  const file = source.protocol === 'file:' ? fileURLToPath(source) : entry.originalSource;
  return `${file}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
};

/** From now on, a map is read when a stack first needs it. */
export const mapStacks = () => {
  const format = Error.prepareStackTrace.bind(Error);
  Error.prepareStackTrace = (...given) => String(format(...given)).replace(PLACE, asWritten);
};
