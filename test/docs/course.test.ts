/**
 * The course says what is so: excerpts, checks, lengths, commands and runs in the pages of `modules/` and
 * of the labs are held against the code they speak of.
 *
 *   <!-- excerpt: FILE#SYMBOL -->       the fence below stands in FILE, from the declaration of SYMBOL on;
 *                                       a line `// ...` in it leaves something out
 *   <!-- played: NAMES | STEPS -->      the fence below is that run of correct nodes, in the labs' words;
 *                                       `npm run renew` writes it
 *   Change `FILE`: `SYMBOL` (N lines)   so long is that function in the plain solution
 *   | effect `NAME` | `FIELD` |         a lab page lists the fields of effects and messages; so with `message`
 *
 * The mistakes of a chapter quote messages as they stand in the lab's file in `test/labs/feedback`.
 * The table of `modules/README.md` links to the chapters and labs that are there, and to no others.
 */
import { readdirSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { allLabs, markedLabs } from '#labs/catalog.ts';
import type { Verb } from '#labs/checkpoint.ts';
import { FORMATS } from '#labs/harness/class/formats/formats.ts';
import { readRequest } from '#labs/harness/commands/request.ts';
import { readStep, type Name, type Step } from '#labs/harness/gossip-world/step.ts';
import { linesOf } from '#labs/harness/gossip-world/describe-event.ts';
import { play } from '#labs/harness/gossip-world/world.ts';
import { expectRecorded } from '#test/support/recorded.ts';
import { textOf } from '#test/support/text.ts';
import { MANUAL_PAGES } from './pages.ts';

const ROOT = new URL('../../', import.meta.url);

const chapters = (await readdir(new URL('modules/', ROOT)))
  .filter((name) => name.endsWith('.md'))
  .map((name) => `modules/${name}`)
  .sort();
const pagesOf = (lab: string) =>
  readdirSync(new URL(`labs/${lab}`, ROOT))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `labs/${lab}/${name}`);
const labPages = allLabs().flatMap(({ name }) => pagesOf(name));
const pages = [
  'README.md',
  'manual.md',
  'labs/marks.md',
  'reference/README.md',
  ...MANUAL_PAGES,
  ...chapters,
  ...labPages,
];

const FOLDERS = ['labs', 'modules', 'reference', 'solutions', 'test'];
const filesIn = async (folder: string): Promise<string[]> => {
  const paths = await readdir(new URL(folder, ROOT), { recursive: true });
  const own = paths.filter((path) => !path.includes('node_modules'));
  return [folder, ...own.map((path) => `${folder}/${path.replaceAll('\\', '/')}`)];
};
const everyFile = [...(await readdir(ROOT)), ...(await Promise.all(FOLDERS.map(filesIn))).flat()];

/** A page without its blocks of code, and without code between backticks: what is said in words. */
const proseOf = (text: string): string =>
  text
    .replace(/^```.*?^```$/gms, '')
    .replace(/^ {4}\S.*$/gm, '')
    .replace(/`[^`\n]*`/g, '');

/** Lines of code, whatever their indentation. */
const linesIn = (text: string): string[] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.trim());

const declarationOf = (symbol: string): RegExp =>
  new RegExp(
    `^ *(?:export )?(?:(?:const|interface|type|function) ${symbol}\\b|${symbol}(?:\\((?!\\);)|: ))`,
    'm',
  );

// --- Excerpts -----------------------------------------------------------------------------------------

const EXCERPT = /<!-- excerpt: (\S+)#(\S+) -->\n\n```ts\n(.*?)^```$/gms;

/** What of an excerpt does not stand in its file where it says. */
const misquoted = (file: string, symbol: string, excerpt: string): string[] => {
  const source = textOf(file);
  const start = declarationOf(symbol).exec(source)?.index;
  if (start === undefined) return [`${file} declares no ${symbol}`];
  let rest = linesIn(source.slice(start)).join('\n');
  const wrong: string[] = [];
  for (const piece of excerpt.split(/^ *\/\/ \.\.\.\n/m)) {
    const wanted = linesIn(piece).join('\n');
    const at = `\n${rest}\n`.indexOf(`\n${wanted}\n`);
    if (at === -1) wrong.push(`${file}#${symbol}: ${piece}`);
    else rest = rest.slice(at + wanted.length);
  }
  return wrong;
};

