/** The page on stewards agrees with the code. */
import {
  ABSTENTIONS,
  PROPOSE_STATUSES,
  REPLACEMENT_STEPS,
  VOTE_STATUSES,
} from '#contracts/certificates.ts';
import { VERIFY_STATUSES } from '#reference/operations/council/certificate-file.ts';
import { hasTables, list } from './page.ts';

hasTables('stewards', {
  'propose statuses': () => list(PROPOSE_STATUSES),
  'vote statuses': () => list(VOTE_STATUSES),
  abstentions: () => list(ABSTENTIONS),
  'certificate file statuses': () => list(VERIFY_STATUSES),
  'replacement steps': () => list(REPLACEMENT_STEPS),
});
