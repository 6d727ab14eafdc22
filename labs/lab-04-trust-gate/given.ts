/** Given in lab 04 (trust gate): the types, and the rate limit of each trust class. The lab page explains the terms. */
import { BUDGETS, TRUST_CLASSES, type TrustClass } from '#contracts/trust.ts';

/** The four trust classes, the lowest first: Isolated, Known, Partner, Federated. */
export { TRUST_CLASSES, type TrustClass };

/** Another node, identified by its key. One person can have many keys. */
export type Peer = string;

/** The access rule of a topic: which peers may take part in it. */
export type Rule =
  | { readonly access: 'Public' }
  /** Only the `allowed` peers may take part, whatever their class is. */
  | { readonly access: 'Private'; readonly allowed: readonly Peer[] }
  /** Peers of the class `minTrust` or a higher one may take part. */
  | { readonly access: 'TrustGated'; readonly minTrust: TrustClass };

/** The token bucket of one peer. */
export interface Rate {
  /** The refill rate, in tokens per second. */
  readonly perSecond: number;
  /** The capacity, in tokens. */
  readonly burst: number;
}

const rateOf = (trust: TrustClass): Rate => ({
  perSecond: BUDGETS[trust].messagesPerSecondMax,
  burst: BUDGETS[trust].messagesBurstMax,
});

/** The rate of each class, the same as in a real node. Examples: `RATES.Known.burst`, `RATES[trust].perSecond`. */
export const RATES: { readonly [trust in TrustClass]: Rate } = {
  Isolated: rateOf('Isolated'),
  Known: rateOf('Known'),
  Partner: rateOf('Partner'),
  Federated: rateOf('Federated'),
};

/** A limiter is called with each message, and returns whether it is admitted. `now` is in milliseconds. */
export type Limiter = (now: number, peer: Peer, trust: TrustClass) => boolean;

/** Makes a limiter that keeps state for at most `peersMax` peers. */
export type CreateLimiter = (peersMax: number) => Limiter;

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** The answer to question 04.8: the numbers of the messages that are admitted. */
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
 * The answer to question 04.9: for each of two faults, at most five steps that show it. The question says which peer
 * must be admitted too often. If the answer is a function, it is called once for each fault.
 */
export type Explain =
  | Schedules
  | ((fault: Explained, asked: { readonly peer: Peer }) => readonly Step[] | Schedules);
