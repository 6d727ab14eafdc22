/**
 * What a lab's page, its chapter and its hints say is what the grader does. This file ties each statement to a
 * program, and the matrix grades these programs.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { allLabs, ELECTIVES, LABS } from '#labs/catalog.ts';
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { wheatsOf } from '#labs/harness/matrix/subjects.ts';

const read = (file: string) => readFileSync(file, 'utf8');
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ').trim();

const mistakesIn = (page: string) => /^## Common mistakes$(.*?)^## /ims.exec(read(page))?.[1] ?? '';

/** The items of the list on a lab page. */
const itemsOf = (page: string) =>
  [...mistakesIn(page).matchAll(/^- (.*(?:\n {2}.*)*)/gm)].map(([, item]) => oneLine(item!));

/** The rows of the table in a chapter: an idea, and mostly a check and its message. */
const rowsOf = (chapter: string) =>
  [...mistakesIn(chapter).matchAll(/^\| (.*?) +\| (.*?) +\|$/gm)].slice(2).map(([, idea, seen]) => {
    const [, id = '', message = ''] = /^(\d\d\.\d+)(?: `(.*?)`)?/.exec(seen!) ?? [];
    return { idea: idea!, id, message };
  });

/** A teacher's lab takes part from the moment at which it has that wheat. */
const labs = allLabs().filter((lab) => wheatsOf(lab).includes('by-hints'));

it('looks at all thirteen labs of the kit', () => {
  expect(labs).toEqual(expect.arrayContaining([...LABS.slice(0, 13), ...ELECTIVES]));
});

describe.each(labs)('$name', async (lab) => {
  const { checks } = await lab.checkpoint();
  const { mutants }: { mutants: readonly Mutant[] } = await import(
    `../../solutions/${lab.name}/mutants/mutants.ts`
  );
  const rows = rowsOf(lab.chapter);
  const pages = readdirSync(`labs/${lab.name}`).filter((name) => name.endsWith('.md'));
  const items = pages.flatMap((name) => itemsOf(`labs/${lab.name}/${name}`));
  const mistakes = [...items, ...rows.map(({ idea }) => idea)];
  const mutantsFor = (mistake: string) =>
    mutants.filter(({ listedAs = [] }) => listedAs.some((start) => mistake.startsWith(start)));

  it('has a mutant for each common mistake of its page and its chapter', () => {
    expect(rows).not.toEqual([]);
    expect(mistakes.filter((mistake) => mutantsFor(mistake).length === 0)).toEqual([]);
    const listed = mutants.flatMap(({ listedAs = [] }) => listedAs);
    const found = (start: string) => mistakes.filter((mistake) => mistake.startsWith(start));
    expect(listed.filter((start) => found(start).length !== 1)).toEqual([]);
  });

  it('tells that mutant what the chapter quotes', () => {
    const recorded = read(`test/labs/feedback/${lab.number}.txt`).split(/^== /m);
    const feedbackOf = ({ name }: Mutant) =>
      oneLine(recorded.find((text) => text.startsWith(`${name}\n`)) ?? '');
    const untrue = rows.filter(
      ({ idea, id, message }) =>
        !mutantsFor(idea).some(
          (mutant) => mutant.killedBy === id && feedbackOf(mutant).includes(message),
        ),
    );
    expect(untrue).toEqual([]);
  });

  it('has a wheat that quotes each third hint above the code that follows it', () => {
    const files = wheatsOf(lab)
      .filter((name) => name.startsWith('by-hints'))
      .map((name) => `solutions/${lab.name}/wheats/${name}`)
      .flatMap((folder) => readdirSync(folder).map((file) => read(`${folder}/${file}`)));
    const comments = oneLine(files.join('\n').replaceAll(/^\s*(?:\/\/|\*(?!\/))/gm, ''));
    const unfollowed = checks.filter(({ hints }) => !comments.includes(oneLine(hints[2])));
    expect(unfollowed.map(({ id }) => id)).toEqual([]);
  });
});