// --- Runs ---------------------------------------------------------------------------------------------

const PLAYED = /<!-- played: ([^|]+?) \| ([^|]+?) -->\n\n```text\n.*?^```$/gms;

/** A run of correct nodes from its first step on, as the labs put it into words. */
const runOf = (names: readonly Name[], steps: readonly Step[]): string => {
  const { events } = play({ names, steps, seed: 'course' });
  const first = events.findIndex(({ on }) => on === 'step');
  return linesOf(events.slice(first))
    .map(({ atMs = 0, text }) => `t=${(atMs / 1_000).toFixed(1)} s  ${text}\n`)
    .join('');
};

/** The block as it should be, its comment included. */
const blockOf = (names: string, steps: string): string => {
  const nodes = names.split(' ') as Name[];
  const schedule = steps.split(', ') as Step[];
  const wrong = schedule.find((step) => readStep(step, nodes) === undefined);
  if (wrong !== undefined) throw new Error(`no step: ${wrong}`);
  const run = runOf(nodes, schedule);
  return `<!-- played: ${names} | ${steps} -->\n\n\`\`\`text\n${run}\`\`\``;
};

// --- Commands -----------------------------------------------------------------------------------------

/** Commands in blocks, indented blocks and between backticks, without what stands beside them. */
const commandsIn = (text: string): string[] => {
  const shown = text.match(/(?<=`)npm run [^`\n]+(?=`)|(?<=^ {4}|&& )npm run \S.*$/gm) ?? [];
  return shown.map((line) => line.split(/ {2,}/)[0]!.trim());
};

/** What is wrong with a command. */
const wrongWith = (command: string, scripts: ReadonlySet<string>): string | undefined => {
  const [script, ...words] = command.replace(' -s', '').split(' ').slice(2);
  if (script === undefined) return undefined;
  if (!scripts.has(script)) return `${command}: no such script`;
  if (script !== 'lab' || words.includes('LAB')) return undefined;
  try {
    readRequest(words);
    return undefined;
  } catch (error) {
    return `${command}: ${String(error)}`;
  }
};

// --- Lengths -----------------------------------------------------------------------------------------

/** Lines of a function: up to the next thing that begins no deeper than it. */
const lengthOf = (source = '', symbol: string): number => {
  const lines = source.slice(declarationOf(symbol).exec(source)?.index).split('\n');
  const depthOf = (line = ''): number => line.search(/\S/);
  const depth = depthOf(lines[0]);
  const next = lines.findIndex(
    (line, index) =>
      index > 0 &&
      line !== '' &&
      (depthOf(line) < depth || (depthOf(line) === depth && !/^ *[)\]}]/.test(line))),
  );
  return lines.slice(0, next === -1 ? undefined : next).findLastIndex((line) => line !== '') + 1;
};

// --- Tables -------------------------------------------------------------------------------------------

const cells = (row: string): string[] =>
  row
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());

const quoted = (cell = ''): string[] =>
  [...cell.matchAll(/`([\w-]+)`/g)].map(([, word = '']) => word);

/** The fields of each effect and message in a table; an empty first cell repeats the one above. */
const listedFields = (page: string): Map<string, string[]> => {
  const listed = new Map<string, string[]>();
  let names: string[] = [];
  for (const row of page.match(/^\|.*$/gm) ?? []) {
    const [where = '', fields] = cells(row);
    if (where !== '') names = /^(?:effect|message) /.test(where) ? quoted(where) : [];
    for (const name of names) listed.set(name, [...(listed.get(name) ?? []), ...quoted(fields)]);
  }
  return listed;
};

/** The fields of each effect or message in a contract, and whether they are optional. */
const declaredFields = (contract: string): Map<string, Map<string, boolean>> => {
  const pieces = contract.split(/readonly (?:effect|type): '/).slice(1);
  return new Map(
    pieces.map((piece) => {
      const [declaration = ''] = piece.split(/^ *\};?$/m);
      const fields = [...declaration.matchAll(/readonly (\w+)(\??):/g)];
      const name = piece.slice(0, piece.indexOf("'"));
      return [name, new Map(fields.map(([, field = '', mark]) => [field, mark === '?']))];
    }),
  );
};

describe('the plan of the course', () => {
  const rows = (textOf('modules/README.md').match(/^\| \[[^\]]+\]\(\d\d-.*$/gm) ?? []).map(cells);

  it('links to the chapters that are there, and to no others', () => {
    const linked = rows.flatMap(([chapter = '']) => /\]\((.+)\)$/.exec(chapter)?.[1] ?? []);
    expect(linked.map((name) => `modules/${name}`)).toEqual(
      chapters.filter((path) => /\/\d\d-/.test(path)),
    );
  });

  it('links to the labs that are there, and to no others', () => {
    const linked = rows.flatMap(([, lab = '']) => {
      const name = /^\[.+\]\(\.\.\/labs\/(.+)\/README\.md\)$/.exec(lab)?.[1];
      return name === undefined ? [] : [name];
    });
    // The row of a teacher's lab may stand above or below the electives.
    expect(new Set(linked)).toEqual(new Set(allLabs().map(({ name }) => name)));
  });
});

describe.each(pages)('%s', (page) => {
  const text = textOf(page);

  it('quotes code as it stands there', () => {
    const quotes = [...text.matchAll(EXCERPT)];
    const wrong = quotes.flatMap(([, file = '', symbol = '', excerpt = '']) =>
      misquoted(file, symbol, excerpt),
    );
    expect(wrong).toEqual([]);
    expect(quotes).toHaveLength(text.match(/<!-- excerpt/g)?.length ?? 0);
    expect(quotes).toHaveLength(text.match(/^```ts$/gm)?.length ?? 0);
  });

  it('shows runs as they are', () => {
    const runs = [...text.matchAll(PLAYED)];
    const made = text.replace(PLAYED, (_, names: string, steps: string) => blockOf(names, steps));
    expectRecorded(page, made);
    expect(runs).toHaveLength(text.match(/<!-- played/g)?.length ?? 0);
  });

  it('names no file that is not there', () => {
    // A learner's files begin as the stub's.
    const named = [...text.matchAll(/`([\w./-]+\.(?:ts|md))`/g)].map(([, path = '']) =>
      path.replace(/^labs\/mine\/([^/]+)/, 'labs/$1/stub'),
    );
    const isThere = (path: string): boolean =>
      everyFile.some((file) => file === path || (!path.includes('/') && file.endsWith(`/${path}`)));
    expect(named.filter((path) => !isThere(path) && path !== FORMATS.markdown.file)).toEqual([]);
  });

  it('shows commands that there are', () => {
    const { scripts } = JSON.parse(textOf('package.json')) as { scripts: object };
    const known = new Set(Object.keys(scripts));
    const wrong = commandsIn(text).map((command) => wrongWith(command, known));
    expect(wrong.filter((each) => each !== undefined)).toEqual([]);
  });

  it('does not tell the reader that something is easy', () => {
    const banned = /\b(?:just|simply|obvious(?:ly)?|eas(?:y|ily)|trivial(?:ly)?|of course)\b/gi;
    expect(proseOf(text).match(banned) ?? []).toEqual([]);
  });
});

