// Keeps every result for ever, and answers even outdated requests from them. Searches the log to keep retries out of it.
import type { Command, CreateService, Effect, Result } from '#contracts/raft.ts';

const key = ({ client, serial }: Command) => `${client}/${serial}`;

export const create: CreateService = ({ raft, execute }) => {
  const results = new Map<string, Result>();
  const answer = (c: Command): Effect[] => [
    { effect: 'answer', client: c.client, serial: c.serial, result: results.get(key(c))! },
  ];
  return {
    request(command) {
      if (results.has(key(command))) return answer(command);
      const { log, currentTerm } = raft.status();
      const underWay = log.some(
        (e) => e.term === currentTerm && e.command !== null && key(e.command) === key(command),
      );
      return underWay ? [] : raft.propose(command);
    },
    apply(command) {
      if (!results.has(key(command))) results.set(key(command), execute(command.operation));
      return answer(command);
    },
  };
};
