import type { Command, CreateService, Effect, Result } from '#contracts/raft.ts';

const answer = ({ client, serial }: Command, result: Result): Effect => ({
  effect: 'answer',
  client,
  serial,
  result,
});

export const create: CreateService = ({ raft, execute }) => {
  const done = new Map<string, { serial: number; result: Result }>();
  const request = (command: Command): readonly Effect[] => {
    return raft.propose(command);
  };
  const apply = (command: Command): readonly Effect[] => {
    const last = done.get(command.client);
    if (last && command.serial < last.serial) return [];
    if (last && command.serial === last.serial) return [answer(command, last.result)];
    const result = execute(command.operation);
    done.set(command.client, { serial: command.serial, result });
    return [answer(command, result)];
  };
  return { request, apply };
};
