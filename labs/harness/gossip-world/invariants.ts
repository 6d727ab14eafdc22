/**
 * Checks the invariants of gossip (lab 07) at each event of a simulated run: what a node may store, deliver, send and
 * report, given its history.
 */
import { EFFECT_SLIPS } from '../world/effect-slips.ts';
import type { Diagnosed } from './diagnosis.ts';
import { judgeRequest } from './requests.ts';
import { judgeClaim, judgeState, ONLY_BY_MESSAGE, whyUnnoticed } from './holdings.ts';
import type { NodeHistory } from './history.ts';
import { namedIn, type Entry, type Event, type WorldRun } from './run.ts';
import { eventText, listText } from './describe-event.ts';

const judgeStore = (
  run: WorldRun,
  node: string,
  entry: Entry,
  history: NodeHistory,
): Diagnosed | undefined => {
  const facts = run.written[entry];
  // A forged copy has another name, `altered ...`, so this entry has a valid signature.
  if (facts?.bad && facts.why === undefined) {
    return {
      diagnosis: 'stored-what-does-not-fit',
      headline: `${node} stored ${entry}, which does not fit its chain`,
      saw: `${node} stores ${entry}`,
      expected: `${node} stores only what entered its log; \`add\` refuses ${entry}`,
      because: 'a signature proves who wrote an entry, and not that it is the next of its chain',
    };
  }
  if (!facts || facts.bad) {
    return {
      diagnosis: 'took-what-is-not-genuine',
      headline: `${node} stored ${entry}, ${facts?.why ?? 'which its author never wrote like that'}`,
      saw: `${node} stores ${entry}`,
      expected:
        facts?.why === undefined
          ? `${node} refuses it, because records.open fails or it does not fit its chain`
          : `${node} refuses it, although its signature is valid`,
      because: 'a node stores only entries of this topic, signed by an author who may publish',
    };
  }
  if (history.stored.has(entry) && history.received?.entries.includes(entry) !== true) {
    return {
      diagnosis: 'stores-what-is-old',
      headline: `${node} stored ${entry} twice, and no second copy had come`,
      saw: `${node} stores ${entry} a second time`,
      expected: 'an entry is stored when it enters the log, and never again',
      because: 'only the entries that entered the log in this call are new',
    };
  }
  if (history.stored.has(entry)) {
    return {
      diagnosis: 'stored-twice',
      headline: `${node} stored ${entry} twice`,
      saw: `${node} stores ${entry} a second time`,
      expected: 'a second copy changes nothing',
      because: 'messages arrive twice; an entry that is stored already is not new',
    };
  }
  if (!history.given.has(entry)) {
    return {
      diagnosis: 'shares-between-nodes',
      headline: `${node} stored ${entry}, which nobody had sent there`,
      saw: `${node} stores ${entry}; it wrote or was sent ${listText([...history.given.keys()].sort())}`,
      expected: `${node} asks for ${entry}, and takes it from the answer`,
      because: ONLY_BY_MESSAGE,
    };
  }
  return undefined;
};

const judgeDelivery = (
  run: WorldRun,
  node: string,
  entry: Entry,
  history: NodeHistory,
): Diagnosed | undefined => {
  if (history.delivered.has(entry)) {
    return {
      diagnosis: 'delivered-twice',
      headline: `${node} delivered ${entry} twice`,
      saw: `the ledger of ${node} gets ${entry} a second time`,
      expected: 'every entry is delivered once, however often it arrives',
      because: 'a payment of 10 hours that is delivered twice is counted as 20',
    };
  }
  const missing = (run.written[entry]?.links ?? []).filter((link) => !history.delivered.has(link));
  if (missing.length > 0) {
    return {
      diagnosis: 'effect-before-cause',
      headline: `${node} delivered ${entry} before its parents`,
      saw: `${node} delivers ${entry}, and lacks ${listText(missing)}`,
      expected: `${entry} waits until ${listText(missing)} is delivered`,
      because: 'causal delivery: an entry is delivered only after all its parents',
    };
  }
  if (!history.stored.has(entry)) {
    return {
      diagnosis: 'delivered-unstored',
      headline: `${node} delivered ${entry} before it was stored`,
      saw: `deliver ${entry}, and no store of it so far`,
      expected: `store ${entry}, then deliver it`,
      because: 'an entry that was delivered and not stored is gone after a restart',
    };
  }
  return undefined;
};

/** Entries that a message says its sender has. */
const claimedIn = (event: Extract<Event, { on: 'say' }>): readonly Entry[] => {
  return event.said.type === 'announce' ? namedIn(event) : event.said.entries;
};

