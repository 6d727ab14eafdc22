/**
 * Fork choice by a custom rule from the options of the ledger. The rule decides which records _stand_, which means that
 * no fork excludes them. Lab 09 (merge and quarantine) passes the learner's function `standing` as this rule.
 *
 * The default rule is not in this file: see plain/fork-rule.ts, and frontier.ts for its incremental form. Under that
 * rule the rows that stand form a path. Under another rule they can be any set, so the rule is called again after each
 * change of a forked chain. A chain without a fork has no extra cost.
 *
 * Rows that a checkpoint has settled always stand, and rows that conflict with them are not passed to the rule.
 */
import type { StandingRule } from '#contracts/ledger.ts';
import { revertRow, applyRow, rebook, type Changes } from './balances.ts';
import { branchesOf, leadsTo, pathTo } from './chain.ts';
import { lastStanding } from './frontier.ts';
import { ROOT, type Chain, type LinkedRow, type Rows } from './state.ts';

const standingRowsOf = (rule: StandingRule, rows: Rows, chain: Chain): Set<LinkedRow> => {
  const isSettled = (row: LinkedRow): boolean => leadsTo(rows, row, chain.settled);
  const candidates = branchesOf(chain)
    .flatMap((branch) => branch.rows)
    .filter((row) => row !== ROOT)
    .filter((row) => isSettled(row) || leadsTo(rows, chain.settled, row))
    .sort((left, right) => left - right);
  const ids = rule(candidates.map((row) => rows.ids.at(row)));
  return new Set(candidates.filter((row) => isSettled(row) || ids.has(rows.ids.at(row))));
};

/** Makes a version of `rebook` (balances.ts) that updates the balances of a forked chain by this rule. */
export const rebookBy =
  (rule: StandingRule): typeof rebook =>
  (rows, chain, frontier, changes: Changes) => {
    if (!chain.standingRows && chain.forks.size === 0) {
      return rebook(rows, chain, frontier, changes);
    }
    const before = chain.standingRows ?? new Set(pathTo(rows, lastStanding(chain.frontier)));
    chain.frontier = frontier;
    chain.standingRows = chain.forks.size > 0 ? standingRowsOf(rule, rows, chain) : undefined;
    const after = chain.standingRows ?? new Set(pathTo(rows, lastStanding(frontier)));
    for (const row of before) if (!after.has(row)) revertRow(rows, row, changes);
    for (const row of after) if (!before.has(row)) applyRow(rows, row, changes);
  };
