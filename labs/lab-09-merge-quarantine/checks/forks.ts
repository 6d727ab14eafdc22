/** 09.1: which entries are rivals. */
import { check, type Check } from '#checkpoint';
import { families, type Entry } from '../given.ts';
import { functionsOf, idsIn } from '../parts.ts';
import {
  drawHistory,
  historyText,
  linesOf,
  signs,
  smallerHistories,
  withoutLetters,
} from './histories.ts';

/** Each fork as a text, with the ids in order. */
type Forks = readonly string[];

const textOf = (ids: readonly string[]): string => ids.toSorted().join(' ');

const forksOf = (entries: readonly Entry[]): Forks =>
  families(entries)
    .filter(({ length }) => length > 1)
    .map((family) => textOf(family.map(({ id }) => id)));

const said = (forks: Forks): string =>
  forks.length === 0 ? 'no fork' : forks.map((fork) => `(${fork})`).join(' ');

const HISTORIES = 12;

export const forkCheck: Check = check({
  id: '09.1',
  law: 'Two entries of one author after the same entry are a fork',
  points: 4,
  place: { file: 'forks.ts', symbol: 'forksIn' },
  inputs: ({ random }): readonly (readonly Entry[])[] => [
    [signs('ann#1'), signs('ann#2a', 'ann#1'), signs('ann#2b', 'ann#1')],
    [signs('ann#1a'), signs('ann#1b')],
    [signs('ann#1'), signs('ben#1'), signs('cleo#1')],
    [signs('ann#1'), signs('ann#2', 'ann#1'), signs('ann#3', 'ann#2')],
    ...Array.from({ length: HISTORIES }, () => random.shuffle(drawHistory(random, 25))),
    [signs('ben#1a'), signs('ben#1b'), signs('ben#1c')],
  ],
  observe(parts, entries): Forks | null {
    const forks = functionsOf(parts).forksIn(entries);
    return Array.isArray(forks) ? forks.map((fork) => textOf(idsIn(fork) ?? [])) : null;
  },
  judge(entries, found) {
    const right = forksOf(entries);
    const [missing] = right.filter((fork) => !found?.includes(fork));
    const [extra] = (found ?? []).filter((fork, place, all) =>
      right.includes(fork) ? all.indexOf(fork) !== place : true,
    );
    if (found && missing === undefined && extra === undefined) return undefined;
    const wrong = (missing ?? extra ?? '').split(' ');
    const marked = entries.findLast(({ id }) => wrong.includes(id))?.id ?? '';
    return {
      ...(missing === undefined
        ? { diagnosis: 'fork-invented', headline: `These are no fork: ${extra}` }
        : { diagnosis: 'fork-overlooked', headline: `forksIn does not find the fork ${missing}` }),
      input: entries.map(({ id }) => id).join(', '),
      saw: found ? said(found) : 'no list',
      expected: said(right),
      because:
        'rivals have the same author, and come after the same entry or are all first entries',
      trace: entries.length <= 8 ? linesOf(entries, marked, 'look here') : [],
    };
  },
  inputText: historyText,
  smaller: (entries) => smallerHistories(entries).map(withoutLetters),
  proves: (count) => `${count} histories with forks of two and more rivals, and without a fork`,
});
