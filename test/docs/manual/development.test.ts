/** The pages on development and on benchmarks agree with the code. */
import { expect, it } from 'vitest';
import { textOf } from '#test/support/text.ts';
import { rowsUnder, sectionOf, tablesIn } from './page.ts';

interface Dependencies {
  readonly [name: string]: string;
}
const packageJson = JSON.parse(textOf('package.json')) as {
  readonly dependencies?: Dependencies;
  readonly devDependencies?: Dependencies;
  readonly optionalDependencies?: Dependencies;
};

/** Every package that npm installs, by its folder. The kit itself has none. */
const { '': _kit, ...lock } = (
  JSON.parse(textOf('package-lock.json')) as {
    readonly packages: {
      readonly [folder: string]: { readonly license?: string; readonly dev?: boolean };
    };
  }
).packages;
const licenceOf = (name: string): string | undefined => lock[`node_modules/${name}`]?.license;

/** A row of the manual can name several packages: `libp2p-quic-*`. */
const namePattern = (cell: string): RegExp =>
  new RegExp(`^${cell.replace(/[^\w*]/g, '\\$&').replace('*', '[\\w-]+')}$`);

it('gives a reason and the licence for every package that package.json names', () => {
  const { dependencies, devDependencies, optionalDependencies } = packageJson;
  const names = Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies });
  const rows = rowsUnder('development', 'Packages');
  const wrong = names.filter((name) => {
    const row = rows.find(([first = '']) => namePattern(first).test(`\`${name}\``));
    return row?.length !== 3 || row[1] === '' || row[2] !== licenceOf(name);
  });
  expect(wrong).toEqual([]);
});

it('names the licence of every package that these bring along', () => {
  const { dependencies = {}, optionalDependencies = {} } = packageJson;
  const named = Object.keys({ ...dependencies, ...optionalDependencies }).map(licenceOf);
  const installed = Object.values(lock).filter(({ dev, license }) => !dev && license);
  expect(installed.length).toBeGreaterThan(named.length);
  expect(installed.filter(({ license }) => !named.includes(license))).toEqual([]);
});

it('has figures only of benchmarks that there are', () => {
  const names = textOf('test/bench/main.ts').match(/(?<=^ {2})\w+(?=: async)/gm) ?? [];
  const tables = ['Labs', 'A node'].map(
    (heading) => tablesIn(sectionOf('benchmarks', heading))[0]!,
  );
  for (const [words = ''] of tables.flat()) expect(names).toContain(/\w+/.exec(words)![0]);
});
