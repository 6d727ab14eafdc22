/** Two students who have learned many keys by heart, and work nothing out. Each gives the points for one page. */
import type { SolvedPart } from '#labs/harness/class/exam/content.ts';
import type { Drawn } from '#labs/harness/class/exam/questions/template.ts';

type Page = readonly Drawn[];
type Student = (page: Page) => number;

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
const best = <Item>(items: readonly Item[], scoreOf: (item: Item) => number) =>
  items.map((item) => [item, scoreOf(item)] as const).sort((a, b) => b[1] - a[1])[0]?.[0] as Item;

/** The right answers to each piece of a part that gets points of its own: a column, a box or the whole part. */
const piecesOf = ({ answer, alternatives, marking }: SolvedPart): string[][] => {
  if (marking.includes('both boxes')) return [[String(answer)]];
  if (marking.includes('correct box')) return answer.flat().map((box) => [box]);
  return answer[0]!.map((_, column) =>
    [answer.map((row) => row[column]), ...(alternatives?.[column] ?? [])].map(String),
  );
};

/** Writes the most frequent answer other than "none" into each piece of a part, and returns the points of each. */
const fixedPieces = (keys: readonly Page[], partOf: (page: Page) => SolvedPart) => {
  const learned = keys.map((page) => piecesOf(partOf(page)));
  const guesses = learned[0]!.map((_, piece) => {
    const answers = learned.flatMap((each) => each[piece]!).filter((each) => !/^none\b/.test(each));
    return best(answers, (answer) => answers.filter((each) => each === answer).length);
  });
  return (page: Page) =>
    piecesOf(partOf(page)).map(
      (right, piece) =>
        (Number(right.includes(guesses[piece]!)) * partOf(page).points) / guesses.length,
    );
};

const harmlessOf = ([, { input }]: Page) => input.answers.findIndex(({ length }) => length === 0);
const ruleOf = (page: Page, column = harmlessOf(page)) => page[1]!.input.changes[column];
const reasonOf = (page: Page) => page[1]!.question.parts[1]!.answer[0]![0]!.replace(/^.*\n/, '');

/** A learned reason always gets the point about other states. The other two need the reason of this sheet. */
const pointsFor = (page: Page, key: Page) => {
  const holdsAlways = ruleOf(key) === ruleOf(page) && reasonOf(key).includes('1 point: No');
  return holdsAlways || reasonOf(key) === reasonOf(page) ? 3 : 1;
};

/** `choose` says for which change the student writes "none", and from which key they recite the reason. */
const studentWith = (keys: readonly Page[], choose: (page: Page) => [number, Page]): Student => {
  const traces = keys[0]![0]!.question.parts.map((_, at) =>
    fixedPieces(keys, ([trace]) => trace!.question.parts[at]!),
  );
  const harms = fixedPieces(keys, ([, flaws]) => flaws!.question.parts[0]!);
  return (page) => {
    const [column, key] = choose(page);
    const forNone = column === harmlessOf(page) ? 2 + pointsFor(page, key) : 0;
    return sum([...traces.flatMap((each) => each(page)), ...harms(page).with(column, forNone)]);
  };
};

const bestReason = (keys: readonly Page[]) =>
  best(keys, (key) => sum(keys.map((page) => pointsFor(page, key))));

/** Writes the same answers on every sheet. */
export const withFixedAnswers = (keys: readonly Page[]): Student => {
  const column = best([0, 1, 2], (at) => keys.filter((key) => harmlessOf(key) === at).length);
  const key = bestReason(keys);
  return studentWith(keys, () => [column, key]);
};

/** Also reads the three changes, and knows how often each was the harmless one, and with which reason. */
export const withLearnedRules = (keys: readonly Page[]): Student => {
  const learned = new Map(
    [...new Set(keys.map((key) => ruleOf(key)))].map((rule) => {
      const own = keys.filter((key) => ruleOf(key) === rule);
      const asked = keys.filter(([, flaws]) => flaws!.input.changes.includes(rule));
      return [rule, { share: own.length / asked.length, key: bestReason(own) }];
    }),
  );
  return studentWith(keys, (page) => {
    const column = best([0, 1, 2], (at) => learned.get(ruleOf(page, at))?.share ?? 0);
    return [column, learned.get(ruleOf(page, column))!.key];
  });
};
