/**
 * Generates the plan of a simulated council run from a seed: who the stewards are, what they propose and approve, and
 * who is Byzantine (a "liar").
 *
 * The first nodes are the honest stewards. The last node is a member who relays, and may become a steward. In every
 * list of stewards (an "office") at most f are Byzantine, and a quorum of honest stewards stays, because the council
 * promises nothing otherwise.
 */
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { LIES } from '../adversary/lies.ts';
import { AMOUNT_MAX, between, drawFaults, drawNemeses, payments, planOf } from '../nemesis/draw.ts';
import type { Action, CouncilPlan, FaultAction, Matter, Plan } from '../nemesis/plan.ts';
import { createRandom, type Random } from '../random.ts';
import { TACTICS } from './liars.ts';

/** The largest council that is simulated. */
export const STEWARDS_MAX = 7;

const SPAN_MS = 20_000;
const PAYMENTS = 6;
const PEERS_MAX = 2;
const KINDS = ['grant', 'grant', 'ruling', 'ruling', 'checkpoint', 'member', 'stewards'] as const;

/** The roles of the members in a run. Each member is named by its place: its index in the cluster. */
interface Roles extends CouncilPlan {
  readonly nodes: number;
  /** Stewards who leave for good during the faults. */
  readonly leaving: readonly number[];
}

export type PlanOfCouncil = Plan & { readonly council: CouncilPlan };

/** What a scenario assumes about the stewards. The seed chooses what is not given. */
export interface Casting {
  readonly hasLiars?: boolean;
  /** No honest steward is absent, leaves for good, or takes turns with the others. */
  readonly isEverybodyOnline?: true;
  /** The stewards do not take turns, because the last node cannot relay for them while its key is no member's. */
  readonly hasNoRelay?: true;
}

export const placesFrom = (first: number, count: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => first + index);

export const action = (atMs: number, deed: FaultAction): Action => ({
  atMs,
  nemesis: 'council',
  deed,
});

const drawRoles = (
  random: Random,
  stewards: number,
  { hasLiars, isEverybodyOnline, hasNoRelay }: Casting,
): Roles => {
  const { faultsMax, votesMin } = quorumOf(stewards);
  const liars = (hasLiars ?? random.next() < 0.7) ? Math.min(faultsMax, 1 + random.integer(3)) : 0;
  const honest = stewards - liars;
  const spare =
    !isEverybodyOnline && random.next() < 0.4 ? placesFrom(votesMin, honest - votesMin) : [];
  const absent = spare.filter(() => random.next() < 0.7);
  const hasSessions = !isEverybodyOnline && !hasNoRelay && stewards > 1 && random.next() < 0.15;
  return {
    honest,
    liars,
    absent,
    sessionMs: hasSessions ? Math.round(between(random, 2_500, 6_000)) : undefined,
    nodes: honest + 1,
    leaving: spare.filter((place) => !absent.includes(place)),
  };
};

const isLasting = ({ nodes, absent, leaving }: Roles, place: number): boolean =>
  place < nodes && !absent.includes(place) && !leaving.includes(place);

/** A new list of stewards: the founding ones plus the member who relays, minus one founder, or with both changes. */
const drawOffice = (random: Random, roles: Roles): readonly number[] | undefined => {
  const { honest, liars, nodes } = roles;
  const founding = [...placesFrom(0, honest), ...placesFrom(nodes, liars)];
  const fewer = founding.toSpliced(random.integer(founding.length), 1);
  const isSound = (places: readonly number[]): boolean => {
    if (places.length < 1 || places.length > STEWARDS_MAX) return false;
    const { faultsMax, votesMin } = quorumOf(places.length);
    const lying = places.filter((place) => place >= nodes);
    const lasting = places.filter((place) => isLasting(roles, place));
    return lying.length <= faultsMax && lasting.length >= votesMin;
  };
  return random.shuffle([[...founding, honest], fewer, [...fewer, honest]]).find(isSound);
};

const drawMatter = (random: Random, roles: Roles, serial: number): Matter => {
  const kind = random.pick(KINDS);
  if (kind !== 'stewards') return { kind, serial };
  const places = drawOffice(random, roles);
  return places ? { kind, places } : { kind: 'grant', serial };
};

