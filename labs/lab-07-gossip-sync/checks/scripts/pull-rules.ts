/** The rules for digests and pulls, and for the state of ben after his peers have answered. */
import { clockText, listText } from '#labs/harness/gossip-world/describe-event.ts';
import type { Counters, WorldRun } from '#labs/harness/gossip-world/run.ts';
import {
  bindingIn,
  isInRanges,
  isUnsolicited,
  rangesOf,
  vectorOf,
  type Model,
  type Turn,
} from './model.ts';
import { CAUGHT_UP, FULL, HELPED, RESTED } from './moves.ts';
import { ofType, type Rule } from './rule.ts';

// --- Digests and pulls ----------------------------------------------------------------------------

const greets: Rule = ({ turn, now, neverSends }) => {
  const [peer, verb] = turn.from.split(' ');
  if (verb !== 'joins' || now.stored.size === 0 || !neverSends(({ to }) => to === peer))
    return undefined;
  return {
    diagnosis: 'heals-in-silence',
    headline: `ben sends nothing to ${peer}, who has joined`,
    saw: `no message to ${peer} within 30 s`,
    expected: 'a digest',
    because:
      'each peer that joins is told at once what this node stores, also if it was here before',
    symbol: 'joined',
  };
};

/** The entries that a digest shows and that have not come, as author and number. */
const lackingIn = (run: WorldRun, { came }: Model, shown: Counters) => {
  const vector = vectorOf(run, came);
  return Object.entries(shown).filter(([author, count]) => count > (vector[author] ?? 0));
};

const digestsAreCurrent: Rule = ({ run, turn, before }) => {
  const digests = ofType(turn.sent, 'digest');
  const vector = digests.length > 0 ? vectorOf(run, before.stored) : {};
  const stale = digests.find(({ said }) =>
    Object.entries(vector).some(([author, count]) => (said.clock?.[author] ?? 0) < count),
  );
  return (
    stale && {
      diagnosis: 'digest-out-of-date',
      headline: 'A digest of ben leaves out entries that he stores',
      saw: `the digest ${clockText(stale.said.clock ?? {})}`,
      expected: clockText(vector),
      because: 'a digest describes the log as it is now, however its entries came',
      symbol: 'tell',
    }
  );
};

const digestsOf = (turns: readonly Turn[], peer: string): readonly Counters[] =>
  turns.flatMap(({ kind, from, said }) =>
    kind === 'digest' && from === peer ? [said.clock!] : [],
  );

const pullsWhenBehind: Rule = ({ run, turn, earlier, before, now, neverSends }) => {
  const { kind, from, said, delivered } = turn;
  // A node may stop or pause a pull that has brought something else than it asked for.
  const isFlawless = (piece: Turn): boolean =>
    piece.said.nonce !== said.nonce ||
    piece.said.entries.every(
      (entry) => piece.delivered.includes(entry) && bindingIn(run, before, piece).includes(entry),
    );
  const isLastPiece = said.truncated === true && said.done === true;
  const goesOn = isLastPiece && delivered.length > 0 && [...earlier, turn].every(isFlawless);
  if (kind !== 'digest' && !goesOn) return undefined;
  const digests = goesOn ? digestsOf(earlier, from) : [said.clock!];
  // A node may have only one pull open at a time.
  const isBusy = before.pulls.size > (goesOn ? 1 : 0);
  if (isBusy || digests.some((shown) => lackingIn(run, now, shown).length === 0)) return undefined;
  if (!neverSends((send) => send.said.type === 'pull-request')) return undefined;
  return {
    diagnosis: goesOn ? 'stopped-halfway' : 'behind-and-silent',
    headline: `ben is behind the digest of ${from}, and does not pull${goesOn ? ' the rest' : ''}`,
    saw: `no pull-request within 30 s; ben stores ${listText([...now.stored])}`,
    expected: `a pull of what he lacks of ${clockText(digests.at(-1)!)}`,
    because: goesOn
      ? 'after a last piece with a new entry, the rest comes without a new digest'
      : 'a node that is behind pulls, from any peer, whatever happened to earlier pulls',
    symbol: goesOn ? 'pulled' : 'compare',
  };
};

const pullsWhatIsMissing: Rule = ({ run, turn, earlier, now }) => {
  for (const { to, said } of ofType(turn.sent, 'pull-request')) {
    const digests = digestsOf([...earlier, turn], to);
    const vector = vectorOf(run, now.stored);
    const isSurplus = rangesOf(said).some(
      ([author, from, last]) =>
        from <= (vector[author] ?? 0) || digests.every((shown) => last > (shown[author] ?? 0)),
    );
    const lacking =
      turn.kind === 'digest' && to === turn.from ? lackingIn(run, now, turn.said.clock!) : [];
    const isShort = lacking.some(([author, count]) => !isInRanges(said, author, count));
    const isReplay = earlier.some(({ sent }) =>
      ofType(sent, 'pull-request').some((send) => send.to === to && send.said.nonce === said.nonce),
    );
    // A timer may repeat a pull that was lost.
    if (isReplay && turn.kind === 'timer') continue;
    if (!isSurplus && !isShort && !isReplay && rangesOf(said).length > 0) continue;
    return {
      diagnosis: 'pulls-something-else',
      headline: isReplay
        ? 'ben sends a second pull with the same nonce'
        : `ben does not pull from ${to} exactly what he lacks`,
      saw: `a pull of ${said.ranges?.join(', ') || 'nothing'}; ben has the vector ${clockText(vector)}`,
      expected: `a new nonce, and the ranges that he lacks of ${clockText(digests.at(-1) ?? {})}`,
      because:
        "a pull asks for every entry that this peer's digest shows and that is missing, and for nothing else",
      symbol: 'pull',
    };
  }
  return undefined;
};

