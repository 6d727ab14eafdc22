/**
 * The safety laws of a mailbox, one function each. A law gets an event and the model as it was before that event.
 * It returns its breach, or undefined if it holds. The laws about what never happened are in `absences.ts`.
 */
import { absencesIn } from './absences.ts';
import { ms, type Breach, type BreachKind, type LocatedBreach } from './breach.ts';
import { apply, createModel, waitingIn, type EventOf, type Message, type Model } from './model.ts';
import type { Event, Story } from './play.ts';

type Law<On extends Event['on']> = (event: EventOf<On>, model: Model) => Breach | undefined;

const noEffects = ({ text }: EventOf<'odd'>): Breach => ({
  kind: 'no-effects',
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
    kind: 'no-answer-to-a-post',
    symbol: 'post',
    headline: 'post must return accepted, full or stopped',
    saw: answer,
    expected: 'one of the three words',
    because: 'a caller is told at once whether the message was taken',
  };
};

const acceptsAfterClose: Law<'post'> = ({ message, answer }, { closed }) => {
  if (closed === undefined || answer === 'stopped') return undefined;
  return {
    kind: 'accepts-after-close',
    symbol: 'post',
    headline: `Message ${message} came after close, and post says ${answer}`,
    saw: answer,
    expected: 'stopped',
    because: 'a closed mailbox takes no more messages',
  };
};

const refusesWhenIdle: Law<'post'> = ({ message, answer }, model) => {
  const isIdle = model.busyWith === undefined && waitingIn(model).length === 0;
  if (model.closed !== undefined || answer === 'accepted' || !isIdle) return undefined;
  return {
    kind: 'refuses-when-idle',
    symbol: 'post',
    headline: `An idle mailbox refuses message ${message}`,
    saw: answer,
    expected: 'accepted',
    because: 'nobody waits and the handler is free, so this message can begin at once',
  };
};

const fullWithRoom: Law<'post'> = ({ message, answer }, model) => {
  const { closed, placesMax } = model;
  const taken = waitingIn(model).length;
  if (closed !== undefined || answer === 'accepted' || taken >= placesMax) return undefined;
  return {
    kind: 'full-with-room',
    symbol: 'post',
    headline: `Message ${message} is refused, and there is a free place`,
    saw: `${answer}, while ${taken} of ${placesMax} places are taken`,
    expected: 'accepted',
    because: 'the handler was never slow, so this caller would be answered in time',
  };
};

const acceptsWhenFull: Law<'post'> = ({ message, answer }, model) => {
  const taken = waitingIn(model).length;
  if (answer !== 'accepted' || taken < model.placesMax) return undefined;
  return {
    kind: 'more-than-the-places',
    symbol: 'post',
    headline: `Message ${message} is accepted, and all places are taken`,
    saw: `${taken + 1} messages wait`,
    expected: `at most ${model.placesMax} wait, and the next caller is told full`,
    because: 'a queue without a limit grows until the memory is full',
  };
};

// The laws of a begin.

const beginsUnaccepted: Law<'begin'> = ({ message }, { accepted }) => {
  if (accepted.has(message)) return undefined;
  return {
    kind: 'begins-unaccepted',
    symbol: 'next',
    headline: `Message ${message} begins, and it was not accepted`,
    saw: `begin ${message}`,
    expected: 'only accepted messages begin',
    because: 'its caller was told that nothing happens',
  };
};

const beginsTwice: Law<'begin'> = ({ message }, { accepted }) => {
  if (accepted.get(message)?.begunAtMs === undefined) return undefined;
  return {
    kind: 'begins-twice',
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
    kind: 'begins-after-giving-up',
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
    kind: 'begins-after-the-answer',
    symbol: 'next',
    headline: `Message ${message} begins after its caller got an answer`,
    saw: `begin ${message}, after ${end.as}`,
    expected: 'a message whose caller got an answer does not begin',
    because: 'its caller has gone on, and others wait',
  };
};

