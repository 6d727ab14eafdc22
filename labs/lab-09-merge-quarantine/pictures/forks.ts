/**
 * Draws the pictures for checks 09.1 to 09.4 of lab 09 (merge and quarantine): the forks that `forksIn` finds, and the
 * entries that count according to `standing`.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Finding } from '#checkpoint';
import { entryGraph, expectedBy, ordinal, truncated } from '#labs/harness/checks/entry-graph.ts';
import type { Located } from '#labs/harness/checks/located.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Picture } from '#labs/pictures.ts';
import type { Chip, Graph, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import type { Called, Calls } from '../checks/calls.ts';
import type { Counting, History } from '../checks/counting.ts';
import { judgeForks, type Forks } from '../checks/forks.ts';
import { entryText, namesText, rivalsIn } from '../checks/histories.ts';
import { callOf, judgeOrders, triedOrders, type Seen } from '../checks/order.ts';
import { judgeCost, judgeStop, type Answered, type Asked } from '../checks/standing.ts';
import { signs } from '../given.ts';
import { ARROWS, boxesOf, forkAt, idsText, LEGEND } from './entries.ts';

const LANES_MAX = 4;
const ROWS_MAX = 12;

/** ann goes on after her fork, and ben depends on one of its branches. */
const example = (): History => ({
  entries: [
    signs('ann#1'),
    signs('ann#2b', 'ann#1'),
    signs('ben#1', null, ['ann#2b']),
    signs('ann#2a', 'ann#1'),
    signs('ann#3', 'ann#2a'),
  ],
});

const stateOf = (counting: Counting, id: string): Chip => {
  const tone = counting.includes(id) ? 'good' : 'off';
  return { text: LEGEND[tone], tone };
};

/** One result of `standing`. */
const countingGraph = (
  title: string,
  history: History,
  counting: Counting,
  located?: Located,
): Graph =>
  entryGraph({
    title,
    arrows: ARROWS,
    caption: `standing() got the list ${namesText(history.entries)}.${idsText(history)}`,
    legend: LEGEND,
    boxes: boxesOf(history.entries, located, ({ id }, index) => {
      const { text, tone } = stateOf(counting, id);
      return { lines: [`came ${ordinal(index)}`, text], tone };
    }),
    focus: forkAt(history.entries, located?.entry),
    finding: located,
  });

/** The entries alone, if there is no result that says which of them count. */
const plainGraph = ({ entries }: History, caption: string, finding: Finding | undefined): Graph =>
  entryGraph({
    title: 'The entries',
    arrows: ARROWS,
    caption,
    legend: {},
    boxes: boxesOf(entries, undefined, () => ({})),
    finding,
  });

/** The results of `standing` while the entries arrive. If one is wrong, it is the last one. */
const growingTimeline = (
  { entries }: History,
  countings: readonly Counting[],
  located?: Located,
): Timeline => {
  const ids = entries.map(({ id }) => id);
  const wanted = new Set([...(located?.entry ? [located.entry] : []), ...rivalsIn(entries)]);
  const lanes = (wanted.size > 0 ? [...wanted] : ids).slice(0, LANES_MAX).toSorted();
  const rows = entries.map((entry, index): TimelineRow => {
    const wrong = index === entries.length - 1 ? located : undefined;
    return {
      time: `step ${index + 1}`,
      text: entryText(entry),
      states: lanes.map((id) =>
        ids.indexOf(id) > index
          ? null
          : { ...stateOf(countings[index]!, id), isWrong: id === wrong?.entry },
      ),
      wrong: expectedBy(wrong),
    };
  });
  const isLong = rows.length > ROWS_MAX;
  const changes = rows.filter(
    ({ states }, index) => !isDeepStrictEqual(states, rows[index - 1]?.states),
  );
  return {
    kind: 'timeline',
    title: 'While the entries come',
    caption: `standing() is called after each entry. The lanes show ${lanes.length} of ${counted(ids.length, 'entry', 'entries')}.${isLong ? ' Steps that change no lane are left out.' : ''}`,
    legend: LEGEND,
    lanes,
    rows: isLong ? changes : rows,
  };
};

const drawCalls = (
  calls: Calls,
  { alone, after, isSetOfIds }: Called,
  finding: Finding | undefined,
): readonly Graph[] => {
  if (calls.symbol === 'forksIn' || !isSetOfIds)
    return [plainGraph(calls, `${calls.symbol} got these entries.`, finding)];
  const [first, second] = [alone.split(' '), after.split(' ')];
  if (!calls.earlier) return [countingGraph('The entries that count', calls, first, finding)];
  const entry = calls.entries.find(({ id }) => first.includes(id) !== second.includes(id))?.id;
  return [
    countingGraph('As the first call', calls, first),
    countingGraph(
      `After a call with ${namesText(calls.earlier)}`,
      calls,
      second,
      finding && { ...finding, entry },
    ),
  ];
};

export const forksPicture: Picture<History, Forks | null> = {
  draw(history, found, finding) {
    const located = finding && judgeForks(history, found);
    const forks = (found ?? []).map((fork) => fork.split(' '));
    const boxes = boxesOf(history.entries, located, ({ id, previous }) => {
      const numbers = forks.flatMap((ids, index) =>
        ids.filter((each) => each === id).map(() => index + 1),
      );
      const isFound = numbers.length > 0;
      return {
        lines: [
          `previous: ${previous}`,
          isFound ? truncated(`in list ${numbers.join(' and ')}`) : 'in no list',
        ],
        tone: isFound ? 'active' : undefined,
      };
    });
    return [
      entryGraph({
        title: 'The forks',
        arrows: ARROWS,
        caption: `Each fork needs one list, and forksIn returned ${found ? counted(found.length, 'list') : 'no array'}.${idsText(history)}`,
        legend: { active: 'returned by forksIn' },
        boxes,
        focus: forkAt(history.entries, located?.entry),
        finding,
      }),
    ];
  },
  example,
};

export const orderPicture: Picture<History | Calls, Seen | Called> = {
  draw(input, seen, finding) {
    if ('symbol' in input) return drawCalls(input, seen as Called, finding);
    const { answers, needs } = seen as Seen;
    const located = finding && judgeOrders(input, seen as Seen);
    const orders = triedOrders(input.entries);
    const last = located?.call === callOf(0) ? 0 : answers.length - 1;
    return [...new Set([0, last])].map((index) =>
      countingGraph(
        `The node of ${callOf(index)}${needs === 'calls' ? ', after earlier calls' : ''}`,
        { ...input, entries: orders[index]! },
        answers[index]!,
        located,
      ),
    );
  },
  example,
};

export const costPicture: Picture<History, Counting> = {
  draw: (history, counting, finding) => [
    countingGraph(
      'The entries that count',
      history,
      counting,
      finding && judgeCost(history, counting),
    ),
  ],
  example,
};

export const stopPicture: Picture<Asked, Answered> = {
  draw(asked, answered, finding) {
    const { countings } = answered;
    const located: Located | undefined = finding && (judgeStop(asked, answered) ?? finding);
    const step = located?.step ?? countings.length - 1;
    const history = asked.isGrowing
      ? { ...asked, entries: asked.entries.slice(0, step + 1) }
      : asked;
    return [
      countingGraph('The entries that count', history, countings[step]!, located),
      ...(asked.isGrowing ? [growingTimeline(history, countings, located)] : []),
    ];
  },
  example: () => ({ ...example(), isGrowing: true }),
};
