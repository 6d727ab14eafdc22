/** The service of lab 15: every command goes through the log, and a session for each client filters retries. */
import type { Command, CreateService, Effect, Result } from '#contracts/raft.ts';

const answer = ({ client, serial }: Command, result: Result): Effect => ({
  effect: 'answer',
  client,
  serial,
  result,
});

export const create: CreateService = ({ raft, execute }) => {
  /** For each client, the newest command that was executed. */
  const sessions = new Map<string, { serial: number; result: Result }>();

  const request = (command: Command): readonly Effect[] => raft.propose(command);

  const apply = (command: Command): readonly Effect[] => {
    const { client, serial, operation } = command;
    const session = sessions.get(client);
    if (session && serial < session.serial) return [];
    if (session && serial === session.serial) return [answer(command, session.result)];
    const result = execute(operation);
    sessions.set(client, { serial, result });
    return [answer(command, result)];
  };

  return { request, apply };
};
