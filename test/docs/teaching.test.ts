/** All pages give the titles, times and steps of the catalogue. */
import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { CORE_PATH, ELECTIVES, LABS, ownNumberOf } from '#labs/catalog.ts';
import { textOf } from '#test/support/text.ts';

it('the plan of fourteen weeks hands out the labs of its weeks, and has their hours', () => {
  const plan = textOf('modules/teaching.md').split('### Fourteen Weeks')[1].split('\n## ')[0];
  const weeks = [...plan.matchAll(/^\| \d+ .*\|(.+)\|$/gm)];
  const numbers = [...new Set(weeks.flatMap(([, labs]) => labs.match(/(?<=\[lab )\d\d/g) ?? []))];
  const labs = numbers.map((number) =>
    [...ELECTIVES, ...LABS].find((lab) => ownNumberOf(lab) === number),
  );
  expect(weeks).toHaveLength(14);
  expect(plan).toContain(`\`labs ${numbers.toSorted().join()}\``);
  expect(plan).toContain(`${labs.reduce((sum, lab) => sum + lab.minutes, 0) / 60} hours of labs`);
});

// A teacher's own lab needs no more than its row in the plan.
const OF_KIT = LABS.slice(0, 13);

it.each(['README.md', 'modules/README.md'])('%s has the hours of the thirteen labs', (path) => {
  const minutes = OF_KIT.reduce((sum, lab) => sum + lab.minutes, 0);
  expect(textOf(path)).toContain(`about ${Math.round(minutes / 60)} hours`);
});

it.each([...OF_KIT, ...ELECTIVES])(
  'the plan and the page of $name have its time',
  ({ name, minutes }) => {
    const [, planned] =
      new RegExp(`/${name}/.*\\| (\\S+) +\\|`).exec(textOf('modules/README.md')) ?? [];
    const [, from, to = from] =
      /\*\*Time:\*\* \D*([\d.]+)(?: to ([\d.]+))? hours/.exec(textOf(`labs/${name}/README.md`)) ??
      [];
    expect(60 * Number(planned)).toBe(minutes);
    expect(30 * (Number(from) + Number(to))).toBe(minutes);
  },
);

it.each([...OF_KIT, ...ELECTIVES])('$name has one title, and tested steps', (lab) => {
  const { name, title, steps } = lab;
  const number = ownNumberOf(lab);
  const text = textOf(`labs/${name}/README.md`);
  expect(text.split('\n')[0]).toBe(`# Lab ${number}: ${title}`);
  for (const path of ['README.md', 'modules/README.md']) {
    expect(textOf(path)).toContain(`[${number} ${title}](`);
  }
  const sections = text.split(/^## /m).slice(1, steps.length + 1);
  expect(sections.map((section) => section.split('\n')[0])).toEqual(
    steps.map((step, index) => `Step ${index + 1}: ${step.title}`),
  );
  const prose = sections.map((section) => section.replaceAll(/```.*?```/gs, ''));
  expect(prose.filter((section) => section.split(/\s+/).length >= 450)).toEqual([]);
  expect(existsSync(`test/labs/${name}/steps.system.test.ts`)).toBe(true);
});

it.each(['README.md', 'modules/README.md'])(
  '%s has the labs and hours of the core path',
  (path) => {
    const core = LABS.filter(({ name }) => CORE_PATH.includes(name));
    const numbers = new Intl.ListFormat('en-GB').format(core.map(({ number }) => number));
    const hours = core.reduce((sum, { minutes }) => sum + minutes, 0) / 60;
    expect(textOf(path)).toMatch(new RegExp(`labs ${numbers}\\b.* ${hours} hours`));
  },
);
