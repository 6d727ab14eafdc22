/**
 * Compares a learner's functions with the solution's, for `npm run lab 07 diff`. The result has the lines that differ,
 * and a few lines around them.
 */
import { linesOf, partsOf, type Part, type SourceFile } from './functions.ts';

export interface DiffRow {
  readonly sign: '-' | '+' | ' ';
  readonly text: string;
}

export interface FunctionDiff {
  /** `file` and `name` are those of the solution's function. */
  readonly file: string;
  readonly name: string;
  readonly rows: readonly DiffRow[];
}

/** Ways to recognise a function, the surest first: a learner may have moved or renamed it. */
const LIKENESSES: readonly ((mine: Part, theirs: Part) => boolean)[] = [
  (mine, theirs) => mine.file === theirs.file && mine.name === theirs.name,
  (mine, theirs) => mine.name === theirs.name && mine.name !== '',
  (mine, theirs) => mine.essence === theirs.essence,
];

/** Pairs each function of the solution with the learner's, if there is one. */
const pairsOf = (mine: readonly Part[], solution: readonly Part[]): Map<Part, Part | undefined> => {
  const left = new Set(mine);
  const pairs = new Map<Part, Part | undefined>(solution.map((part) => [part, undefined]));
  for (const isLike of LIKENESSES) {
    for (const theirs of solution) {
      const found = pairs.get(theirs) ?? [...left].find((part) => isLike(part, theirs));
      pairs.set(theirs, found);
      if (found) left.delete(found);
    }
  }
  return pairs;
};

/** A line diff by the longest common subsequence. It has all lines of both sides, and each common line once. */
const beside = (mine: readonly string[], theirs: readonly string[]): DiffRow[] => {
  // common[one][two] is the length of the longest common subsequence of the lines from these indexes on.
  const common = Array.from({ length: mine.length + 1 }, () =>
    Array.from({ length: theirs.length + 1 }, () => 0),
  );
  for (let one = mine.length - 1; one >= 0; one -= 1) {
    for (let two = theirs.length - 1; two >= 0; two -= 1) {
      common[one]![two] =
        mine[one] === theirs[two]
          ? common[one + 1]![two + 1]! + 1
          : Math.max(common[one + 1]![two]!, common[one]![two + 1]!);
    }
  }
  const rows: DiffRow[] = [];
  for (let one = 0, two = 0; one < mine.length || two < theirs.length;) {
    if (one < mine.length && mine[one] === theirs[two]) {
      rows.push({ sign: ' ', text: mine[one]! });
      one += 1;
      two += 1;
    } else if (
      two === theirs.length ||
      (one < mine.length && common[one + 1]![two]! >= common[one]![two + 1]!)
    ) {
      rows.push({ sign: '-', text: mine[one]! });
      one += 1;
    } else {
      rows.push({ sign: '+', text: theirs[two]! });
      two += 1;
    }
  }
  return rows;
};

const CONTEXT = 2;

/** Leaves out the lines that are far from a difference. Dots mark each gap between the remaining lines. */
const closeUp = (rows: readonly DiffRow[]): DiffRow[] => {
  const near = [...rows.keys()].filter((place) =>
    rows.slice(Math.max(0, place - CONTEXT), place + CONTEXT + 1).some(({ sign }) => sign !== ' '),
  );
  return near.flatMap((place, index) => {
    const isNext = index === 0 || near[index - 1] === place - 1;
    return isNext ? [rows[place]!] : [{ sign: ' ', text: '...' }, rows[place]!];
  });
};

/** Compares all files of a learner with these of the solution, in lines of at most that width. */
export const compare = async (
  mine: readonly SourceFile[],
  solution: readonly SourceFile[],
  widthMax: number,
): Promise<readonly FunctionDiff[]> => {
  const [ours, theirs] = await Promise.all(
    [mine, solution].map(async (files) => (await Promise.all(files.map(partsOf))).flat()),
  );
  const differing = [...pairsOf(ours!, theirs!)].filter(
    ([part, found]) => part.essence !== '' && part.essence !== found?.essence,
  );
  return Promise.all(
    differing.map(async ([part, found]) => {
      const lines = found ? await linesOf(found, widthMax) : [];
      const rows = beside(lines, await linesOf(part, widthMax));
      return { file: part.file, name: part.name, rows: closeUp(rows) };
    }),
  );
};
