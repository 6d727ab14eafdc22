/**
 * The trust layer (layer 4): attestations (signed statements of trust) give a peer a score, the score gives it a class,
 * and the class gives it a budget. Bad conduct lowers the class for a while. An unknown peer has the lowest class,
 * Isolated, and the smallest budget. The node also demands that a reader is a member (`node/access/access.ts`).
 *
 *   rates.ts        a token bucket for each peer
 *   graph.ts        computes the score of a peer from attestations
 *   conduct.ts      penalty points for a peer's behaviour, which decay
 *   bounded-map.ts  bounds the memory of the last two
 */
import {
  BUCKETS_MAX,
  BUDGETS,
  TRUST_CLASSES,
  type CreateTrust,
  type TrustClass,
} from '#contracts/trust.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { TopicAccess } from '#contracts/topics.ts';
import { createConduct } from './conduct.ts';
import { createGraph } from './graph.ts';
import { createLimiter, type Limiter } from './rates.ts';

/** The lowest scores of Known, Partner and Federated. */
const CLASS_FLOORS = [0.1, 0.4, 0.7] as const;

const rankOf = (name: TrustClass): number => TRUST_CLASSES.indexOf(name);

/** The class of a score in [0, 1]. */
export const classOf = (score: number): TrustClass => {
  const rank = CLASS_FLOORS.filter((floor) => score >= floor).length;
  return TRUST_CLASSES[rank] ?? 'Isolated';
};

/** Whether a peer of this class may take part in a topic with this rule. */
export const mayEnter = (access: TopicAccess | undefined, who: Did, trust: TrustClass): boolean => {
  switch (access?.access) {
    case 'Public':
      return true;
    case 'Private':
      return access.allowed.includes(who);
    case 'TrustGated':
      return TRUST_CLASSES.slice(0, rankOf(trust) + 1).includes(access.minTrust);
    // An unknown topic or an unknown rule fails closed.
    default:
      return false;
  }
};

/** The rules of this layer, which lab 04 replaces with the learner's. They use neither attestations nor conduct. */
export interface TrustRules {
  readonly classOf: (score: number) => TrustClass;
  readonly mayEnter: (access: TopicAccess | undefined, who: Did, trust: TrustClass) => boolean;
  readonly createLimiter: (peersMax: number) => Limiter;
}

/** Builds the trust layer around these rules. */
export const trustWith =
  (rules: TrustRules): CreateTrust =>
  (options) => {
    const graph = createGraph(options);
    const conducts = createConduct();
    const tryTakeToken = rules.createLimiter(BUCKETS_MAX);
    /** The latest time that any caller has passed. `budget` has no parameter for the time, and uses this one. */
    let clock = 0;
    const advanceClock = (now: number): number => (clock = Math.max(clock, now));

    /** The class that follows from attestations alone. */
    const attestedClassOf = (peer: Did): TrustClass => rules.classOf(graph.score(peer));

    /** A member who was granted credit is at least Known, unless this node has attested a lower score itself. */
    const memberClassOf = (peer: Did): TrustClass => {
      const attested = attestedClassOf(peer);
      const isUnrated = attested === 'Isolated' && graph.grounds(peer).direct === undefined;
      return isUnrated && options.isGranted?.(peer) ? 'Known' : attested;
    };

    /** The class that sets the budget of a peer. Bad conduct lowers it. */
    const servedAs = (peer: Did): TrustClass => {
      const earned = memberClassOf(peer);
      switch (conducts.of(clock, peer).level) {
        case 'good':
          return earned;
        case 'poor':
          return TRUST_CLASSES[rankOf(earned) - 1] ?? 'Isolated';
        case 'ignored':
          return 'Isolated';
      }
    };

    const mayUse = (topic: Topic, who: Did): boolean =>
      rules.mayEnter(options.accessOf(topic), who, attestedClassOf(who));

    return {
      score: graph.score,
      classOf: memberClassOf,
      budget: (peer) => BUDGETS[servedAs(peer)],
      mayPublish: mayUse,
      mayRead: mayUse,

      attested: graph.attested,
      grounds: graph.grounds,
      trusted: graph.trusted,

      spend(now, peer) {
        advanceClock(now);
        return tryTakeToken(now, peer, servedAs(peer));
      },
      noted: (now, peer, deed) => conducts.noted(advanceClock(now), peer, deed),
      conduct: (now, peer) => conducts.of(advanceClock(now), peer),
    };
  };

/** The reference implementation of layer 4. */
export const create: CreateTrust = trustWith({ classOf, mayEnter, createLimiter });
