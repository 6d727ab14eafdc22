/**
 * Draws the picture for checks 05.4 and 05.5 of lab 05 (mini-ledger): one call of `balance`, below the entries that
 * `keep` has received until then.
 */
import { entryGraph, expectedBy, truncated } from '#labs/harness/checks/entry-graph.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Picture } from '#labs/pictures.ts';
import type { Box } from '#reference/picture/drawing.ts';
import type { Asked, Observed, Question } from '../checks/asking.ts';
import { lineText, pastOf, shownEntriesOf } from '../checks/history.ts';
import { judgePast } from '../checks/past-reasons.ts';
import { balancesOf } from '../reference/ledger.ts';
import { conditionsText } from './conditions.ts';

/** If an entry has more lines than this, only the lines of the account in question are drawn. */
const LINES_MAX = 6;

/** The mark of an entry, by diagnosis. */
const MARKS: { readonly [diagnosis: string]: string } = {
  'misses-an-entry': 'not counted; expected once',
  'counts-twice': 'counted again; expected once',
  'counts-unseen': 'counted, but it is no ancestor',
  'refused-counts': 'counted, but it was refused',
  'misses-a-line': 'one line is not counted',
};

export const pastPicture: Picture<Asked, Observed> = {
  draw(asked, observed, finding) {
    const { moves, only = 'dora' } = asked;
    const { wrong, emptiedBy } = observed;
    const entries = shownEntriesOf(moves);
    const last = moves.length - 1;
    const question = wrong?.question ?? { place: last, account: only, kept: last };
    const past = pastOf(entries, question.place);
    const counting = entries.filter((_, place) => past.has(place) && !moves[place]!.isRefused);
    const accounts = [question.account, wrong?.earlier?.question.account];
    const located = finding && judgePast(asked, observed);
    const kept = entries.slice(0, question.kept).map(({ id, links, lines }, place): Box => {
      const isWhole = lines.length <= LINES_MAX;
      const shown = lines.filter(({ account }) => isWhole || accounts.includes(account));
      const { isRefused } = moves[place]!;
      return {
        name: id,
        parents: links,
        lines: [
          ...shown.map(lineText),
          ...(shown.length < lines.length
            ? [counted(lines.length - shown.length, 'other line')]
            : []),
          ...(isRefused ? ['refused'] : []),
          ...(past.has(place) ? [] : ['not an ancestor']),
        ],
        tone: !past.has(place) ? undefined : isRefused ? 'off' : 'good',
        wrong: located?.entry === id ? MARKS[located.diagnosis] : undefined,
      };
    });
    const callBox = (name: string, { place, account }: Question, result: string): Box => ({
      name,
      parents: entries[place]!.links,
      lines: [`of ${account}, for ${entries[place]!.id}`, truncated(result)],
      tone: 'active',
    });
    const sum = balancesOf(counting).get(question.account) ?? 0n;
    const call = callBox(
      'balance',
      question,
      wrong ? `returned ${wrong.saw}` : `the sum is ${sum}`,
    );
    const earlier = wrong?.earlier
      ? [callBox('earlier balance', wrong.earlier.question, `returned ${wrong.earlier.answer}`)]
      : [];
    const { id } = entries[question.place]!;
    const before = wrong?.wasRight ? ` The same call was right before keep() got ${id}.` : '';
    return [
      entryGraph({
        title: `The causal history of ${id}`,
        caption: `keep() has got these entries, and balance() gets the parents of ${id}. Only accepted ancestors count.${before}${conditionsText(asked, 'past', emptiedBy)}`,
        legend: { good: 'accepted ancestor', off: 'refused ancestor', active: 'call' },
        boxes: [...kept, ...earlier, { ...call, wrong: expectedBy(finding) }],
        focus: earlier.map(({ name }) => name),
      }),
    ];
  },
  example: (inputs) => inputs[2]!,
};
