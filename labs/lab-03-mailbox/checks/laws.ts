/**
 * The safety properties ("laws") of the mailbox in lab 03, one function each. A law gets an event and the model as it
 * was before that event. It returns a breach (a violation), or undefined if it holds. The laws about missing events are
 * in `absences.ts`.
 */
import { absencesIn } from './absences.ts';
import { KINDS, ms, type Breach, type LocatedBreach } from './breach.ts';
import { apply, createModel, type EventOf, type Message, type Model } from './model.ts';
import { numberText, type Event, type Story } from './play.ts';

type Law<On extends Event['on']> = (event: EventOf<On>, model: Model) => Breach | undefined;

const noEffects = ({ text }: EventOf<'odd'>): Breach => ({
  diagnosis: 'no-effects',
  symbol: 'next',
  headline: 'next must return a list of effects',
  saw: text,
  expected: 'a list such as [{ begin: 1 }], or [] if nothing is to be done',
  because: 'the program around the mailbox does what is in the list',
});

// The laws of a post.

const noAnswer: Law<'post'> = ({ answer }) => {
  if (['accepted', 'full', 'stopped'].includes(answer)) return undefined;
  return {
    diagnosis: 'no-answer-to-a-post',
    symbol: 'post',
    headline: 'post must return accepted, full or stopped',
    saw: answer,
    expected: "'accepted', 'full' or 'stopped'",
    because: 'a caller is told at once whether the message was taken',
  };
};

const acceptsAfterClose: Law<'post'> = ({ message, answer }, { closed, closedAtMs }) => {
  if (closed === undefined || answer === 'stopped') return undefined;
  return {
    diagnosis: 'accepts-after-close',
    symbol: closedAtMs.length > 1 ? 'close' : 'post',
    headline: `Message ${message} came after close, and post says ${answer}`,
    saw: answer,
    expected: 'stopped',
    because: 'once a mailbox is closed, in either way, post says stopped for good',
  };
};

const refusesWhenIdle: Law<'post'> = ({ message, answer }, model) => {
  const isIdle = model.busyWith === undefined && model.waiting.size === 0;
  if (model.closed !== undefined || answer === 'accepted' || !isIdle) return undefined;
  return {
    diagnosis: 'refuses-when-idle',
    symbol: 'post',
    headline: `An idle mailbox refuses message ${message}`,
    saw: answer,
    expected: 'accepted',
    because: 'nobody waits and the handler is free, so this message can begin at once',
  };
};

const fullWithRoom: Law<'post'> = ({ message, answer }, model) => {
  const { closed, placesMax, isFast } = model;
  const taken = model.waiting.size;
  if (closed !== undefined || answer === 'accepted' || taken >= placesMax || !isFast)
    return undefined;
  return {
    diagnosis: 'full-with-room',
    symbol: 'post',
    headline: `Message ${message} is refused, and there is a free slot`,
    saw: `${answer}, while ${taken} of ${placesMax} slots are taken`,
    expected: 'accepted',
    because:
      'only waiting messages take a slot, and this handler is so fast that there is no load to shed',
  };
};

const stopsWhenOpen: Law<'post'> = ({ message, answer }, { closed }) => {
  if (closed !== undefined || answer !== 'stopped') return undefined;
  return {
    diagnosis: 'stopped-when-open',
    symbol: 'post',
    headline: `post says stopped to message ${message}, and the mailbox is not closed`,
    saw: answer,
    expected: 'accepted or full',
    because: 'a caller may retry after full, but stopped is final',
  };
};

/** A message whose deadline is now may have given its slot back already. */
const acceptsWhenFull: Law<'post'> = ({ message, answer, atMs }, model) => {
  const { waiting, accepted, placesMax, patienceMs } = model;
  if (answer !== 'accepted' || waiting.size < placesMax) return undefined;
  const isInTime = (each: number) => atMs < accepted.get(each)!.postedAtMs + patienceMs;
  const taken = [...waiting].filter(isInTime).length;
  if (taken < placesMax) return undefined;
  return {
    diagnosis: 'more-than-the-places',
    symbol: 'post',
    headline: `Message ${message} is accepted, and all slots are taken`,
    saw: `${taken + 1} messages wait`,
    expected: `at most ${placesMax} wait, and the next caller is told full`,
    because: 'a queue without a limit grows until the memory is full',
  };
};

// The laws of a begin.

const beginsUnaccepted: Law<'begin'> = (event, { accepted, refused }) => {
  const { message } = event;
  if (accepted.has(message)) return undefined;
  return {
    diagnosis: 'begins-unaccepted',
    symbol: refused.has(message) ? 'post' : 'next',
    headline: `Message ${numberText(event)} begins, and it was not accepted`,
    saw: `begin ${numberText(event)}`,
    expected: 'only accepted messages begin',
    because: refused.has(message)
      ? 'post refused it, so its caller may send it again'
      : 'an effect names a message by the number that post was given',
  };
};

