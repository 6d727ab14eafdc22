/** The answers, by the third hints. */
import type { Explain, Step, Trace } from '#given/lab-04-trust-gate';

// Write a table with a line for each message: the time since the line before, the tokens now (at most 2), admitted or
// dropped. A message is admitted only with 1 token or more. A dropped message takes nothing away.
export const trace: Trace = ({ sentAtMs }) => {
  let tokens = 2;
  return sentAtMs.flatMap((atMs, index) => {
    tokens = Math.min(2, tokens + (atMs - (sentAtMs[index - 1] ?? atMs)) / 100);
    if (tokens < 1) return [];
    tokens -= 1;
    return [index + 1];
  });
};

// new-class-new-burst: a peer sends its burst, changes its class, and sends the burst of the new class. Together that
// must be more than the better class allows. forgets-the-silent: a peer sends its burst, two others send one message
// each, and the first one sends again.
export const explain: Explain = (fault, { peer }) => {
  const others = ['ann', 'ben', 'cleo'].filter((each) => each !== peer);
  const steps =
    fault === 'new-class-new-burst'
      ? [`${peer} sends 2`, `${peer} is Known`, `${peer} sends 10`]
      : [`${peer} sends 2`, ...others.map((each) => `${each} sends 1`), `${peer} sends 2`];
  return steps as Step[];
};
