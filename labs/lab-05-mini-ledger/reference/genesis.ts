/**
 * The founding document for the reference ledger in lab 05 (mini-ledger). It has no members and no grants, because the
 * lab sets the credit limits.
 */
import type { Genesis } from '#contracts/genesis.ts';

export const NO_GRANTS: Genesis = {
  kind: 'icn/genesis/1',
  name: 'lab 05',
  stewards: [],
  quorum: 1,
  currencies: [{ name: 'hours', decimals: 0 }],
  grants: [],
  trust: [],
  names: {},
};
