/**
 * Draws the pictures that show the checks of lab 08 (pull protocol): which entries of a log are sent, in which order,
 * and how many fit into the budget.
 */
import { entryGraph, expectedBy, ordinal, truncated } from '#labs/harness/checks/entry-graph.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Picture, Pictures } from '#labs/pictures.ts';
import type { Box } from '#reference/picture/drawing.ts';
import { chainOf, EARLIER as EARLIER_PORTION, rightCount, type Chain } from './checks/budget.ts';
import { askedOf, hiddenIn, missingIn } from './checks/logs.ts';
import { EARLIER, type Request } from './checks/requests.ts';
import { wrongAnswer, type Seen } from './checks/sending.ts';
import type { Watched } from './checks/side-effects.ts';

/** Describes the position of an id in an answer, as in `sent 2nd`. */
const sentText = (sent: readonly string[], id: string): string => {
  const places = sent.flatMap((each, index) => (each === id ? [ordinal(index)] : []));
  if (places.length === 0) return 'not sent';
  return places.length > 2 ? `sent ${places.length} times` : `sent ${places.join(' and ')}`;
};

const earlierText = (difference: string | undefined): string =>
  difference ? ` The call before had ${difference}.` : '';

/** Short labels for a wrong entry, by diagnosis. They replace the longer `expected` text of the finding. */
const MARKS: { readonly [diagnosis: string]: string } = {
  'sends-what-the-peer-has': 'expected: not sent',
  'leaves-an-entry-out': 'expected: sent',
  'sends-something-else': 'sent with other links or bytes',
};

const drawLog: Picture<Request, Seen>['draw'] = (request, seen, finding) => {
  const { items, earlier } = request;
  const answer = typeof seen === 'string' ? undefined : seen.result;
  const sent = answer?.map(([id]) => id);
  const located = finding && answer && wrongAnswer(request, answer);
  const [hidden, missing] = [hiddenIn(request), missingIn(request)];
  const names = new Map(items.map(({ id, name }) => [id, name]));
  const boxes = items.map(({ name, id, links, isHeld }): Box => ({
    name,
    parents: links.map((link) => names.get(link)!),
    lines: [
      isHeld ? 'the peer has it' : hidden.has(id) ? 'false positive' : 'not in the filter',
      ...(links.length > 1 && located?.entry === name
        ? [truncated(`links: ${links.map((link) => names.get(link)).join(', ')}`)]
        : []),
      ...(sent ? [sentText(sent, id)] : []),
    ],
    tone: isHeld ? 'good' : hidden.has(id) ? 'pending' : 'active',
    wrong: located?.entry === name ? (MARKS[located.diagnosis] ?? expectedBy(located)) : undefined,
  }));
  const marked = items.find(({ name }) => name === located?.entry);
  const result =
    typeof seen === 'string'
      ? 'unseen() was stopped before it returned.'
      : `unseen() returned ${counted(seen.result.length, 'entry', 'entries')}.`;
  const undetected = !hidden.isSubsetOf(missing)
    ? ' A false positive whose ancestors are all in the filter cannot be found in this round.'
    : '';
  return [
    entryGraph({
      title: 'The log, and the filter of the peer',
      caption: `${result}${undetected}${earlierText(earlier && EARLIER[earlier])}`,
      legend: {
        good: 'the peer has it, so it is in the filter',
        active: 'missing, and not in the filter',
        pending: 'missing, but in the filter',
      },
      boxes,
      focus: (marked?.links ?? []).filter((id) => missing.has(id)).map((id) => names.get(id)),
      finding,
    }),
  ];
};

const plain: Picture<Request, Seen> = { draw: drawLog };

const falsePositives: Picture<Request, Seen> = {
  draw: drawLog,
  example: () =>
    askedOf('two false positives', [
      ['ann#1', 'held'],
      ['ben#1', 'held'],
      ['ann#2', 'missing', 'ann#1'],
      ['ben#2', 'hidden', 'ben#1'],
      ['ann#3', 'hidden', 'ann#2'],
      ['cleo#1', 'missing', 'ann#2'],
      ['ann#4', 'missing', 'ann#3', 'cleo#1'],
    ]),
};

const budget: Picture<Chain, Watched<readonly string[]>> = {
  draw(chain, { result: sent }, finding) {
    const { bytesMax, earlier } = chain;
    const entries = chainOf(chain);
    const right = entries.slice(0, rightCount(chain)).map(({ id }) => id);
    const marked = finding && (right.find((id, index) => sent[index] !== id) ?? sent[right.length]);
    let totalBytes = 0;
    const boxes = entries.map(({ id, links, bytes }): Box => {
      totalBytes += bytes;
      return {
        name: id,
        parents: links,
        lines: [
          `${bytes} bytes`,
          `total ${totalBytes} ${totalBytes > bytesMax ? '>' : '≤'} ${bytesMax}`,
          sentText(sent, id),
        ],
        tone: sent.includes(id) ? 'active' : undefined,
        wrong: id === marked ? `expected: ${sentText(right, id)}` : undefined,
      };
    });
    const ids = new Set(entries.map(({ id }) => id));
    const unknown = sent.find((id) => !ids.has(id));
    const extra =
      unknown === undefined
        ? ''
        : ` The answer has an entry that is not in the list: ${truncated(unknown)}.`;
    return [
      entryGraph({
        title: `A budget of ${counted(bytesMax, 'byte')}`,
        caption: `"total" is the size of an entry and all entries before it in the list. The first entry must be sent even if it is above the budget.${extra}${earlierText(earlier && EARLIER_PORTION[earlier])}`,
        legend: { active: 'in the answer of portion' },
        boxes,
        focus: [marked ?? right.at(-1)],
        finding,
      }),
    ];
  },
};

export const pictures: Pictures = {
  checks: { '08.5': plain, '08.6': falsePositives, '08.7': budget },
  showcase: '08.6',
};
