/**
 * Implements `Past` of lab 05 (mini-ledger) with the reference node's ledger state. That state represents a causal
 * history as a version vector, with one frontier for each chain, and keeps running totals.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Past } from '#given/lab-05-mini-ledger';
import { creditAfter, contextOf } from '#reference/layers/ledger/validation-context.ts';
import { createLimits } from '#reference/layers/ledger/limits.ts';
import { insert } from '#reference/layers/ledger/insert.ts';
import { joinVectors, lastStanding } from '#reference/layers/ledger/frontier.ts';
import { createState } from '#reference/layers/ledger/state.ts';
import { NO_GRANTS } from './genesis.ts';
import { createRecordOf, TOPIC } from './records.ts';

export const createPast = (): Past => {
  const state = createState(createLimits(NO_GRANTS));
  const { rows, topics } = state;
  const recordOf = createRecordOf();
  return {
    keep(entry, counts) {
      const verdict = { status: counts ? 'accepted' : 'over_limit', reason: '' } as const;
      insert(state, contextOf(state, recordOf(entry)), verdict);
    },
    balance(links, name) {
      const account = name as Did;
      const vectors = links.map((id) => rows.vectors.at(rows.ids.rowOf(id as RecordId)!));
      const vector = joinVectors(rows, vectors, state.chainsCount + 1);
      const frontierOf = ({ index }: { readonly index: number }): number => vector[index] ?? 0;
      const chain = topics.get(TOPIC)?.chains.get(account);
      const end = lastStanding(chain ? frontierOf(chain) : 0);
      return creditAfter(state, { topic: TOPIC, account, end, certificateNumber: 0, frontierOf })
        .balance;
    },
  };
};
