/** Linearizable commands on top of Raft (§8): each goes through the log, and a session for each client filters retries. */
import type { Command, CreateService, Effect, Result } from '#contracts/raft.ts';

/** The newest command of a client that was executed. */
interface Session {
  readonly serial: number;
  readonly result: Result;
}

/** Makes the service of one server. Sessions never expire, so memory grows with the number of clients. */
export const create: CreateService = ({ raft, execute }) => {
  const sessions = new Map<string, Session>();

  /** undefined: the command is new. For one before the newest, the client waits no longer. */
  const repeatedAnswer = ({ client, serial }: Command): readonly Effect[] | undefined => {
    const session = sessions.get(client);
    if (!session || serial > session.serial) return undefined;
    return serial === session.serial ? [{ effect: 'answer', client, ...session }] : [];
  };

  const firstAnswer = ({ client, serial, operation }: Command): readonly Effect[] => {
    const session = { serial, result: execute(operation) };
    sessions.set(client, session);
    return [{ effect: 'answer', client, ...session }];
  };

  return {
    request: (command) => repeatedAnswer(command) ?? raft.propose(command),
    apply: (command) => repeatedAnswer(command) ?? firstAnswer(command),
  };
};
