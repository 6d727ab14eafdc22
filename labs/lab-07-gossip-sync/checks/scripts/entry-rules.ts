/** The rules for entries that come, for pushes, and for requests by id. */
import { listText } from '#labs/harness/gossip-world/describe-event.ts';
import { namedIn, type Entry } from '#labs/harness/gossip-world/run.ts';
import type { Send } from '../scenes/scene.ts';
import { bindingIn, type Turn } from './model.ts';
import { ofType, PUSH_MS, type Rule } from './rule.ts';

// --- Entries that come ----------------------------------------------------------------------------

const entersAtOnce: Rule = ({ run, turn, before, now }) => {
  const binding = bindingIn(run, before, turn).filter((entry) => run.written[entry]?.bad === false);
  const linksOf = (entry: Entry): readonly Entry[] => run.written[entry]!.links;
  const inOrder = binding.filter((entry, index) =>
    linksOf(entry).every(
      (link) => before.stored.has(link) || binding.slice(0, index).includes(link),
    ),
  );
  const lost = [...inOrder, ...now.kept].find(
    (entry) => !now.stored.has(entry) && linksOf(entry).every((link) => now.stored.has(link)),
  );
  if (lost === undefined) return undefined;
  const isIgnored = turn.kind === 'pull-response' && turn.notes.includes('response_unsolicited');
  return {
    diagnosis: isIgnored ? 'forgets-its-question' : 'does-not-enter',
    headline: `ben does not deliver ${lost}, although it has come and none of its parents is missing`,
    saw: `ben stores ${listText([...now.stored])}; counted: ${listText(turn.notes)}`,
    expected: `ben stores and delivers ${lost} in this call`,
    because: isIgnored
      ? 'the newest pull to a peer is open until that peer leaves or sends the piece that is `done`'
      : 'a genuine entry enters as soon as its parents are stored, whatever came before it or with it',
    symbol: isIgnored ? 'pulled' : 'take',
  };
};

/** The function that gets an input. */
const symbolOf = ({ kind, from, said }: Turn): string => {
  if (kind === 'step') return from.endsWith('leaves') ? 'left' : 'joined';
  if (kind === 'timer') return from === 'ask' ? 'askAgain' : 'elapsed';
  if (kind === 'response' && said.ids.length > 0) return 'giveUp';
  return { digest: 'compare', request: 'answer', 'pull-request': 'serve' }[kind] ?? 'take';
};

const keepsWaiting: Rule = ({ turn, now }) => {
  if ((turn.waiting ?? Infinity) >= now.kept.size) return undefined;
  return {
    diagnosis: 'dropped-without-reason',
    headline: 'ben drops an entry that should wait',
    saw: `${turn.waiting} waiting`,
    expected: `waiting: ${listText([...now.kept])}`,
    because:
      'an entry waits unless too many do, or an entry that it depends on is refused for good or reported as missing',
    symbol: symbolOf(turn),
  };
};

const countsRefusals: Rule = ({ run, turn, before }) => {
  /** The reasons of which one must be counted; none for a record that `open` may accept. */
  const reasonsOf = (record: Entry): readonly string[] => {
    const entry = record.replace('altered ', '');
    const facts = run.written[entry];
    if (!facts) return ['malformed'];
    const mayBeHere = before.came.has(entry) || turn.said.entries.includes(entry);
    if (entry !== record)
      return ['id_mismatch', 'signature_invalid', ...(mayBeHere ? ['duplicate'] : [])];
    if (facts.why !== undefined)
      return [facts.author === 'outlaw' ? 'not_permitted' : 'topic_unknown'];
    return before.stored.has(entry) || before.kept.has(entry) ? ['duplicate'] : [];
  };
  const refused = bindingIn(run, before, turn)
    .map((record) => ({ record, reasons: reasonsOf(record).map((reason) => `record_${reason}`) }))
    .filter(({ reasons }) => reasons.length > 0)
    .sort((left, right) => left.reasons.length - right.reasons.length);
  const notes = [...turn.notes];
  for (const { record, reasons } of refused) {
    const reason = reasons.find((each) => notes.includes(each));
    if (reason !== undefined) {
      notes.splice(notes.indexOf(reason), 1);
      continue;
    }
    return {
      diagnosis: 'refusal-not-counted',
      headline: `ben does not count the refusal of ${record === '(no entry)' ? 'null' : record}`,
      saw: `counted in this call: ${listText(turn.notes)}`,
      expected: `one ${reasons.join(' or ')} for this record`,
      because: '`open` returns the reason for each refusal, and the effects have a `note` of each',
      symbol:
        turn.notes.length >= refused.length
          ? 'open'
          : turn.kind === 'pull-response'
            ? 'pulled'
            : 'take',
    };
  }
  return undefined;
};

// --- Pushes ---------------------------------------------------------------------------------------

