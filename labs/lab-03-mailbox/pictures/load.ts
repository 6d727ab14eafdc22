/**
 * Draws a long load of check 03.7 (mailbox under overload): its goodput over time, and the messages around one caller
 * that is not served.
 */
import type { Finding } from '#checkpoint';
import type { Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import { ms } from '../checks/breach.ts';
import { storyOf, type Load, type Served } from '../checks/load.ts';
import type { Model } from '../checks/model.ts';
import type { Event, Story } from '../checks/play.ts';
import { drawMessages, messageOf, modelAfter } from './messages.ts';

const PARTS = 10;

const FATES = [
  { lane: 'served', tone: 'good' },
  { lane: 'begun, too late', tone: 'active' },
  { lane: 'never begun', tone: 'pending' },
  { lane: 'refused', tone: 'off' },
] as const;

const fateOf = (
  { accepted, patienceMs }: Model,
  number: number,
): (typeof FATES)[number]['lane'] => {
  const message = accepted.get(number);
  if (!message) return 'refused';
  const { postedAtMs, begunAtMs, end } = message;
  if (end?.as === 'handled' && end.atMs - postedAtMs <= patienceMs) return 'served';
  return begunAtMs === undefined ? 'never begun' : 'begun, too late';
};

const drawGoodput = (story: Story, { events = [], served, could }: Served): Timeline => {
  const model = modelAfter(story, events);
  const posts = events.filter((event) => event.on === 'post');
  const size = Math.ceil(posts.length / PARTS);
  const rows = Array.from({ length: Math.ceil(posts.length / size) }, (_, index): TimelineRow => {
    const part = posts.slice(index * size, (index + 1) * size);
    const works = part.map(({ message }) => story.calls[message - 1]!.workMs!);
    const range = [...new Set([Math.min(...works), Math.max(...works)])].join(' to ');
    return {
      time: ms(part[0]!.atMs),
      text: `posts ${part[0]!.message} to ${part.at(-1)!.message}, work ${range} ms`,
      states: FATES.map(({ lane, tone }) => {
        const { length } = part.filter(({ message }) => fateOf(model, message) === lane);
        return length > 0 ? { text: `${length} of ${part.length}`, tone } : null;
      }),
    };
  });
  return {
    kind: 'timeline',
    title: 'Goodput over the whole load',
    caption: `Each row counts what became of ${size} posts, and a bar joins equal counts. In all, ${served} callers are served, and the handler can do ${could}.`,
    legend: {
      good: 'goodput',
      active: 'wasted work',
      pending: 'accepted, then shed or timed out',
      off: 'shed by post',
    },
    lanes: FATES.map(({ lane }) => lane),
    rows,
  };
};

/** Returns one event as an example of the many callers that were not served, and the text that marks it. */
const lossOf = (seen: Served, { diagnosis }: Finding): readonly [Event | undefined, string] => {
  if (diagnosis === 'drops-when-free')
    return [
      seen.drop?.at(-1),
      `one of ${seen.dropped} that are shed; the handler had time for more`,
    ];
  if (diagnosis === 'refuses-too-many')
    return [seen.last?.at(-1), `one of ${seen.turnedAway} refusals; the handler had time for more`];
  if (diagnosis !== 'serves-too-few') return [undefined, ''];
  const begin = seen.wasted?.find(({ on }) => on === 'begin');
  return [
    begin,
    `one of ${seen.tooLate} that are not done before their deadline; expected: shed more`,
  ];
};

export const drawLoad = (load: Load, seen: Served, finding?: Finding): readonly Timeline[] => {
  const { events = [], last, drop } = seen;
  const story = storyOf(load);
  const goodput = drawGoodput(story, seen);
  const [loss, wrong] = finding ? lossOf(seen, finding) : [(last ?? drop)?.at(-1)];
  const index = events.findIndex(
    (event) => event.on === loss?.on && messageOf(event) === messageOf(loss),
  );
  if (index >= 0) return [goodput, drawMessages(story, events, { index, wrong })];
  const end = { ...goodput.rows.at(-1)!, wrong: finding && `expected in all: ${finding.expected}` };
  return [{ ...goodput, rows: [...goodput.rows.slice(0, -1), end] }];
};
