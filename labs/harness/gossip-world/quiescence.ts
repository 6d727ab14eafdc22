/** Diagnoses runs that never become quiescent: nodes send without end, or still send or wait when they agree. */
import { hasCome } from './arrival.ts';
import type { Diagnosed } from './diagnosis.ts';
import type { Event, WorldRun } from './run.ts';
import { listText } from './describe-event.ts';

type SendEvent = Extract<Event, { on: 'say' }>;

const isSend = (event: Event): event is SendEvent => event.on === 'say';

/** Events of which a loop consists, at the end of a run. */
const LOOP = 60;

/** The same request at once, although its response came: what that brought did not enter. */
const whyAskedAgain = ({ to, said }: SendEvent) => {
  const brought = listText(said.entries);
  return {
    diagnosis: 'asks-for-what-came',
    headline: `${to} is sent ${brought}, and asks for it again at once`,
    expected: 'a pause before the same question, and then perhaps another peer',
    because: `${brought} came and did not enter: the same question brings the same answer`,
  };
};

/** Why a run did not end. */
export const whyEndless = ({ events }: WorldRun): Diagnosed => {
  const loop = events.slice(-LOOP);
  const sends = loop.filter(isSend);
  const timeouts = loop.filter((event) => event.on === 'timer');
  const common = {
    headline: 'The nodes answer each other without end',
    saw: 'more than 2 000 messages within 10 s',
    expected: 'silence, once everybody knows what there is to know',
  };
  if (timeouts.length > LOOP / 10) {
    const { node, timer } = timeouts.at(-1)!;
    return {
      diagnosis: 'rings-without-pause',
      headline: `The timer ${timer} of ${node} runs out again and again, without a pause`,
      saw: 'more than 2 000 timers and messages within 10 s',
      expected: 'seconds between one time and the next',
      because: 'a timer that is set again at once never lets the node rest',
    };
  }
  const isMostly = (...types: readonly string[]) =>
    2 * sends.filter(({ said }) => types.includes(said.type)).length > sends.length;
  if (isMostly('announce')) {
    return {
      ...common,
      diagnosis: 'announces-nothing',
      because:
        'an announcement without an entry is no news, and whoever hears it has none to pass on',
    };
  }
  if (
    isMostly('pull-request', 'pull-response') &&
    !sends.some(({ said }) => said.type === 'digest')
  ) {
    return {
      ...common,
      diagnosis: 'pulls-without-end',
      because:
        'a peer may claim more than it sends: an answer that brings nothing new ends the asking',
    };
  }
  if (isMostly('request', 'response')) {
    const answer = sends.findLast(
      ({ said }) => said.type === 'response' && said.entries.length > 0,
    );
    if (answer) return { ...common, ...whyAskedAgain(answer) };
    return {
      ...common,
      diagnosis: 'asks-without-end',
      because:
        'a peer that lacks an entry lacks it a moment later as well: the next question waits',
    };
  }
  return {
    ...common,
    diagnosis: 'endless-talk',
    because: 'an answer that always calls for an answer never ends',
  };
};

/** What is sent in the last wait. */
const lastSent = ({ events }: WorldRun): readonly SendEvent[] =>
  events.slice(events.findLastIndex(({ on }) => on === 'step')).filter(isSend);

/** Why entries still wait at a node that holds everything it can have. */
export const whyStuck = (run: WorldRun, node: string): Diagnosed => {
  const common = {
    headline: `${node} holds all that there is and still keeps entries waiting`,
    saw: `${run.end[node]!.waiting} waiting at ${node} at rest`,
    expected: '0',
  };
  const asked = lastSent(run).findLast(
    (event) => event.node === node && event.said.type === 'request',
  );
  if (!asked) {
    return {
      ...common,
      diagnosis: 'waits-for-ever',
      because: 'what has entered, or never can, waits no longer',
    };
  }
  const areAllLost = lastSent(run).every(
    (event) => event.node !== node || event.said.type !== 'request' || event.fate === 'is lost',
  );
  if (areAllLost) {
    return {
      ...common,
      diagnosis: 'asks-who-is-gone',
      because: `${asked.to} is not linked, and ${node} asks nobody else: ask a listener`,
    };
  }
  const brought = asked.said.ids.find((id) => run.written[id]?.bad && hasCome(run, node, id));
  if (brought !== undefined) {
    return {
      ...common,
      // Without a reason of its own, an entry is refused by the log.
      diagnosis: run.written[brought]?.why ? 'waits-for-the-refused' : 'waits-for-the-unfit',
      because: `${brought} came and was refused, and every other copy will be: what names it can never enter`,
    };
  }
  return {
    ...common,
    diagnosis: 'asks-in-vain',
    because: `${node} asks for ${listText(asked.said.ids)} without end, although nobody there has that`,
  };
};

/** Finds messages in the last wait that are not digests. The number of digests is not judged. */
export const whyNotQuiescent = (run: WorldRun): Diagnosed | undefined => {
  const others = lastSent(run).filter(({ said }) => said.type !== 'digest');
  if (others.length === 0) return undefined;
  return {
    diagnosis: 'restless',
    headline: 'Everybody holds everything, and still they talk',
    saw: `${others.length} messages that are no digests, in the last wait`,
    expected: 'no message but a digest now and then',
    because: 'a network at rest must cost next to nothing',
  };
};
