/** The answers of lab 17, computed from the questions. A learner works them out by hand. */
import { shardOf, type Explain, type Trace } from '#given/lab-17-two-phase-commit';

export const trace: Trace = ({ balances, payments }) => {
  const after = { ...balances };
  for (const { payment, coordinator, logs } of payments) {
    if (logs[coordinator] !== 'commit') continue;
    if (logs[shardOf(payment.from)] === 'yes') after[payment.from]! -= payment.amount;
    if (logs[shardOf(payment.to)] === 'yes') after[payment.to]! += payment.amount;
  }
  return after;
};

export const explain: Explain = (fault, { coordinator, shard }) => {
  const other = shard === 'valley' ? 'hill' : 'valley';
  return fault === 'sends-first'
    ? [`trip ${coordinator} 2`, `round ${coordinator} valley hill`, `lose ${coordinator} ${other}`]
    : [`exchange ${coordinator} valley hill`, `copy ${coordinator} ${shard} 2`];
};
