import { shardOf, type Explain, type Trace } from '#given/lab-17-two-phase-commit';

// Find the payments that their coordinator has logged as committed. Apply each of them on the shard that has only a yes,
// and only to that shard's account.
export const trace: Trace = ({ balances, payments }) => {
  const changes = payments
    .filter(({ coordinator, logs }) => logs[coordinator] === 'commit')
    .map(({ payment: { from, to, amount }, logs }) =>
      logs[shardOf(from)] === 'yes'
        ? { [from]: balances[from]! - amount }
        : { [to]: balances[to]! + amount },
    );
  return Object.assign({}, balances, ...changes);
};

// Trip the coordinator before it gets the votes, so that it crashes after its sends, and lose one of those if you must.
// For the second fault, let the payment end, and then copy the older of the two messages to the shard.
export const explain: Explain = (_, { coordinator, shard }) => {
  const votes = `round ${coordinator} valley hill`;
  return {
    'sends-first':
      shard === 'valley'
        ? [`trip ${coordinator} 1`, votes]
        : [`trip ${coordinator} 3`, votes, `lose ${coordinator} valley`],
    'forgets-ids': ['release', `copy ${coordinator} ${shard} 2`],
  };
};
