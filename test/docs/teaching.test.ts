/** All pages give the times of the catalogue, and the page for teachers has the sittings of the lab pages. */
import { expect, it } from 'vitest';
import { allLabs, ELECTIVES, LABS, ownNumberOf } from '#labs/catalog.ts';
import { textOf } from '#test/support/text.ts';

const page = textOf('modules/teaching.md');
const NUMBERS = ['One', 'Two', 'Three', 'Four', 'Five'];

it('has the time and the sittings of each lab', () => {
  const rows = [
    ...page.matchAll(/^\| \[.+?\]\((.+?)\) +\| (\d\d) +\| (\S+) hours +\| (\d) +\|$/gm),
  ];
  const told = rows.map(([, chapter, number, hours, sittings]) => ({
    chapter: `modules/${chapter}`,
    number,
    minutes: 60 * Number(hours),
    sittings: Number(sittings),
  }));
  const known = allLabs().map(({ name, chapter, number, minutes, steps }) => {
    const heading = /^## (\w+) sittings$/m.exec(textOf(`labs/${name}/README.md`));
    return {
      chapter,
      number: ownNumberOf({ number }),
      minutes,
      sittings: steps?.length ?? NUMBERS.indexOf(heading?.[1] ?? '') + 1,
    };
  });
  expect(new Set(told)).toEqual(new Set(known));
});

it('has the sum of the hours', () => {
  const minutes = LABS.reduce((sum, lab) => sum + lab.minutes, 0);
  expect(page).toContain(`about ${Math.round(minutes / 60)} hours`);
});

// A teacher's own lab needs no more than its rows in the two tables.
const OF_KIT = LABS.slice(0, 13);

it.each(['README.md', 'modules/README.md'])('%s has the hours of the thirteen labs', (path) => {
  const minutes = OF_KIT.reduce((sum, lab) => sum + lab.minutes, 0);
  expect(textOf(path)).toContain(`about ${Math.round(minutes / 60)} hours`);
});

it.each([...OF_KIT, ...ELECTIVES])(
  'the plan and the page of $name have its time',
  ({ name, minutes }) => {
    const [, planned] =
      new RegExp(`\\[${name}\\].*\\| (\\S+) +\\|`).exec(textOf('modules/README.md')) ?? [];
    const [, from, to = from] =
      /\*\*Time:\*\* \D*([\d.]+)(?: to ([\d.]+))? hours/.exec(textOf(`labs/${name}/README.md`)) ??
      [];
    expect(60 * Number(planned)).toBe(minutes);
    expect(30 * (Number(from) + Number(to))).toBe(minutes);
  },
);