const pushesWhatIsNew: Rule = ({ run, turn, earlier, now, neverSends }) => {
  const turns = [...earlier, turn];
  const isOwed = (entry: Entry): boolean => {
    const { author, sequence } = run.written[entry]!;
    const telling = turns.filter(
      ({ said }) =>
        [...said.entries, ...said.ids].includes(entry) || (said.clock?.[author] ?? 0) >= sequence,
    );
    const isPulled = [turn, ...telling].some(({ kind }) => kind === 'pull-response');
    const mayLack = (peer: string): boolean =>
      peer !== author && [turn, ...telling].every(({ from }) => from !== peer);
    return !isPulled && [...now.listeners].some(mayLack);
  };
  const tells = (entry: Entry) => (send: Send) =>
    send.said.type === 'announce'
      ? namedIn(send).includes(entry)
      : turn.kind === 'file' && send.said.type === 'digest';
  const silent = turn.delivered.find((entry) => neverSends(tells(entry), PUSH_MS) && isOwed(entry));
  if (silent === undefined) return undefined;
  return {
    diagnosis: 'not-pushed',
    headline: `ben does not pass ${silent} on`,
    saw: `no announcement of ${silent} within 2 s`,
    expected: 'an announcement to at least one listener other than the sender',
    because: 'each entry that enters the log is announced, unless a pull brought it',
    symbol: 'announce',
  };
};

const pushesToOthers: Rule = ({ turn, before, now }) => {
  for (const send of turn.kind === 'digest' ? [] : ofType(turn.sent, 'announce')) {
    const copy = namedIn(send).find(
      (entry) => turn.said.entries.includes(entry) && before.stored.has(entry),
    );
    const fresh = namedIn(send).filter((entry) => turn.delivered.includes(entry));
    const isBack =
      send.to === turn.from && fresh.some((entry) => turn.said.entries.includes(entry));
    const isStranger = fresh.length > 0 && !now.listeners.has(send.to);
    if (copy === undefined && !isBack && !isStranger) continue;
    const fault = isBack
      ? ', who had sent it'
      : isStranger
        ? ', who is no listener'
        : ', although it is a copy';
    return {
      diagnosis: 'pushes-wrongly',
      headline: `ben announces ${copy ?? fresh[0]} to ${send.to}${fault}`,
      saw: `an announcement to ${send.to}; the listeners: ${listText([...now.listeners])}`,
      expected: 'only new entries, and only to listeners other than the sender',
      because:
        'a listener is a peer that has joined and not left, and the sender has the entry already',
      symbol: 'announce',
    };
  }
  return undefined;
};

// --- Requests by id -------------------------------------------------------------------------------

const answersRequests: Rule = ({ turn, now }) => {
  if (turn.kind !== 'request') return undefined;
  const answers = ofType(turn.sent, 'response').filter(({ to }) => to === turn.from);
  const sent = answers.flatMap(({ said }) => said.entries);
  const withheld = turn.said.ids.find((entry) => now.stored.has(entry) && !sent.includes(entry));
  if (withheld === undefined) return undefined;
  return {
    diagnosis: 'answers-in-part',
    headline: `ben was asked for ${withheld}, stores it, and does not send it`,
    saw: `ben sends ${turn.from} ${listText(sent)}`,
    expected: `a response with ${withheld}`,
    because: 'any peer gets every stored entry that it requests',
    symbol: 'answer',
  };
};

const requestsAnnouncedIds: Rule = ({ turn, earlier, now, neverSends }) => {
  if (turn.kind !== 'announce') return undefined;
  const isMentioned = (entry: Entry): boolean =>
    earlier.some(({ said, sent }) =>
      [said, ...sent.map((send) => send.said)].some(
        ({ type, entries, ids }) =>
          type === 'pull-request' || ids.includes(entry) || entries.includes(`altered ${entry}`),
      ),
    );
  const ignored = turn.said.ids.find(
    (entry) =>
      !now.came.has(entry) &&
      // A digest serves as well: the peer sees what is lacking, and a pull follows.
      neverSends(
        ({ said }) =>
          said.type === 'digest' || (said.type === 'request' && said.ids.includes(entry)),
      ) &&
      !isMentioned(entry),
  );
  if (ignored === undefined) return undefined;
  return {
    diagnosis: 'ignores-announced-ids',
    headline: `ben does not request ${ignored}, which was announced by id`,
    saw: `no request for ${ignored} within 30 s`,
    expected: `ben asks ${turn.from} for it`,
    because: 'a long entry is announced by id only, and a node that lacks it requests it',
    symbol: 'ask',
  };
};

const asksForWhatIsMissing: Rule = ({ turn, now }) => {
  if (turn.kind !== 'timer') return undefined;
  const isHere = (entry: Entry): boolean => now.stored.has(entry) || now.kept.has(entry);
  const idle = ofType(turn.sent, 'request').find(({ said }) => said.ids.every(isHere));
  return (
    idle && {
      diagnosis: 'asks-for-what-is-here',
      headline: 'When a timer runs out, ben sends a request with no id that is missing',
      saw: `ben asks ${idle.to} for ${listText(idle.said.ids)}`,
      expected: 'no such request',
      because: 'an entry that is stored or waits is not missing any more',
      symbol: 'askAgain',
    }
  );
};

export const entryRules: readonly Rule[] = [
  entersAtOnce,
  keepsWaiting,
  countsRefusals,
  pushesToOthers,
  pushesWhatIsNew,
  answersRequests,
  requestsAnnouncedIds,
  asksForWhatIsMissing,
];
