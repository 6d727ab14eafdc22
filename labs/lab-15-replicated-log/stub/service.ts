/**
 * Step 4: the part of a server that clients talk to. Check it in the
 * browser, or with `npm run lab 15` in a terminal.
 *
 * `raft.propose(command)` returns effects, which you pass on.
 * `execute(operation)` runs a payment or a read on this server's
 * accounts, and returns its result. After a restart the accounts are
 * empty, and the log is applied again.
 */
import { todo } from '#checkpoint';
import type {
  Command,
  CreateService,
  Effect,
  Result,
} from '#contracts/raft.ts';

/**
 * Any server may answer. The host drops the answer if the client has
 * not asked this server.
 */
const answer = (
  { client, serial }: Command,
  result: Result,
): Effect => ({
  effect: 'answer',
  client,
  serial,
  result,
});

/**
 * Keep all state inside this function, because several servers run in
 * one process.
 */
export const create: CreateService = ({ raft, execute }) => {
  /**
   * 15.10 A command arrives, perhaps late or again. Its result reflects
   * all that was answered before it was first sent.
   */
  const request = (command: Command): readonly Effect[] =>
    todo('15.10');

  /**
   * 15.10 The next command of the log. A payment takes effect once, and
   * a retry gets the result of that one time.
   */
  const apply = (command: Command): readonly Effect[] => todo('15.10');

  return { request, apply };
};
