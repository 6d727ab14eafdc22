/** The answers, computed: they must be right for every learner. */
import { createLimiter } from './trust.ts';
import type { Explain, Trace } from '#given/lab-04-trust-gate';

/** The messages that the limiter admits. */
export const trace: Trace = ({ trust, sentAtMs }) => {
  const isHeard = createLimiter(1);
  return sentAtMs.flatMap((atMs, index) => (isHeard(atMs, 'ann', trust) ? [index + 1] : []));
};

export const explain: Explain = (fault, { peer }) => {
  const who = peer as 'ann' | 'ben' | 'cleo';
  if (fault === 'new-class-new-burst') {
    return [`${who} sends 2`, `${who} is Known`, `${who} sends 10`];
  }
  const others = (['ann', 'ben', 'cleo'] as const).filter((each) => each !== who);
  return [`${who} sends 2`, ...others.map((each) => `${each} sends 1` as const), `${who} sends 1`];
};
