// Keeps each client's last answer ready to send again, and remembers what it has proposed, to keep retries out of the log.
import type { CreateService, Effect } from '#contracts/raft.ts';

export const create: CreateService = ({ raft, execute }) => {
  const answers = new Map<string, Extract<Effect, { effect: 'answer' }>>();
  const proposed = new Map<string, { serial: number; term: number }>();
  return {
    request(command) {
      const { client, serial } = command;
      const last = answers.get(client);
      if (last && last.serial >= serial) return last.serial === serial ? [last] : [];
      const { role, currentTerm: term } = raft.status();
      if (role !== 'leader') return [];
      const open = proposed.get(client);
      if (open && open.term === term && open.serial >= serial) return [];
      proposed.set(client, { serial, term });
      return raft.propose(command);
    },
    apply({ client, serial, operation }) {
      if (serial <= (answers.get(client)?.serial ?? 0)) return [];
      const answer = { effect: 'answer', client, serial, result: execute(operation) } as const;
      answers.set(client, answer);
      return [answer];
    },
  };
};