describe.each(allLabs())('the pages of $name', async (lab) => {
  const { checks } = await lab.checkpoint();
  const chapter = textOf(lab.chapter);
  const page = pagesOf(lab.name).map(textOf).join('\n');

  it('the lab page lists every check with its verb, law and points', () => {
    const rows = (page.match(/^\| \d\d\.\d+ .*$/gm) ?? []).map(cells);
    const listed = rows.map(([id, verb, law, points]) => ({ id, verb, law, points }));
    expect(listed).toEqual(
      checks.map(({ id, verb, law, points }) => ({ id, verb, law, points: String(points) })),
    );
    const sum = checks.reduce((total, { points }) => total + points, 0);
    expect(page).toContain(`${sum} points`);
    expect(chapter).toContain(`${sum} points`);
  });

  it('the lab page lists the fields of effects and messages as the contracts have them', () => {
    const contracts = ['effects', 'messages'].map((name) =>
      textOf(`reference/contracts/${name}.ts`),
    );
    const declared = new Map(contracts.flatMap((contract) => [...declaredFields(contract)]));
    const wrong = [...listedFields(page)].flatMap(([name, listed]) => {
      const fields = declared.get(name) ?? new Map<string, boolean>();
      const left = [...fields.keys()].filter(
        (field) => !fields.get(field) && field !== 'topic' && !listed.includes(field),
      );
      const invented = listed.filter((field) => !fields.has(field));
      return [
        ...left.map((field) => `${name} also has ${field}`),
        ...invented.map((field) => `${name} has no ${field}`),
      ];
    });
    expect(wrong).toEqual([]);
  });

  it('the chapter lists the laws', () => {
    const numbered = [...chapter.matchAll(/^(\d+)\. (.+)\. \((\d\d\.\d+)\)$/gm)];
    const laws = numbered.map(([, , law, id]) => ({ id, law }));
    const implemented = checks.filter(({ verb }) => verb === 'implement');
    expect(laws).toEqual(implemented.map(({ id, law }) => ({ id, law })));
  });
});

