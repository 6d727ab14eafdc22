/** A counter written from the third hints alone. It sends only from its timer. */
import type { CounterReplica } from '#given/lab-18-crdts';

type Totals = Record<string, number>;
type State = { added: Totals; subtracted: Totals };

const sum = (totals: Totals): number => Object.values(totals).reduce((a, b) => a + b, 0);

// Keep two totals for each replica: what it has added, and what it has subtracted. Change only your own, and send all of
// them to the others. Merge each total by its maximum. A read sums the first totals, less the second.
export const replica: CounterReplica<State, State> = (host) => {
  const state = host.stored ?? { added: {}, subtracted: {} };
  host.setTimer('send', 2_500);
  return {
    request(operation, answer) {
      if (operation.kind === 'read') return answer(sum(state.added) - sum(state.subtracted));
      const totals = operation.amount < 0 ? state.subtracted : state.added;
      totals[host.self] = (totals[host.self] ?? 0) + Math.abs(operation.amount);
      host.store(state);
      answer('ok');
    },
    receive(_, theirs) {
      for (const side of ['added', 'subtracted'] as const)
        for (const [name, total] of Object.entries(theirs[side]))
          state[side][name] = Math.max(state[side][name] ?? 0, total);
    },
    elapsed() {
      for (const to of host.nodes()) if (to !== host.self) host.send(to, state);
      host.setTimer('send', 2_500);
    },
  };
};
