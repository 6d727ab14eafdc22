/**
 * Draws a run of a ledger up to its first mistake, for lab 05 (mini-ledger): a graph of the entries with their
 * verdicts, and a timeline of their arrivals.
 */
import type { Finding } from '#checkpoint';
import { entryGraph, expectedBy, nearest, truncated } from '#labs/harness/checks/entry-graph.ts';
import type { Located } from '#labs/harness/checks/located.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Box, Chip, Graph, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import {
  deedText,
  limitOf,
  lineText,
  pastOf,
  shownEntriesOf,
  verdictsOf,
  type Move,
} from '../checks/history.ts';
import type { Step } from '../checks/play.ts';
import type { Node } from '../checks/same.ts';
import { ASKING_CHANGES, knownTo } from '../checks/verdict-reasons.ts';
import type { History } from '../checks/verdicts.ts';
import { decisionsText } from '../checks/waiting.ts';
import { conditionsText } from './conditions.ts';

const LANES_MAX = 4;
const ROWS_MAX = 12;
const LEGEND = { good: 'accepted', off: 'refused', pending: 'has come, and has no verdict' };

const upTo = (steps: readonly Step[], located: Located | undefined): readonly Step[] =>
  steps.slice(0, (located?.step ?? steps.length) + 1);

const verdictChip = (verdict: string): Chip => ({
  text: truncated(verdict, 20),
  tone: verdict === 'accepted' ? 'good' : 'off',
});

/** Returns the label for an entry's last verdict from `add` in these steps, or null if the entry has not arrived. */
const stateOf = (moves: readonly Move[], steps: readonly Step[], id: string): Chip | null => {
  const decision = steps.flatMap(({ decided }) => decided).findLast(([each]) => each === id);
  if (decision) return verdictChip(decision[1]);
  const hasCome = steps.some(({ place }) => shownEntriesOf(moves)[place]!.id === id);
  return hasCome ? { text: 'no verdict', tone: 'pending' } : null;
};

/** If an entry was judged wrongly against its limit, returns the earlier entries outside its causal history. */
const concurrentWith = (
  moves: readonly Move[],
  located: Located | undefined,
): readonly string[] => {
  if (!located || !['accepts-too-much', 'refuses-too-much'].includes(located.diagnosis)) return [];
  const entries = shownEntriesOf(moves);
  const place = entries.findIndex(({ id }) => id === located.entry);
  const past = pastOf(entries, place);
  return entries.filter((_, each) => each < place && !past.has(each)).map(({ id }) => id);
};

/** The mark of an entry that is wrongly counted in the balances, by diagnosis. */
const MARKS: { readonly [diagnosis: string]: string } = {
  'waiting-moves-hours': 'in the balances without a verdict',
  'refused-moves-hours': 'in the balances, but it was refused',
  'copy-counts-again': 'in the balances more than once',
};

export const verdictGraph = (
  input: Node & History,
  all: readonly Step[],
  located: Located | undefined,
  finding: Finding | undefined,
): Graph => {
  const { moves, isDraft } = input;
  const steps = upTo(all, located);
  const verdicts = verdictsOf(moves);
  const kept = new Map(steps.flatMap((step) => step.kept));
  const concurrent = concurrentWith(moves, located);
  const boxes = shownEntriesOf(moves).map(({ id, links, lines }, place): Box => {
    const move = moves[place]!;
    const { asked, returned } = steps.findLast((step) => step.place === place) ?? {};
    const state = isDraft && asked !== undefined ? verdictChip(asked) : stateOf(moves, steps, id);
    const keep = kept.has(id) ? `keep() got ${truncated(kept.get(id)!)}` : 'not kept in time';
    const isCause = id === located?.cause;
    const mark = isCause
      ? `expected: keep(${id}, ${verdicts[place] === 'accepted'})`
      : (MARKS[located?.diagnosis ?? ''] ?? expectedBy(located));
    return {
      name: id,
      parents: links,
      lines: [
        ...(move.shape || move.fault ? lines.map(lineText) : [deedText(move)]),
        `had ${knownTo(moves, verdicts, place)}, limit ${limitOf(move)}`,
        ...(asked === undefined ? [] : [`verdictOf: ${truncated(asked, 20)}`]),
        ...(isDraft ? [] : [state ? `add: ${truncated(returned ?? state.text)}` : 'has not come']),
        ...(isCause ? [keep] : []),
        ...(concurrent.includes(id) ? [`no ancestor of ${located?.entry}`] : []),
      ],
      tone: state?.tone,
      wrong: isCause || id === located?.entry ? mark : undefined,
    };
  });
  const last = steps.at(-1);
  const asking =
    finding?.diagnosis === ASKING_CHANGES.diagnosis
      ? ' The run is right if only add is called.'
      : '';
  return entryGraph({
    title: 'The entries and their verdicts',
    caption: `"had" is the correct balance of the author in the causal history of the entry, and "limit" is what the author may owe after it.${conditionsText(input, 'ledger', last?.emptiedBy)}${asking}`,
    legend: LEGEND,
    boxes,
    focus: [last && boxes[last.place]!.name],
    finding,
  });
};

export const arrivalTimeline = (
  moves: readonly Move[],
  all: readonly Step[],
  located: Located | undefined,
): Timeline => {
  const steps = upTo(all, located);
  const entries = shownEntriesOf(moves).map(({ id, links }) => ({ name: id, parents: links }));
  const focus = [located?.entry, entries[steps.at(-1)!.place]!.name];
  const lanes = nearest(entries, focus, LANES_MAX).map(({ name }) => name);
  const rows = steps.slice(-ROWS_MAX).map((step): TimelineRow => {
    const { place, decided, returned, balances } = step;
    const index = steps.indexOf(step);
    const isWrong = index === located?.step;
    const isCopy = steps.findIndex((each) => each.place === place) < index;
    const result = truncated(returned ?? (decided.length > 0 ? decisionsText(decided) : '[]'), 100);
    const sums =
      balances && truncated(balances.map((row) => row.join(' ')).join(', ') || 'none', 60);
    return {
      time: `step ${index + 1}`,
      text: `add(${entries[place]!.name})${isCopy ? ', a copy,' : ''} returns ${result}${sums ? `; balances: ${sums}` : ''}`,
      states: lanes.map((id) => {
        const state = stateOf(moves, steps.slice(0, index + 1), id);
        return (
          state && {
            ...state,
            isWrong: isWrong && id === located.entry && !MARKS[located.diagnosis],
          }
        );
      }),
      wrong: isWrong ? expectedBy(located) : undefined,
    };
  });
  const [earlier, others] = [steps.length - rows.length, entries.length - lanes.length];
  return {
    kind: 'timeline',
    title: 'The order of arrival',
    caption: [
      'Each row is one call of add, and each lane shows the verdict of one entry after it.',
      ...(others > 0 ? [`There is no lane for ${counted(others, 'entry', 'entries')}.`] : []),
      ...(earlier > 0 ? [`The drawing leaves out ${counted(earlier, 'earlier step')}.`] : []),
    ].join(' '),
    legend: LEGEND,
    lanes,
    rows,
  };
};