const judgeSend = (
  run: WorldRun,
  event: Extract<Event, { on: 'say' }>,
  history: NodeHistory,
): Diagnosed | undefined => {
  const { node, to, said } = event;
  if (to === node) {
    return {
      diagnosis: 'talks-to-itself',
      placeKey: `${said.type}-to-itself`,
      headline: `${node} sent a message to itself`,
      saw: eventText(event) ?? said.type,
      expected: 'messages go to peers',
      because: 'a node is not one of its own listeners, and learns nothing from itself',
    };
  }
  const denied = said.type === 'response' ? said.ids.filter((id) => history.delivered.has(id)) : [];
  if (denied.length > 0) {
    return {
      diagnosis: 'denies-what-it-holds',
      headline: `${node} answered that it lacks ${denied[0]}, but stores it`,
      saw: `${eventText(event)}; missing there: ${listText(said.ids)}`,
      expected: `${node} sends ${denied[0]}, and lists in \`missing\` only the ids that its log lacks`,
      because: 'a peer stops waiting for an entry that is reported as missing',
    };
  }
  const unstored = claimedIn(event).filter((entry) => !history.stored.has(entry));
  if (unstored.length > 0) {
    const isAnnouncement = said.type === 'announce';
    const unnoticed = isAnnouncement ? undefined : whyUnnoticed(run, event, unstored[0]!, history);
    if (unnoticed) return unnoticed;
    return {
      diagnosis: 'said-before-stored',
      placeKey: `${said.type}-of-what-waits`,
      headline: `${node} sent ${unstored[0]} without having stored it`,
      saw: `${eventText(event)}; stored there: ${listText([...history.stored])}`,
      expected: `${node} sends only stored entries`,
      because: 'after a crash a node must still have every entry that it has sent',
    };
  }
  const announced = said.type === 'announce' ? said.entries : [];
  const copies = history.received?.entries.filter((each) => !history.fresh.has(each)) ?? [];
  const old = announced.filter(
    (each) => copies.includes(each) || history.announced.has(`${to} ${each}`),
  );
  if (old.length > 0) {
    const isReply = history.received?.type === 'digest';
    return {
      diagnosis: isReply ? 'announces-to-a-digest' : 'rebroadcast',
      headline: `${node} announced ${old[0]} again, although it was not new there`,
      saw: eventText(event) ?? said.type,
      expected: `an entry is announced by ${node} when it enters there, and never again`,
      because: isReply
        ? 'only new entries are announced; a peer that is behind pulls the others'
        : 'if copies are passed on, every copy makes more copies, without end',
    };
  }
  const returned = announced.filter((entry) => history.senders.get(entry) === to);
  if (returned.length > 0) {
    return {
      diagnosis: 'told-the-bringer',
      headline: `${node} announced ${returned[0]} to ${to}, who had sent it`,
      saw: eventText(event) ?? said.type,
      expected: `${node} announces it to other listeners, and not to ${to}`,
      because: 'the peer that sent an entry has it already',
    };
  }
  return said.type === 'digest'
    ? judgeClaim(run, event, said.clock ?? {}, history, 'a digest of')
    : undefined;
};

/**
 * Finds the learner's function that made invalid effects. `receive` and `publish` only pass effects on, so they are not
 * blamed.
 */
const whoseEffects = (
  { call, timer }: Extract<Event, { on: 'unusable' }>,
  { received, firedTimer }: NodeHistory,
): Pick<Diagnosed, 'placeKey' | 'place'> => {
  if (call === 'elapsed' && firedTimer !== undefined)
    return { placeKey: `${firedTimer}-rings-unusable` };
  if (call === 'receive' || call === 'publish' || call === 'import') {
    const isTimerAtFault = timer !== undefined && received?.type !== 'digest';
    return { placeKey: `${isTimerAtFault ? `${timer}-timer` : (received?.type ?? call)}-unusable` };
  }
  return { place: { file: 'gossip.ts', symbol: call } };
};

/** Describes an invalid result. It does not name the call, because the stub provides most of the called functions. */
const whyUnusable = ({ node, call, reason }: Extract<Event, { on: 'unusable' }>): Diagnosed => {
  const general = {
    diagnosis: 'effects-unusable',
    headline: `The code of ${node} returned an invalid result`,
    saw: call === 'create' ? `create returned ${reason}` : reason,
    expected: 'one flat list of effects; see "Fields" in lookup.md of lab 07',
    because: 'the node performs each effect that your code returns',
  };
  const slip = Object.values(EFFECT_SLIPS).find(({ returned }) => returned === reason);
  if (!slip) return general;
  // In the stub, these two return the field `effects` of the result of `take`.
  const isOfTake = call === 'publish' || call === 'import';
  if (isOfTake && slip === EFFECT_SLIPS.noList) {
    return { ...general, because: 'probably `return { fresh, effects }` is missing in take' };
  }
  const who = isOfTake ? 'take' : `The code of ${node}`;
  return { ...general, headline: `${who} returned ${reason}`, because: slip.because };
};

/** The invariant that an event breaks, if it breaks one. */
export const judgeEvent = (
  run: WorldRun,
  event: Event,
  history: NodeHistory,
  waitingMax: number,
): Diagnosed | undefined => {
  switch (event.on) {
    case 'malformed':
      return {
        diagnosis: 'message-malformed',
        placeKey: `${event.type ?? 'message'}-malformed`,
        headline: `${event.node} sent a malformed ${event.type ?? 'message'}`,
        saw: event.reason,
        expected: 'exactly the fields of its type; see "Fields" in lookup.md of lab 07',
        because: 'a node drops a message that does not fit its type',
      };
    case 'unusable':
      return { ...whyUnusable(event), ...whoseEffects(event, history) };
    case 'store':
      return judgeStore(run, event.node, event.entry, history);
    case 'deliver':
      return judgeDelivery(run, event.node, event.entry, history);
    case 'say':
      return judgeSend(run, event, history);
    case 'hear':
      return judgeRequest(run, event, history);
    case 'state': {
      if (event.state.waiting > waitingMax) {
        return {
          diagnosis: 'waits-without-bound',
          headline: `${event.node} keeps ${event.state.waiting} entries waiting; ${waitingMax} are allowed`,
          saw: `${event.state.waiting} waiting`,
          expected: `at most settings.waitingMax, here ${waitingMax}`,
          because: 'any peer can sign entries whose parents do not exist',
        };
      }
      return judgeState(run, event, history);
    }
    default:
      return undefined;
  }
};