const beginsTwice: Law<'begin'> = ({ message }, { accepted }) => {
  if (accepted.get(message)?.begunAtMs === undefined) return undefined;
  return {
    diagnosis: 'begins-twice',
    symbol: 'next',
    headline: `Message ${message} begins a second time`,
    saw: `begin ${message}, again`,
    expected: 'each message begins once',
    because: 'a payment that is handled twice is paid twice',
  };
};

const beginsAfterGivingUp: Law<'begin'> = ({ message }, { closed }) => {
  if (closed !== 'give up') return undefined;
  return {
    diagnosis: 'begins-after-giving-up',
    symbol: 'close',
    headline: `Message ${message} begins after the mailbox gave up`,
    saw: `begin ${message}`,
    expected: 'nothing more begins',
    because: 'its caller is told that it was not done',
  };
};

const beginsAfterAnswer: Law<'begin'> = ({ message }, { accepted }) => {
  const end = accepted.get(message)?.end;
  if (!end) return undefined;
  return {
    diagnosis: 'begins-after-the-answer',
    symbol: 'next',
    headline: `Message ${message} begins after its caller got an answer`,
    saw: `begin ${message}, after ${end.as}`,
    expected: 'a message whose caller got an answer does not begin',
    because: 'its caller no longer waits for this work, and other callers do',
  };
};

const beginsAfterDeadline: Law<'begin'> = ({ message, atMs }, { accepted, patienceMs }) => {
  const dueMs = accepted.get(message)!.postedAtMs + patienceMs;
  if (atMs < dueMs) return undefined;
  return {
    diagnosis: 'begins-after-the-deadline',
    symbol: 'next',
    headline: `Message ${message} begins at ${ms(atMs)}, and its deadline is ${ms(dueMs)}`,
    saw: `begin ${message}`,
    expected: `{ end: ${message}, as: 'deadline_exceeded' }, and no begin`,
    because:
      'at its deadline a caller no longer waits, also if the handler becomes free at that moment',
  };
};

const beginsWhileBusy: Law<'begin'> = ({ message }, { busyWith }) => {
  if (busyWith === undefined) return undefined;
  return {
    diagnosis: 'begins-while-busy',
    symbol: 'next',
    headline: `Message ${message} begins while the handler has message ${busyWith}`,
    saw: `begin ${message}, before ${busyWith} is done`,
    expected: `message ${message} waits until done is called`,
    because: 'the handler is busy until done is called, even if its caller has an answer already',
  };
};

/**
 * A message is not overtaken if it gets its answer at the same moment, so `next` may list that answer after the begin.
 */
const beginsOutOfOrder = (
  { message, atMs }: EventOf<'begin'>,
  { waiting }: Model,
  events: readonly Event[],
): Breach | undefined => {
  if (!waiting.has(message)) return undefined;
  const endsNow = (number: number): boolean =>
    events.some((event) => event.on === 'end' && event.message === number && event.atMs === atMs);
  const first = [...waiting].find((each) => each === message || !endsNow(each));
  if (first === message) return undefined;
  return {
    diagnosis: 'out-of-order',
    symbol: 'next',
    headline: `Message ${message} begins before message ${first}, which came earlier`,
    saw: `begin ${message}`,
    expected: `begin ${first}`,
    because: `messages begin in the order of their posts, and ${first} is accepted, not begun and not answered`,
  };
};

// The laws of an answer. The last two apply only to the first answer to an accepted message.

/** The function that had to prevent a second answer. */
const sourceOf = (first: string, second: string, isAtDone: boolean): Breach['symbol'] => {
  if (first === 'refused') return 'post';
  if (first === 'aborted' || second === 'aborted') return 'close';
  return isAtDone || (second !== first && second !== 'deadline_exceeded') ? 'done' : 'next';
};

const answersUnposted: Law<'end'> = (event, { accepted, refused }) => {
  const { message, as } = event;
  if (accepted.has(message) || refused.has(message)) return undefined;
  return {
    diagnosis: 'answers-unposted',
    symbol: 'next',
    headline: `Message ${numberText(event)} gets an answer, and nobody has posted it`,
    saw: `answer to ${numberText(event)}: ${as}`,
    expected: 'only accepted messages get an answer',
    because: 'an effect names a message by the number that post was given',
  };
};

const answersTwice: Law<'end'> = ({ message, as, atMs }, { accepted }) => {
  const earlier = accepted.has(message) ? accepted.get(message)!.end?.as : 'refused';
  if (earlier === undefined) return undefined;
  const { doneAtMs, end } = accepted.get(message) ?? {};
  const isAtDone = doneAtMs === atMs && end?.atMs !== atMs;
  return {
    diagnosis: 'answers-twice',
    symbol: sourceOf(earlier, as, isAtDone),
    headline: `The caller of message ${message} gets a second answer`,
    saw: `${earlier}, then ${as}`,
    expected: 'one answer',
    because: 'the caller stops waiting after the first answer',
  };
};