/** Bursts of proposals. Those of one burst are made at the same moment. In a quarrel, all propose and none approves. */
const drawProposals = (random: Random, roles: Roles): readonly Action[] => {
  const { honest, nodes, absent, sessionMs } = roles;
  const stewards = placesFrom(0, honest).filter((place) => !absent.includes(place));
  let serial = 0;
  return placesFrom(0, sessionMs ? 1 : 1 + random.integer(2)).flatMap(() => {
    const atMs = between(random, 0, SPAN_MS / 2);
    const isQuarrel = random.next() < 0.12;
    const proposers = isQuarrel
      ? stewards
      : random.shuffle(stewards).slice(0, 1 + random.integer(4));
    return proposers.map((proposer) => {
      serial += 1;
      const matter: Matter = isQuarrel
        ? { kind: 'grant', serial }
        : drawMatter(random, roles, serial);
      const isShared = !isQuarrel && matter.kind !== 'checkpoint' && random.next() < 0.3;
      const by = [...new Set([proposer, ...(isShared ? [random.pick(stewards)] : [])])];
      const share = isQuarrel || matter.kind === 'checkpoint' ? 0 : random.pick([1, 1, 1, 0.6, 0]);
      const approvers = placesFrom(0, nodes).filter(
        (node) => !by.includes(node) && !absent.includes(node) && random.next() < share,
      );
      const afterMs = random.pick([0, 0, between(random, 0, SPAN_MS / 2)]);
      return action(atMs, { do: 'propose', matter, by, approvers, afterMs });
    });
  });
};

/** Each liar has a few tactics. Most of them go on after the faults have ended. */
const drawTactics = (random: Random, { liars }: Roles): readonly Action[] =>
  placesFrom(0, liars).flatMap((liar) =>
    Object.entries(TACTICS)
      .filter(([, { share }]) => share > 0 && random.next() < share)
      .map(([tactic]) => {
        const atMs = random.pick([0, 0, between(random, 0, SPAN_MS)]);
        const forMs = random.next() < 0.7 ? undefined : between(random, 3_000, SPAN_MS);
        return action(atMs, { do: 'betray', liar, tactic, forMs });
      }),
  );

/**
 * Ambushes cut a steward off just as she signs a prevote or precommit. Random partitions rarely hit the moment in which
 * a steward has locked a value and nobody else knows that.
 */
const drawAmbushes = (random: Random): readonly Action[] =>
  placesFrom(0, random.pick([0, 2, 4, 6])).map(() => {
    const step = random.pick(['prevote', 'precommit'] as const);
    return action(0, { do: 'ambush', step, forMs: between(random, 1_000, 10_000) });
  });

/**
 * If the stewards take turns online (`sessionMs`), they dial only the member who relays. Otherwise each node dials a
 * few nodes that have a lower index and stay to the end.
 */
const drawPeers = (random: Random, roles: Roles): readonly (readonly number[])[] =>
  placesFrom(0, roles.nodes).map((node) => {
    if (roles.sessionMs) return node < roles.honest ? [roles.honest] : [];
    const before = placesFrom(0, node).filter((place) => isLasting(roles, place));
    return random.shuffle(before).slice(0, PEERS_MAX);
  });

/** A random plan with this many stewards. The nemeses that lie about payments take part only if they are `forced`. */
export const drawCouncil = (
  seed: string,
  stewards: number,
  forced: readonly string[],
  casting: Casting = {},
): PlanOfCouncil => {
  const random = createRandom(seed).fork('council');
  const roles = drawRoles(random.fork('roles'), stewards, casting);
  const { nodes, leaving, ...council } = roles;
  const scene = { nodes, spanMs: SPAN_MS };
  const nemeses = drawNemeses(random, forced).filter(
    (name) => forced.includes(name) || !Object.hasOwn(LIES, name),
  );
  const times = random.fork('times');
  const plan = planOf(seed, scene, [
    ...payments(random.fork('payments'), { nodes, spanMs: SPAN_MS / 2 }, PAYMENTS, AMOUNT_MAX),
    ...[0, nodes - 1].map((node) => action(0, { do: 'dispute', node })),
    ...drawProposals(random.fork('proposals'), roles),
    ...drawTactics(random.fork('tactics'), roles),
    ...drawAmbushes(random.fork('ambushes')),
    ...leaving.map((node): Action => ({
      atMs: between(times, 0, SPAN_MS * 0.9),
      nemesis: 'council',
      deed: { do: 'leave', node, forMs: undefined },
    })),
    ...drawFaults(random, scene, nemeses),
  ]);
  const peers = drawPeers(random.fork('peers'), roles);
  return { ...plan, liars: Math.max(plan.liars, council.liars), peers, council };
};
