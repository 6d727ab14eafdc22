/**
 * Anti-entropy: two nodes compare what they hold, and whoever is behind pulls the rest in runs.
 *
 *   their digest -> a pull, if they hold more -> their answer, in several frames -> the next pull, or a digest
 *
 * What a digest claims is a reason to ask and no more. One pull is open at a time (pulls.ts).
 */
import type { Effect } from '#contracts/effects.ts';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import { BATCH_MAX, type Announce, type Digest, type PullResponse } from '#contracts/messages.ts';
import type { Pull as Question } from '#contracts/reconciliation.ts';
import type { Intake } from './inbound.ts';
import type { Pull } from './pulls.ts';
import type { State } from './state.ts';
import { asksNothing, type Voice } from './outbound.ts';

/** The longest that a peer can make us wait for it. */
const REST_MS_MAX = 60_000;

export const createAntiEntropy = (
  { topic, reconciliation, settings }: GossipOptions,
  state: State,
  voice: Voice,
  { takeClaims }: Intake,
) => {
  const { log, waiting, window, peers, feeders, pulls, some, chosen, salt } = state;
  const { announce, sayDigest, ask, openPull, pull, quicken } = voice;

  const receiveDigest = (now: number, peer: Did, digest: Digest): Effect[] => {
    if (!peers.isNew(peer, digest.nonce)) {
      return [{ effect: 'log', event: 'digest_repeated', peer }];
    }
    if (!peers.of(peer).receiving.take(now)) {
      return [{ effect: 'log', event: 'digest_too_often', peer }];
    }
    peers.of(peer).claim = digest;
    const { behind, ahead, hidden, offer, refused } = reconciliation.compare(log, digest);
    const effects = behind || hidden || window ? pull(now, [peer], hidden) : [];
    effects.push(...feeders.read(peer, digest.nonce));
    if (ahead) effects.push(...sayDigest(now, [peer]));
    if (offer.length > 0) {
      const ids = some(offer, BATCH_MAX);
      const message: Announce = { type: 'announce', topic, records: [], ids };
      effects.push({ effect: 'send', peer, message });
    }
    if (refused !== undefined) {
      effects.push({ effect: 'log', event: 'filter_refused', peer, detail: refused });
    }
    return effects;
  };

  const receivePullResponse = (now: number, peer: Did, answer: PullResponse): Effect[] => {
    if (!pulls.awaits(peer, answer.nonce)) {
      return [{ effect: 'log', event: 'response_unsolicited', peer }];
    }
    const before = window && log.clock();
    const { effects, taken } = takeClaims(answer.records, peer);
    pulls.progressed(now, taken.length);
    // What fills a gap shows in no clock: others who lack it would never ask.
    const filling = taken.filter(({ author, sequence }) => sequence <= (before?.get(author) ?? 0));
    effects.push(...announce(chosen(peer), filling));
    const newest = answer.truncated ? undefined : taken.at(-1);
    if (newest) effects.push(...feeders.fetched(peer, newest.id));
    const closed = answer.done && pulls.close();
    return closed ? [...effects, ...pulled(now, closed, answer)] : effects;
  };

  /** What follows from the last frame of an answer. */
  const pulled = (now: number, closed: Pull, answer: PullResponse): Effect[] => {
    const { peer, question, taken } = closed;
    // It had some of what is missing, or no time: it may have the rest.
    if (taken > 0 || answer.waitMs !== undefined) reopenGaps(closed);
    if (answer.waitMs !== undefined) {
      peers.of(peer).restsUntil = now + Math.min(answer.waitMs, REST_MS_MAX);
      if (question.ranges.length === 0) peers.of(peer).paused = question;
      return pullElsewhere(now);
    }
    const next = reconciliation.next?.(log, question, answer, salt()) ?? branchOf(closed);
    const vain = pulls.vainAfter(closed);
    if (next && vain !== undefined) return openPull(now, peer, next, vain);
    // An answer that brought nothing ends the claim that led to it: a liar is asked once a digest.
    if (taken === 0) peers.of(peer).claim = undefined;
    // Pulled records are not pushed on: neighbours who lack them learn of them by a digest.
    const told = taken > 0 && !answer.truncated ? sayDigest(now, chosen(peer)) : [];
    return [...told, ...pull(now, [peer, ...peers.all()]), ...ask(now)];
  };

  /**
   * The question after runs that rest on something missing: they belong to a branch that we do not have, and no
   * clock shows where it begins. So we ask for all that we lack, and not for one record after the other by id.
   */
  const branchOf = ({ peer, question, taken }: Pull): Question | undefined => {
    const { claim } = peers.of(peer);
    const isBranch = question.ranges.length > 0 && taken === 0 && waiting.missing().length > 0;
    if (!claim || !isBranch) return undefined;
    const search = reconciliation.request(log, { ...claim, clock: {} }, salt());
    return asksNothing(search) ? undefined : search;
  };

  /** Gives up a pull that brought nothing for too long, and tries whoever else claims more. */
  const expirePull = (now: number): Effect[] => {
    const late = pulls.expired(now);
    if (!late) {
      if (!pulls.busy) return pull(now, peers.all()); // Somebody may have rested by now.
      return [{ effect: 'schedule', timer: 'pull', delayMs: settings.pullTimeoutMs }];
    }
    peers.of(late.peer).claim = undefined;
    reopenGaps(late);
    return [
      { effect: 'log', event: 'pull_timed_out', peer: late.peer, detail: topic },
      // Something is missing still: not the time to fall silent, whoever is to blame.
      ...quicken(),
      ...pullElsewhere(now),
    ];
  };

  /** A peer is gone, and a pull from it with it. */
  const left = (now: number, peer: Did): Effect[] => {
    peers.remove(peer);
    return [...feeders.changed(), ...(pulls.left(peer) ? pullElsewhere(now) : [])];
  };

  const pullElsewhere = (now: number): Effect[] => [...pull(now, peers.all()), ...ask(now)];

  /** What was asked of gaps is asked again. */
  const reopenGaps = ({ peer, question }: Pull): void => {
    if (peers.of(peer).gaps?.question === question) peers.of(peer).gaps = undefined;
  };

  return { receiveDigest, receivePullResponse, expirePull, left };
};
