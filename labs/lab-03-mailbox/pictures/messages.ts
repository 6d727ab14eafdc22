/** Draws a run of the mailbox of lab 03 as a timeline, with a lane for each of a few messages. */
import type { Finding } from '#checkpoint';
import type { Chip, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import { chargedKinds, type Played } from '../checks/blame.ts';
import { ms, type LocatedBreach } from '../checks/breach.ts';
import { eventText, workText } from '../checks/feedback.ts';
import { breachesIn } from '../checks/laws.ts';
import { apply, createModel, type Model } from '../checks/model.ts';
import type { Event, Story } from '../checks/play.ts';
import { BEGINS } from '../checks/queue.ts';
import { LONG_MS } from '../checks/stories.ts';

const MESSAGES_MAX = 4;
const ROWS_MAX = 30;

/** The event around which a run is drawn. With `wrong`, it is marked. */
interface Focus extends Pick<LocatedBreach, 'index' | 'message' | 'missing'> {
  readonly wrong?: string | undefined;
}

export const messageOf = (event?: Event): number | undefined =>
  event && 'message' in event ? event.message : undefined;

export const modelAfter = (story: Story, events: readonly Event[]): Model => {
  const model = createModel(story);
  for (const event of events) apply(model, event);
  return model;
};

/** A lane ends with its message, so a final state is shown only if the event is about this message. */
const stateOf = ({ accepted, refused }: Model, number: number, isSubject: boolean): Chip | null => {
  const message = accepted.get(number);
  if (!message) return isSubject && refused.has(number) ? { text: 'refused', tone: 'off' } : null;
  const { begunAtMs, doneAtMs, isFailed, end } = message;
  if (begunAtMs !== undefined && doneAtMs === undefined)
    return { text: end ? 'runs, answered' : 'runs', tone: 'active' };
  if (end && !isSubject) return null;
  if (end) return { text: end.as.slice(0, 20), tone: end.as === 'handled' ? 'good' : 'off' };
  if (doneAtMs === undefined) return { text: 'waits', tone: 'pending' };
  return { text: isFailed ? 'threw' : 'done' };
};

/** Returns the state to show for a wrong effect, because the model ignores some of them, such as a second answer. */
const effectOf = (event?: Event): Chip | undefined => {
  if (event?.on === 'begin') return { text: 'runs', tone: 'active' };
  return event?.on === 'end' ? { text: event.as.slice(0, 20) } : undefined;
};

/** The messages that get a lane: the one in focus, the running one, the first in the queue, and then the nearest. */
const messagesAround = (
  story: Story,
  events: readonly Event[],
  index: number,
  focused = 1,
): readonly number[] => {
  const { busyWith, waiting } = modelAfter(story, events.slice(0, index));
  const posted = events.flatMap((event) => (event.on === 'post' ? [event.message] : []));
  const nearest = posted.sort(
    (left, right) => Math.abs(left - focused) - Math.abs(right - focused),
  );
  return [...new Set([focused, busyWith, [...waiting][0], ...nearest])]
    .filter((number) => number !== undefined)
    .slice(0, MESSAGES_MAX)
    .sort((left, right) => left - right);
};

export const drawMessages = (story: Story, events: readonly Event[], focus: Focus): Timeline => {
  const { calls, placesMax, patienceMs, beside } = story;
  const { index, missing, wrong, message = messageOf(events[index]) } = focus;
  const numbers = messagesAround(story, events, index, message);
  const model = createModel(story);
  const rowOf = (atMs: number, text: string, subject?: number, wrong?: string): TimelineRow => {
    const states = numbers.map((number) =>
      wrong !== undefined && number === message
        ? { ...(effectOf(events[index]) ?? stateOf(model, number, true)!), isWrong: true }
        : stateOf(model, number, number === subject),
    );
    const slots = { text: `${model.waiting.size} of ${placesMax}` };
    return { time: ms(atMs), text, wrong, states: [...states, slots] };
  };

  const rows: TimelineRow[] = [];
  for (const [at, event] of events.entries()) {
    apply(model, event);
    if ('message' in event && !numbers.includes(event.message)) continue;
    const work = event.on === 'begin' && calls[event.message - 1];
    const text = eventText(event).slice(0, 100) + (work ? ` (${workText(work)})` : '');
    const row = rowOf(event.atMs, text, messageOf(event), at === index ? wrong : undefined);
    rows.push({ ...row, isBreak: event.on === 'close' });
  }
  if (missing) rows.push(rowOf(missing.atMs, missing.text, message, wrong));
  const from = Math.max(0, rows.findIndex((row) => row.wrong) + 1 - ROWS_MAX);

  const laneOf = (number: number): string => {
    const odd = events.find((event) => 'literal' in event && event.message === number);
    if (odd && 'literal' in odd) return `message ${odd.literal}`;
    const accepted = patienceMs !== LONG_MS && model.accepted.get(number);
    return `message ${number}${accepted ? `, deadline ${ms(accepted.postedAtMs + patienceMs)}` : ''}`;
  };
  const isPart = rows.length < events.length + (missing ? 1 : 0) || rows.length > ROWS_MAX;
  return {
    kind: 'timeline',
    title: 'The messages',
    caption: [
      `A lane follows one message from its post to its answer. The capacity is ${placesMax}, and the timeout is ${ms(patienceMs)}.`,
      ...(beside ? ['The same program also uses a second mailbox, whose calls are left out.'] : []),
      ...(isPart
        ? ['This is a part of the run, but the last lane counts all waiting messages.']
        : []),
    ].join(' '),
    legend: {
      pending: 'waits in a slot',
      active: 'the handler has it',
      good: 'its caller is told handled',
      off: 'its caller got another answer',
    },
    lanes: [...numbers.map(laneOf), 'slots taken'],
    rows: rows.slice(from, from + ROWS_MAX),
  };
};

/** A run up to a breach, which is marked with `wrong`. */
export const drawBreach = (
  story: Story,
  events: readonly Event[],
  breach: LocatedBreach,
  wrong: string,
): Timeline =>
  drawMessages(story, events.slice(0, breach.index + (breach.missing ? 0 : 1)), {
    ...breach,
    wrong,
  });

/** A story up to the breach that the finding is about. */
export const drawStory = (story: Story, played: Played, finding?: Finding): readonly Timeline[] => {
  if (!finding) return [drawMessages(story, played.events, { index: 0 })];
  const kinds: readonly string[] = story.beside
    ? chargedKinds(BEGINS, story, played)
    : [finding.diagnosis];
  const breach = breachesIn(story, played.events).find(({ diagnosis }) =>
    kinds.includes(diagnosis),
  )!;
  const wrong = `expected${story.beside ? ', as without the second mailbox' : ''}: ${breach.expected}`;
  return [drawBreach(story, played.events, breach, wrong)];
};
