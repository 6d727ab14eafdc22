/** The past of the reference behind the interface of lab 05: one number for each chain, and running totals. */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Past } from '#given/lab-05-mini-ledger';
import { creditAfter, evidenceOf } from '#reference/layers/ledger/validation-context.ts';
import { createLimits } from '#reference/layers/ledger/limits.ts';
import { takeIn } from '#reference/layers/ledger/insert.ts';
import { joinSights, standingPlace } from '#reference/layers/ledger/frontier.ts';
import { createState } from '#reference/layers/ledger/state.ts';
import { NO_GRANTS } from './genesis.ts';
import { createRecordOf, TOPIC } from './records.ts';

export const createPast = (): Past => {
  const state = createState(createLimits(NO_GRANTS));
  const { rows, books } = state;
  const recordOf = createRecordOf();
  return {
    keep(entry, counts) {
      const verdict = { status: counts ? 'accepted' : 'over_limit', reason: '' } as const;
      takeIn(state, evidenceOf(state, recordOf(entry)), verdict);
    },
    balance(links, name) {
      const account = name as Did;
      const sights = links.map((id) => rows.sights.at(rows.ids.rowOf(id as RecordId)!));
      const sight = joinSights(rows, sights, state.chainsCount + 1);
      const sightingOf = ({ index }: { readonly index: number }): number => sight[index] ?? 0;
      const chain = books.get(TOPIC)?.chains.get(account);
      const end = standingPlace(chain ? sightingOf(chain) : 0);
      return creditAfter(state, { topic: TOPIC, account, end, seen: 0, sightingOf }).balance;
    },
  };
};
