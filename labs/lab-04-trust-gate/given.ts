/** Given: the types of lab 04, and how much each class may send. The lab page explains the words. */
import { BUDGETS, TRUST_CLASSES, type TrustClass } from '#contracts/trust.ts';

/** The four classes, the lowest first: Isolated, Known, Partner, Federated. */
export { TRUST_CLASSES, type TrustClass };

/** Another node, by its key. One person can have many keys. */
export type Peer = string;

/** Who may take part in a topic. */
export type Rule =
  | { readonly access: 'Public' }
  /** Only these peers, whatever their class is. */
  | { readonly access: 'Private'; readonly allowed: readonly Peer[] }
  /** Peers of this class or a higher one. */
  | { readonly access: 'TrustGated'; readonly minTrust: TrustClass };

/** The token bucket of one peer. */
export interface Rate {
  /** The refill rate, in tokens. */
  readonly perSecond: number;
  /** The capacity, in tokens. */
  readonly burst: number;
}

const rateOf = (trust: TrustClass): Rate => ({
  perSecond: BUDGETS[trust].messagesPerSecondMax,
  burst: BUDGETS[trust].messagesBurstMax,
});

/** The rate of each class, as the node has it: `RATES.Known.burst`, `RATES[trust].perSecond`. */
export const RATES: { readonly [trust in TrustClass]: Rate } = {
  Isolated: rateOf('Isolated'),
  Known: rateOf('Known'),
  Partner: rateOf('Partner'),
  Federated: rateOf('Federated'),
};

/** A limiter is called with each message, and returns whether it is admitted. `now` is in milliseconds. */
export type Limiter = (now: number, peer: Peer, trust: TrustClass) => boolean;

/** Makes a limiter that remembers something about `peersMax` peers at most. */
export type CreateLimiter = (peersMax: number) => Limiter;

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** 04.8 The numbers of the messages that are admitted. */
export type Trace = Answer<
  { readonly trust: TrustClass; readonly sentAtMs: readonly number[] },
  readonly number[]
>;

/**
 * One step of a schedule. Nobody is trusted at first: all peers are Isolated.
 *
 *   'ann sends 3'     three messages of ann, at the same moment
 *   'ann is Known'    from now on, ann is Known
 *   'wait 50'         50 ms pass
 */
export type Step =
  | `${'ann' | 'ben' | 'cleo'} sends ${number}`
  | `${'ann' | 'ben' | 'cleo'} is ${TrustClass}`
  | `wait ${number}`;

type Explained = 'new-class-new-burst' | 'forgets-the-silent';
type Schedules = { readonly [fault in Explained]: readonly Step[] };

/**
 * 04.9 For each of two faults at most five steps that show it. The question says which peer must be admitted too often. A
 * function is called once for each fault.
 */
export type Explain =
  | Schedules
  | ((fault: Explained, asked: { readonly peer: Peer }) => readonly Step[] | Schedules);
