/**
 * Settlement: what stands in every later state, because a certified checkpoint covers it.
 *
 * A checkpoint names tips. What is on the way to one is settled: there a fork is decided, whatever its
 * ids are, and the walk goes on. Beyond the tip everything is as before. So a chain is seen from its
 * settled place on, and what does not pass that place is evidence and moves nothing:
 *
 *        1 ── 2 ── 3 ── 5        settled 3: stands up to 5, though 4 has the smaller id
 *              └── 4
 *
 * Checkpoints follow each other along a chain, so of several named tips the furthest counts: a function
 * of the set of them, in any order, whether the records come before or after.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { CutStatus } from '#contracts/ledger.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { leadsTo, tipsOf } from './chain.ts';
import { heldOf, type Held } from './stored-entry.ts';
import { join } from './frontier.ts';
import { ROOT, type Chain, type Place, type Rows } from './state.ts';

export const createSettlement = (rows: Rows) => {
  const { ids, sequences } = rows;
  const named = new Set<RecordId>();

  const passes = ({ settled }: Chain, place: Place): boolean => leadsTo(rows, settled, place);

  /** How far a chain stands, by all that is held of it. */
  const sightOf = (chain: Chain): number => {
    let sighting = chain.settled;
    for (const tip of tipsOf(chain)) {
      if (passes(chain, tip)) sighting = join(rows, sighting, tip);
    }
    return sighting;
  };

  /** Whether a named place is further than what is settled; of two as far the smaller id. */
  const isFurther = (place: Place, settled: Place): boolean =>
    sequences.at(place) > sequences.at(settled) ||
    (sequences.at(place) === sequences.at(settled) && ids.at(place) < ids.at(settled));

  const settleAt = (chain: Chain, place: Place): number => {
    if (isFurther(place, chain.settled)) chain.settled = place;
    return sightOf(chain);
  };

  return {
    sightOf,
    /** The same as a record would see it that knows of no certificate: no verdict depends on one. */
    unsettledSightOf: (chain: Chain): number =>
      chain.settled === ROOT || chain.forks.size === 0
        ? chain.sighting
        : tipsOf(chain).reduce((sighting, tip) => join(rows, sighting, tip), 0),
    /** How far a chain stands, now that this place is the last that came. */
    seen(chain: Chain, place: Place, id: RecordId): number {
      if (named.has(id)) return settleAt(chain, place);
      return passes(chain, place) ? join(rows, chain.sighting, place) : chain.sighting;
    },
    /** A checkpoint names this record, which may come later; gives how far its chain stands then. */
    name(id: RecordId, held: Held | undefined): number {
      named.add(id);
      return held?.chain ? settleAt(held.chain, held.row) : 0;
    },
    isSettled: (held: Held | undefined): boolean =>
      held?.chain !== undefined && leadsTo(rows, held.row, held.chain.settled),
    /** Where each chain would end, were these heads settled. */
    endsAt(heads: readonly RecordId[]): Outcome<ReadonlyMap<Chain, Place>, CutStatus> {
      const ends = new Map<Chain, Place>();
      for (const id of heads) {
        const held = heldOf(rows, id);
        if (!held) return refused('head_unknown', `${id} is not held`);
        const { chain, row } = held;
        if (!chain || row === chain.settled || !passes(chain, row)) {
          return refused('head_not_ahead', `${id} does not go beyond what is settled of its chain`);
        }
        if (ends.has(chain)) {
          return refused('head_twice', `two heads, ${id} the second, are of one chain`);
        }
        ends.set(chain, row);
      }
      return accepted(ends);
    },
    /** Places of a chain were taken out: settled is what was named and is left. */
    unsettle(chain: Chain): void {
      const isLeft = (place: Place): boolean => ids.isHeld(place) && named.has(ids.at(place));
      while (chain.settled !== ROOT && !isLeft(chain.settled)) {
        chain.settled = rows.previous.at(chain.settled);
      }
    },
  };
};