const beginsWhileBusy: Law<'begin'> = ({ message }, { busyWith }) => {
  if (busyWith === undefined) return undefined;
  return {
    kind: 'begins-while-busy',
    symbol: 'next',
    headline: `Message ${message} begins while the handler has message ${busyWith}`,
    saw: `begin ${message}, before ${busyWith} is done`,
    expected: `message ${message} waits until done is called`,
    because: 'one message at a time: so a handler needs no locks',
  };
};

const beginsOutOfOrder: Law<'begin'> = ({ message }, model) => {
  const [first, ...behind] = waitingIn(model);
  if (!behind.includes(message)) return undefined;
  return {
    kind: 'out-of-order',
    symbol: 'next',
    headline: `Message ${message} begins before message ${first}, which came earlier`,
    saw: `begin ${message}`,
    expected: `begin ${first}`,
    because: 'messages begin in the order of their posts',
  };
};

// The laws of an answer. The last two are asked only about the first answer to an accepted message.

const answersTwice: Law<'end'> = ({ message, as }, { accepted }) => {
  const earlier = accepted.has(message) ? accepted.get(message)!.end?.as : 'refused';
  if (earlier === undefined) return undefined;
  return {
    kind: 'answers-twice',
    symbol: 'next',
    headline: `The caller of message ${message} gets a second answer`,
    saw: `${earlier}, then ${as}`,
    expected: 'one answer',
    because: 'the caller has gone on after the first answer',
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
  return {
    kind: 'another-answer',
    symbol: right.symbol,
    headline: `The caller of message ${message} is told ${as}, and ${right.reason}`,
    saw: as,
    expected: right.as,
    because: 'a caller relies on the answer: after failed, for example, it may try again',
  };
};

const timesOutEarly: Law<'end'> = ({ message, as, atMs }, { accepted, patienceMs }) => {
  const { postedAtMs, begunAtMs } = accepted.get(message)!;
  const isEarly = atMs < postedAtMs + patienceMs;
  if (as !== 'deadline_exceeded' || begunAtMs === undefined || !isEarly) return undefined;
  return {
    kind: 'gives-up-too-early',
    symbol: 'next',
    headline: `The caller of message ${message} is told ${as} after ${ms(atMs - postedAtMs)}`,
    saw: `${as}, and the handler has the message`,
    expected: `this caller waits ${ms(patienceMs)}`,
    because: 'the handler may still be done in time',
  };
};

/** Applies the laws of one event. The breach before a `??` hides the one after it. */
const judgeEvent = (event: Event, model: Model): readonly (Breach | undefined)[] => {
  switch (event.on) {
    case 'odd':
      return [noEffects(event)];
    case 'post':
      return [
        noAnswer(event, model) ??
          acceptsAfterClose(event, model) ??
          refusesWhenIdle(event, model) ??
          fullWithRoom(event, model),
        acceptsWhenFull(event, model),
      ];
    case 'begin': {
      const impossible = beginsUnaccepted(event, model) ?? beginsTwice(event, model);
      if (impossible) return [impossible];
      return [
        beginsAfterGivingUp(event, model),
        beginsAfterAnswer(event, model),
        beginsWhileBusy(event, model),
        beginsOutOfOrder(event, model),
      ];
    }
    case 'end':
      return [
        answersTwice(event, model) ?? wrongAnswer(event, model) ?? timesOutEarly(event, model),
      ];
    case 'done':
    case 'close':
      return [];
  }
};

/** After one of these the model cannot follow the mailbox, so nothing more is judged. */
const FATAL: readonly BreachKind[] = ['no-effects', 'no-answer-to-a-post', 'begins-twice'];

/** Returns every breach in the events of a story, in the order in which they show. */
export const breachesIn = (story: Story, events: readonly Event[]): readonly LocatedBreach[] => {
  const model = createModel(story.placesMax, story.patienceMs);
  const found: LocatedBreach[] = [];
  for (const [index, event] of events.entries()) {
    const breaches = judgeEvent(event, model).filter((breach) => breach !== undefined);
    found.push(...breaches.map((breach) => ({ ...breach, index })));
    if (breaches.some(({ kind }) => FATAL.includes(kind))) return found;
    apply(model, event);
  }
  found.push(...absencesIn(story, events, model));
  return found.sort((left, right) => left.index - right.index);
};
