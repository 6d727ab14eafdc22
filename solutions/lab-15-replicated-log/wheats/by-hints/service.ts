/** The service as the third hints describe it. */
import type { CreateService, Result } from '#contracts/raft.ts';

export const create: CreateService = ({ raft, execute }) => {
  const newest: Record<string, { serial: number; result: Result }> = {};
  return {
    // Send a read through the log like a payment, and answer it in apply.
    request: (command) => raft.propose(command),
    // Propose each request. In apply, keep the newest serial and its result for each client. Execute only a higher
    // serial, and answer an equal one with the kept result.
    apply({ client, serial, operation }) {
      if (serial > (newest[client]?.serial ?? 0))
        newest[client] = { serial, result: execute(operation) };
      const kept = newest[client]!;
      return kept.serial === serial ? [{ effect: 'answer', client, ...kept }] : [];
    },
  };
};