const servesPulls: Rule = ({ run, turn, now }) => {
  if (turn.kind !== 'pull-request') return undefined;
  const wanted = [...now.stored].filter((entry) =>
    isInRanges(turn.said, run.written[entry]!.author, run.written[entry]!.sequence),
  );
  const pieces = ofType(turn.sent, 'pull-response')
    .filter(({ to, said }) => to === turn.from && said.nonce === turn.said.nonce)
    .map(({ said }) => said);
  const [sent, last] = [pieces.flatMap(({ entries }) => entries), pieces.at(-1)];
  const isEnough = last?.truncated ? sent.length > 0 : sent.length === wanted.length;
  if (last?.done && isEnough && sent.every((entry) => wanted.includes(entry))) return undefined;
  return {
    diagnosis: 'serves-something-else',
    headline: 'ben does not answer the pull as it was asked',
    saw: last
      ? `records: ${listText(sent)}; truncated: ${last.truncated}; done: ${last.done}`
      : 'no pull-response with the nonce of the pull',
    expected: `records: ${listText(wanted)}; truncated: false; done: true`,
    because:
      'every pull of any peer gets one answer, with the entries of all its ranges that are stored now',
    symbol: 'serve',
  };
};

const ignoresUnsolicited: Rule = ({ turn, earlier, before, now }) => {
  const taken = turn.delivered.find((entry) => !now.came.has(entry));
  const isUncounted = isUnsolicited(before, turn) && !turn.notes.includes('response_unsolicited');
  if (taken === undefined && !isUncounted) return undefined;
  return {
    diagnosis: 'takes-unsolicited',
    headline: `ben ${taken === undefined ? 'does not count' : `took ${taken} from`} an answer to no open pull`,
    saw: `delivered: ${listText(turn.delivered)}; counted: ${listText(turn.notes)}`,
    expected: 'such an answer is counted as response_unsolicited, and changes nothing else',
    because:
      'only the newest pull to this peer is open, and only until the peer leaves or sends the piece that is `done`',
    symbol: earlier.some(({ from }) => from === `${turn.from} leaves`) ? 'left' : 'pulled',
  };
};

// --- After the peers have answered ----------------------------------------------------------------

const closesGaps: Rule = ({ turn, now }) => {
  if (turn.from !== HELPED || now.kept.size === 0) return undefined;
  return {
    diagnosis: 'gap-stays-open',
    headline: `ben does not get the parents of ${[...now.kept][0]}, although each listener would send them`,
    saw: `still waiting: ${listText([...now.kept])}`,
    expected: 'ben asks a listener again',
    because:
      'while a waiting entry lacks a parent, the timer `ask` must be set, and must lead to a request',
    symbol: 'askAgain',
  };
};

const catchesUp: Rule = ({ run, turn, earlier, now }) => {
  if (turn.from !== CAUGHT_UP) return undefined;
  const vector = vectorOf(run, now.stored);
  if (Object.entries(FULL).every(([author, count]) => (vector[author] ?? 0) >= count))
    return undefined;
  const since = earlier.slice(earlier.findLastIndex(({ kind }) => kind === 'digest'));
  return {
    diagnosis: 'stays-behind',
    headline: 'ben stays behind a peer that answers every pull',
    saw: `ben has the vector ${clockText(vector)}`,
    expected: `at least ${clockText(FULL)}`,
    because:
      'a digest and a pull bring every right entry, whatever was lost, refused or given up before',
    symbol: since.some(({ kind }) => kind === 'pull-response') ? 'pulled' : 'pull',
  };
};

const comesToRest: Rule = ({ run, turn, earlier }) => {
  if (turn.from !== RESTED) return undefined;
  const lastWait = earlier.slice(earlier.findLastIndex(({ kind }) => kind === 'step'));
  const asked = lastWait.flatMap(({ sent }) => ofType(sent, 'request')).at(-1)?.said.ids;
  const pulled = lastWait.flatMap(({ sent }) => ofType(sent, 'pull-request')).at(-1)?.said.ranges;
  const waiting = earlier.findLast((each) => each.waiting !== undefined)?.waiting ?? 0;
  if (!asked && !pulled && waiting === 0) return undefined;
  const isRefused = lastWait.some(({ said }) =>
    said.entries.some((entry) => run.written[entry]?.bad),
  );
  return {
    diagnosis: 'never-gives-up',
    headline:
      'After 12 minutes of answers, ben still waits or asks for something that does not come',
    saw: `${waiting} waiting; ben last asked for ${listText(asked ?? pulled ?? [])}`,
    expected: 'nothing waits, and ben sends only digests',
    because:
      'a node gives up an id that is reported as missing or refused for good, and all that depends on it',
    symbol: pulled ? 'pulled' : isRefused ? 'take' : asked ? 'giveUp' : 'askAgain',
  };
};

export const pullRules: readonly Rule[] = [
  ignoresUnsolicited,
  greets,
  digestsAreCurrent,
  pullsWhatIsMissing,
  pullsWhenBehind,
  servesPulls,
  closesGaps,
  catchesUp,
  comesToRest,
];