/** The answer that is right at this time, the reason for it, and the function that decides it. */
const rightAnswer = (
  { postedAtMs, doneAtMs, isFailed }: Message,
  atMs: number,
  { closed, patienceMs }: Model,
): { readonly as: string; readonly reason: string; readonly symbol: Breach['symbol'] } => {
  if (doneAtMs !== undefined) {
    return isFailed
      ? { as: 'failed', reason: 'the handler threw', symbol: 'done' }
      : { as: 'handled', reason: 'the handler returned', symbol: 'done' };
  }
  if (closed === 'give up') {
    const as = atMs < postedAtMs + patienceMs ? 'aborted' : 'deadline_exceeded';
    return { as, reason: 'the mailbox gave up', symbol: 'close' };
  }
  return { as: 'deadline_exceeded', reason: 'the handler is not done with it', symbol: 'next' };
};

const wrongAnswer: Law<'end'> = ({ message, as, atMs }, model) => {
  const right = rightAnswer(model.accepted.get(message)!, atMs, model);
  if (as === right.as || (as === 'aborted' && model.closed === 'give up')) return undefined;
  const isOfHandler = as === 'handled' || as === 'failed';
  const isOfClose = as === 'aborted' && model.closed !== undefined;
  return {
    diagnosis: 'another-answer',
    symbol: isOfHandler ? 'done' : isOfClose ? 'close' : right.symbol,
    headline: `The caller of message ${message} is told ${as}, and ${right.reason}`,
    saw: as,
    expected:
      right.as === 'deadline_exceeded'
        ? 'deadline_exceeded if its deadline has come or you shed it, and otherwise no answer yet'
        : right.as,
    because: 'a caller relies on the answer: after failed, for example, it may try again',
  };
};

/** A caller may get a timeout before its deadline only to shed load, while its message waits for a slow handler. */
const timesOutEarly: Law<'end'> = ({ message, as, atMs }, model) => {
  const { accepted, patienceMs, busyWith, isFast } = model;
  const { postedAtMs, begunAtMs } = accepted.get(message)!;
  if (as !== 'deadline_exceeded' || atMs >= postedAtMs + patienceMs) return undefined;
  const isFree = busyWith === undefined || accepted.get(busyWith)!.begunAtMs === atMs;
  const mayShed = begunAtMs === undefined && !isFast;
  if (mayShed && isFree) return undefined;
  return {
    diagnosis: mayShed ? 'sheds-while-busy' : 'gives-up-too-early',
    symbol: 'next',
    headline: `The caller of message ${message} is told ${as} after ${ms(atMs - postedAtMs)}`,
    saw: `${as} at ${ms(atMs)}, while the message ${begunAtMs === undefined ? 'waits' : 'runs'}`,
    expected: `no timeout before its own deadline, ${postedAtMs} + ${patienceMs} = ${ms(postedAtMs + patienceMs)}`,
    because: 'the handler may still be done with it in time',
  };
};

/** Applies the laws of one event. The breach before a `??` hides the one after it. */
const judgeEvent = (
  event: Event,
  model: Model,
  events: readonly Event[],
): readonly (Breach | undefined)[] => {
  switch (event.on) {
    case 'odd':
      return [noEffects(event)];
    case 'post':
      return [
        noAnswer(event, model) ??
          acceptsAfterClose(event, model) ??
          refusesWhenIdle(event, model) ??
          fullWithRoom(event, model) ??
          stopsWhenOpen(event, model),
        acceptsWhenFull(event, model),
      ];
    case 'begin': {
      const impossible = beginsUnaccepted(event, model) ?? beginsTwice(event, model);
      if (impossible) return [impossible];
      return [
        beginsAfterGivingUp(event, model),
        beginsAfterAnswer(event, model) ?? beginsAfterDeadline(event, model),
        beginsWhileBusy(event, model),
        beginsOutOfOrder(event, model, events),
      ];
    }
    case 'end':
      return [
        answersUnposted(event, model) ??
          answersTwice(event, model) ??
          wrongAnswer(event, model) ??
          timesOutEarly(event, model),
      ];
    case 'done':
    case 'close':
      return [];
  }
};

/** Returns every breach in the events of a story, in the order in which they show. */
export const breachesIn = (story: Story, events: readonly Event[]): readonly LocatedBreach[] => {
  const model = createModel(story);
  const found: LocatedBreach[] = [];
  for (const [index, event] of events.entries()) {
    for (const breach of judgeEvent(event, model, events)) {
      if (!breach) continue;
      found.push({ ...breach, index });
      if (KINDS.fatal.some((kind) => kind === breach.diagnosis)) return found;
    }
    apply(model, event);
  }
  found.push(...absencesIn(story, events, model));
  return found.sort((left, right) => left.index - right.index);
};
