/**
 * Choosing: what stands of a forked chain, by a rule that was given. Lab 09 puts the code of a learner here.
 *
 * Without such a rule, what stands is a path, and `balances.ts` moves its end. With one, it can be any set of places. So the
 * rule is asked again after each change of a forked chain. A chain without a fork costs nothing more.
 *
 * Settled entries are decided before the rule is asked.
 */
import type { StandingRule } from '#contracts/ledger.ts';
import { moveOut, moveIn, restand, type Changes } from './balances.ts';
import { branchesOf, leadsTo, pathTo } from './chain.ts';
import { standingPlace } from './frontier.ts';
import { ROOT, type Chain, type Place, type Rows } from './state.ts';

const chosenOf = (rule: StandingRule, rows: Rows, chain: Chain): Set<Place> => {
  const isSettled = (place: Place): boolean => leadsTo(rows, place, chain.settled);
  const open = branchesOf(chain)
    .flatMap(({ places }) => places)
    .filter((place) => place !== ROOT)
    .filter((place) => isSettled(place) || leadsTo(rows, chain.settled, place))
    .sort((left, right) => left - right);
  const ids = rule(open.map((place) => rows.ids.at(place)));
  return new Set(open.filter((place) => isSettled(place) || ids.has(rows.ids.at(place))));
};

/** Does what `restand` does, by this rule. */
export const restandBy =
  (rule: StandingRule): typeof restand =>
  (rows, chain, sighting, changes: Changes) => {
    if (!chain.chosen && chain.forks.size === 0) return restand(rows, chain, sighting, changes);
    const before = chain.chosen ?? new Set(pathTo(rows, standingPlace(chain.sighting)));
    chain.sighting = sighting;
    chain.chosen = chain.forks.size > 0 ? chosenOf(rule, rows, chain) : undefined;
    const after = chain.chosen ?? new Set(pathTo(rows, standingPlace(sighting)));
    for (const place of before) if (!after.has(place)) moveOut(rows, place, changes);
    for (const place of after) if (!before.has(place)) moveIn(rows, place, changes);
  };
