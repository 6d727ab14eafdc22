/** The answers, computed: they must be right for every learner. */
import { RATES, type Explain, type Trace } from '#given/lab-04-trust-gate';

/** The messages that find a whole token. */
export const trace: Trace = ({ trust, sentAtMs }) => {
  const { burst, perSecond } = RATES[trust];
  let tokens = burst;
  return sentAtMs.flatMap((atMs, index) => {
    tokens = Math.min(burst, tokens + ((atMs - (sentAtMs[index - 1] ?? 0)) * perSecond) / 1000);
    if (tokens < 1) return [];
    tokens -= 1;
    return [index + 1];
  });
};

export const explain: Explain = (fault, { peer }) => {
  const who = peer as 'ann' | 'ben' | 'cleo';
  if (fault === 'new-class-new-burst') {
    return [`${who} sends 2`, `${who} is Known`, `${who} sends 10`];
  }
  const others = (['ann', 'ben', 'cleo'] as const).filter((each) => each !== who);
  return [`${who} sends 2`, ...others.map((each) => `${each} sends 1` as const), `${who} sends 1`];
};
