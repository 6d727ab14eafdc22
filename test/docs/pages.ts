/** The pages of the kit, by their paths from its root. */
import { readdirSync } from 'node:fs';
import { allLabs } from '#labs/catalog.ts';

const pagesIn = (folder: string): readonly string[] =>
  readdirSync(new URL(`../../${folder}`, import.meta.url))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${folder}/${name}`);

/** The look-up pages of the manual. */
export const MANUAL_PAGES = pagesIn('modules/manual');

export const PAGES = [
  'README.md',
  'manual.md',
  ...pagesIn('labs'),
  'labs/harness/README.md',
  'reference/README.md',
  'reference/library/README.md',
  ...pagesIn('modules'),
  ...MANUAL_PAGES,
  ...allLabs().flatMap(({ name }) => pagesIn(`labs/${name}`)),
];
