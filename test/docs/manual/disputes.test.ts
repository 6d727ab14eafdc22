/** The page on disputes agrees with the code. */
import { DISPUTE_STATES } from '#contracts/ledger.ts';
import { RELEASE_STATUSES } from '#contracts/node.ts';
import { QUARANTINE_REASONS, statusesOf } from '#contracts/quarantine.ts';
import { code, hasTables, list, table } from './page.ts';

const reasons = (): string =>
  table(
    ['reason', 'for the statuses'],
    QUARANTINE_REASONS.map((reason) => [code(reason), statusesOf(reason).map(code).join(' ')]),
  );

hasTables('disputes', {
  'quarantine reasons': reasons,
  'release statuses': () => list(RELEASE_STATUSES),
  'dispute states': () => list(DISPUTE_STATES),
});
