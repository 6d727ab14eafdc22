/**
 * Diagnoses simulated gossip runs that never become quiescent: nodes send without end, or they still send messages or
 * keep entries waiting after they have converged.
 */
import { hasCome } from './arrival.ts';
import type { Diagnosed } from './diagnosis.ts';
import { ACTS, namedIn, type Event, type WorldRun } from './run.ts';
import { listText } from './describe-event.ts';

type SendEvent = Extract<Event, { on: 'say' }>;

const isSend = (event: Event): event is SendEvent => event.on === 'say';

/** The number of events at the end of a run that are taken as its loop. */
const LOOP = 60;

/** Diagnoses a node that refuses the entries of a response, and repeats the same request at once. */
const whyAskedAgain = ({ to, said }: SendEvent) => {
  const brought = listText(said.entries);
  return {
    diagnosis: 'asks-for-what-came',
    headline: `${to} receives ${brought}, and asks for it again at once`,
    expected: 'a pause before the same request, and then perhaps another peer',
    because: `${brought} came and was refused, and the same request brings the same answer`,
  };
};

/** Why a run did not end. */
export const whyEndless = ({ events }: WorldRun): Diagnosed => {
  const loop = events.slice(-LOOP);
  const sends = loop.filter(isSend);
  const timeouts = loop.filter((event) => event.on === 'timer');
  const common = {
    headline: 'The nodes answer each other without end',
    saw: `more than ${ACTS.least} messages within 10 s`,
    expected: 'every exchange of messages ends',
  };
  if (timeouts.length > LOOP / 10) {
    const { node, timer } = timeouts.at(-1)!;
    return {
      diagnosis: 'rings-without-pause',
      headline: `The timer ${timer} of ${node} runs out again and again, without a pause`,
      saw: `more than ${ACTS.least} timers and messages within 10 s`,
      expected: 'a delay of some seconds',
      because: 'a timer that is set again at once never lets the node rest',
    };
  }
  const isMostly = (...types: readonly string[]) =>
    2 * sends.filter(({ said }) => types.includes(said.type)).length > sends.length;
  if (
    isMostly('announce') &&
    sends.some((send) => send.said.type === 'announce' && namedIn(send).length === 0)
  ) {
    return {
      ...common,
      diagnosis: 'announces-nothing',
      because: 'these announcements are empty: without a new entry there is no message',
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
        'a digest may show more than its sender sends: an answer without a new entry ends the pull',
    };
  }
  if (isMostly('request', 'response')) {
    const answers = sends.filter(({ said }) => said.type === 'response' && said.entries.length > 0);
    const brought = [...new Set(answers.flatMap(({ said }) => said.entries))];
    const isInTurn =
      brought.length > 1 && answers.every(({ said }) => said.entries.length < brought.length);
    if (isInTurn) {
      return {
        ...common,
        diagnosis: 'asks-in-vain',
        headline: `${answers[0]!.to} asks for ${listText(brought)} in turn, without end`,
        because: 'when an entry is given up, the entries that depend on it are given up too',
      };
    }
    if (answers.length > 0) return { ...common, ...whyAskedAgain(answers.at(-1)!) };
  }
  return {
    ...common,
    diagnosis: 'endless-talk',
    ...(isMostly('request', 'response') && { placeKey: 'asks-without-end' }),
    because: 'each of these messages causes another one in reply',
  };
};

/** Returns the messages that were sent during the last step, which is a `wait`. */
const lastSent = ({ events }: WorldRun): readonly SendEvent[] =>
  events.slice(events.findLastIndex(({ on }) => on === 'step')).filter(isSend);

/** Whether a peer has answered the node that it lacks this entry. */
const isAnswered = ({ events }: WorldRun, node: string, entry: string): boolean =>
  events
    .filter(isSend)
    .some(({ to, said }) => to === node && said.type === 'response' && said.ids.includes(entry));

/** Why entries still wait at a node that holds everything it can have. */
export const whyStuck = (run: WorldRun, node: string): Diagnosed => {
  const common = {
    headline: `${node} stores every entry that it can get, and still keeps entries waiting`,
    saw: `${run.end[node]!.waiting} waiting at ${node} at the end`,
    expected: '0',
  };
  const asked = lastSent(run).findLast(
    (event) => event.node === node && event.said.type === 'request',
  );
  const stored = run.end[node]!.held;
  const unasked = Object.entries(run.written)
    .flatMap(([entry, { links }]) => (hasCome(run, node, entry) ? links : []))
    .find(
      (link) => !stored.includes(link) && !hasCome(run, node, link) && !isAnswered(run, node, link),
    );
  if (!asked && unasked !== undefined) {
    return {
      ...common,
      diagnosis: 'rings-without-asking',
      because: `${node} has stopped asking for ${unasked}, although no peer has reported it as missing`,
    };
  }
  if (!asked) {
    return {
      ...common,
      diagnosis: 'waits-for-ever',
      because: 'an entry leaves `waiting` when it enters the log, or when it never can',
    };
  }
  const areAllLost = lastSent(run).every(
    (event) => event.node !== node || event.said.type !== 'request' || event.fate === 'is lost',
  );
  if (areAllLost) {
    return {
      ...common,
      diagnosis: 'asks-who-is-gone',
      because: `${asked.to} gets none of its requests, and ${node} asks no other listener`,
    };
  }
  const brought = asked.said.ids.find((id) => run.written[id]?.bad && hasCome(run, node, id));
  if (brought !== undefined) {
    return {
      ...common,
      // An invalid entry without `why` is one that the log refuses, because it does not continue its chain.
      diagnosis: run.written[brought]?.why ? 'waits-for-the-refused' : 'waits-for-the-unfit',
      headline: `${node} waits for ever for ${brought}, ${run.written[brought]?.why ?? 'which does not fit its chain'}`,
      because: `${brought} came and was refused, and every other copy will be: an entry that depends on it can never enter`,
    };
  }
  return {
    ...common,
    diagnosis: 'asks-in-vain',
    because: `${node} asks for ${listText(asked.said.ids)} without end, although no connected peer has that`,
  };
};

/** Finds messages in the last wait that are not digests. The number of digests is not judged. */
export const whyNotQuiescent = (run: WorldRun): Diagnosed | undefined => {
  const others = lastSent(run).filter(({ said }) => said.type !== 'digest');
  if (others.length === 0) return undefined;
  return {
    diagnosis: 'restless',
    headline: 'The nodes have converged, and still send more than digests',
    saw: `${others.length} messages other than digests, in the last wait`,
    expected: 'no message but a digest now and then',
    because: 'nodes that store the same entries have nothing to announce or request',
  };
};
