// Keeps a list of who waits here, and on applying answers only those. Any server answers a retry from its sessions.
import type { CreateService, Result } from '#contracts/raft.ts';

export const create: CreateService = ({ raft, execute }) => {
  const sessions = new Map<string, { serial: number; result: Result }>();
  const waiting = new Set<string>();
  return {
    request(command) {
      const { client, serial } = command;
      const session = sessions.get(client);
      if (session && serial <= session.serial)
        return serial === session.serial ? [{ effect: 'answer', client, ...session }] : [];
      if (raft.status().role !== 'leader') return [];
      waiting.add(`${client}/${serial}`);
      return raft.propose(command);
    },
    apply({ client, serial, operation }) {
      if (serial <= (sessions.get(client)?.serial ?? 0)) return [];
      const result = execute(operation);
      sessions.set(client, { serial, result });
      return waiting.delete(`${client}/${serial}`)
        ? [{ effect: 'answer', client, serial, result }]
        : [];
    },
  };
};
