/** reference/README.md leads from each lab into the node, and what it says of files and functions is so. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ELECTIVES, LABS, ownNumberOf, type Lab } from '#labs/catalog.ts';
import { ROOT } from '#start/bundle.mjs';
import { textOf } from '#test/support/text.ts';
import { codesIn, rowsUnder, sectionOf } from './manual/page.ts';

const PAGE = 'reference/README.md';
const FILES_MAX = 3;
const LINES_MAX = 500;

const paths = readdirSync(join(ROOT, 'reference'), { recursive: true, encoding: 'utf8' }).map(
  (path) => `/${path.replaceAll('\\', '/')}`,
);

/** A constant, a type, or a method or function in an object. */
const declarationOf = (name: string): RegExp =>
  new RegExp(
    `^ *(?:export )?(?:(?:const|interface|function\\*?) ${name}\\b|(?:async )?${name}(?:\\(|: ))`,
    'm',
  );

/** The start of a function or a method, with its name. A parameter that has a line of its own is none. */
const FUNCTION =
  /^ *(?:export )?(?:const |async )?(\w+)(?:\(|(?:: [^=\n]+)? = (?:async )?[(<]|: \((?!.*,\n))/gm;

/** The functions of a stub that call `todo`. */
const tasksOf = ({ name, files }: Lab): readonly string[] =>
  files
    .filter((file) => file !== 'answers.ts')
    .flatMap((file) =>
      textOf(`labs/${name}/stub/${file}`)
        .split(/\btodo\(/)
        .slice(0, -1),
    )
    .map((before) => [...before.matchAll(FUNCTION)].at(-1)![1]!);

const isInReference = (lab: Lab): boolean =>
  Object.values(lab.reference).every((file) => file.startsWith('reference/'));

// A teacher's lab needs no row, and neither does an elective whose reference lies in its own folder.
describe.each([...LABS.slice(0, 13), ...ELECTIVES.filter(isInReference)])(
  'the row of lab $number',
  (lab) => {
    const heading = `Lab ${ownNumberOf(lab)}`;
    const paragraphOf = (lead: string): string =>
      sectionOf(PAGE, heading)
        .split('\n\n')
        .find((text) => text.trim().startsWith(`**${lead}**`))!;

    it('is linked from the lab page and from the chapter', () => {
      for (const page of [`labs/${lab.name}/README.md`, lab.chapter]) {
        expect(textOf(page)).toContain(`/${PAGE}#lab-${ownNumberOf(lab)})`);
      }
    });

    it(`asks to read at most ${FILES_MAX} files with ${LINES_MAX} lines`, () => {
      const [sentence = ''] = paragraphOf('Read').split(/\.\s/);
      const files = [...sentence.matchAll(/\]\((.+?)\)/g)].map(([, path]) =>
        textOf(`reference/${path}`),
      );
      expect(files.length).toBeGreaterThan(0);
      expect(files.length).toBeLessThanOrEqual(FILES_MAX);
      expect(files.join('').split('\n').length - 1).toBeLessThanOrEqual(LINES_MAX);
    });

    it('has every function that the stub asks for', () => {
      const listed = rowsUnder(PAGE, heading).flatMap(([yours = '']) => codesIn(yours));
      expect(tasksOf(lab).length).toBeGreaterThan(0);
      expect(tasksOf(lab).filter((name) => !listed.includes(name))).toEqual([]);
    });

    it('links each name to the file that declares it', () => {
      const links = [...sectionOf(PAGE, heading).matchAll(/\[`(\w+)`\]\((.+?)\)/g)];
      expect(links.length).toBeGreaterThan(0);
      const wrong = links.filter(
        ([, name, path]) => !declarationOf(name!).test(textOf(`reference/${path}`)),
      );
      expect(wrong.map(([link]) => link)).toEqual([]);
    });

    it('skips files that exist', () => {
      const skipped = codesIn(paragraphOf('Skip')).filter((code) => /\.ts$|\/$/.test(code));
      expect(skipped.length).toBeGreaterThan(0);
      const isThere = (name: string): boolean =>
        paths.some((path) => path.endsWith(`/${name.replace(/\/$/, '')}`));
      expect(skipped.filter((name) => !isThere(name))).toEqual([]);
    });
  },
);

describe('the walk of lab 07', () => {
  const section = sectionOf(PAGE, 'Lab 07');

  it('links to the files that it names, and to no other source file', () => {
    const sourcesIn = (text: string) => new Set(text.match(/(?<=\]\()[^)]+\.ts\b/g));
    expect(sourcesIn(section)).toEqual(sourcesIn(section.split(/\.\s/)[0]!));
  });

  it('follows the steps of the lab', () => {
    const { steps = [] } = LABS.find(({ number }) => number === '07')!;
    expect(section.match(/(?<=^### ).+/gm)).toEqual(steps.map(({ title }) => title));
  });

  it('quotes calls that stand in the function that it links', () => {
    const calls = [...section.matchAll(/\[`(\w+)`\]\(([^)]+)\) calls `(.+?)`/g)];
    expect(calls.length).toBeGreaterThan(0);
    for (const [, name, path, call] of calls) {
      const paragraphs = textOf(`reference/${path}`).split('\n\n');
      expect(paragraphs.find((text) => declarationOf(name!).test(text))).toContain(call);
    }
  });
});
