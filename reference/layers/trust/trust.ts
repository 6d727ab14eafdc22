/**
 * Trust: what members say of each other gives a peer its class, its class gives it a budget, and what
 * it does on its links may lower both for a while. An unknown peer is Isolated, not refused: it is
 * served, slowly.
 *
 * The rooms of this layer:
 *
 *   graph.ts        who trusts whom, and the score that follows
 *   conduct.ts      what a peer did to us, wearing off
 *   rates.ts        how many messages it may still say
 *   bounded-map.ts  a map with a bound, for what is remembered of peers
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

/** Where Known, Partner and Federated begin. */
const CLASS_FLOORS = [0.1, 0.4, 0.7] as const;

const rankOf = (name: TrustClass): number => TRUST_CLASSES.indexOf(name);

/** The class of a score in [0, 1]. */
export const classOf = (score: number): TrustClass => {
  const rank = CLASS_FLOORS.filter((floor) => score >= floor).length;
  return TRUST_CLASSES[rank] ?? 'Isolated';
};

/** Whether somebody of this class may take part in a topic with this rule. */
export const mayEnter = (access: TopicAccess | undefined, who: Did, trust: TrustClass): boolean => {
  switch (access?.access) {
    case 'Public':
      return true;
    case 'Private':
      return access.allowed.includes(who);
    case 'TrustGated':
      return TRUST_CLASSES.slice(0, rankOf(trust) + 1).includes(access.minTrust);
    // No such topic, or a rule that this version does not know: what is not allowed is refused.
    default:
      return false;
  }
};

/** The rules of this layer. They know nothing of attestations and conduct. */
export interface TrustRules {
  readonly classOf: (score: number) => TrustClass;
  readonly mayEnter: (access: TopicAccess | undefined, who: Did, trust: TrustClass) => boolean;
  readonly createLimiter: (peersMax: number) => Limiter;
}

/** Layer 4 with these rules. */
export const trustWith =
  (rules: TrustRules): CreateTrust =>
  (options) => {
    const graph = createGraph(options);
    const conducts = createConduct();
    const isHeard = rules.createLimiter(BUCKETS_MAX);
    /** The newest time we were told of: a budget is asked for while a message is being heard. */
    let clock = 0;
    const at = (now: number): number => (clock = Math.max(clock, now));

    /** By what people say alone. */
    const statedClassOf = (peer: Did): TrustClass => rules.classOf(graph.score(peer));

    /** Who holds a grant is Known, unless this node says otherwise. */
    const memberClassOf = (peer: Did): TrustClass => {
      const stated = statedClassOf(peer);
      const isOpen = stated === 'Isolated' && graph.grounds(peer).direct === undefined;
      return isOpen && options.isGranted?.(peer) ? 'Known' : stated;
    };

    /** The class a peer is served as. */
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
      rules.mayEnter(options.accessOf(topic), who, statedClassOf(who));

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
        at(now);
        return isHeard(now, peer, servedAs(peer));
      },
      noted: (now, peer, deed) => conducts.noted(at(now), peer, deed),
      conduct: (now, peer) => conducts.of(at(now), peer),
    };
  };

/** The reference implementation of layer 4. */
export const create: CreateTrust = trustWith({ classOf, mayEnter, createLimiter });