// The first chapter is about the kit, and has none of these parts.
describe.each(markedLabs())('the chapter of $name', async (lab) => {
  const { checks } = await lab.checkpoint();
  const chapter = textOf(lab.chapter);
  const page = pagesOf(lab.name).map(textOf).join('\n');

  it('the chapter quotes messages that learners get', () => {
    // Whose entry it is hangs on the seed.
    const anyOf = (text: string): string =>
      text
        .replace(/\s+/g, ' ')
        .replace(/\b(?:ann|ben|cleo)\b/g, 'NAME')
        .replace(/\d+/g, 'N');
    const given = anyOf(textOf(`test/labs/feedback/${lab.number}.txt`));
    const quotes = [...chapter.matchAll(/^\|.*\| \d\d\.\d+ `([^`]+)`/gm)].map(
      ([, text = '']) => text,
    );
    expect(quotes.filter((text) => !given.includes(anyOf(text)))).toEqual([]);
    expect(quotes.length).toBeGreaterThan(0);
  });

  it('the checkpoint of the chapter names every check under its verb', () => {
    const rows = (chapter.match(/^\| \*\*\w+\*\* .*$/gm) ?? []).map(cells);
    const named = rows.map(([verb, , ids = '']) => [verb?.replaceAll('*', ''), ids.split(' ')]);
    const verbs: readonly Verb[] = ['trace', 'explain', 'debug', 'implement'];
    const idsOf = (verb: Verb): string[] =>
      checks.filter((check) => check.verb === verb).map(({ id }) => id);
    expect(named).toEqual(
      verbs.filter((verb) => idsOf(verb).length > 0).map((verb) => [verb, idsOf(verb)]),
    );
  });

  it('both say how long the plain solution is', () => {
    const listed = [...page.matchAll(/^\| `(\S+\.ts)` .*\| +(\d+) +\|$/gm)];
    const told = Object.fromEntries(listed.map(([, file = '', length]) => [file, Number(length)]));
    const texts = lab.files.map((file) => [file, textOf(`solutions/${lab.name}/${file}`)] as const);
    const lengths = texts.map(([file, source]) => [file, source.trimEnd().split('\n').length]);
    expect(told).toEqual(Object.fromEntries(lengths));

    const sources = new Map(texts);
    const tasks = [...chapter.matchAll(/Change\*\* `(\S+\.ts)`: (.*?)\.\s/gs)];
    const functions = tasks.flatMap(([, file = '', list = '']) =>
      [...list.matchAll(/`(\w+)`\s+\((\d+) lines?\)/g)].map(
        ([, symbol = '', length]) => [file, symbol, Number(length)] as const,
      ),
    );
    const wrong = functions
      .map(([file, symbol, length]) => ({
        symbol,
        length,
        is: lengthOf(sources.get(file), symbol),
      }))
      .filter(({ length, is }) => length !== is);
    expect(wrong).toEqual([]);
    expect(functions.length).toBeGreaterThan(0);
  });
});
