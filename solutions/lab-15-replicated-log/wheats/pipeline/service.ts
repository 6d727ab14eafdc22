// Only a leader ever answers. A command that is anywhere in the log is not proposed again: this relies on the no-op of
// this directory's Raft, which commits what a new leader has inherited.
import type {
  Command,
  CreateService,
  Effect,
  Result,
  Service,
  ServiceOptions,
} from '#contracts/raft.ts';

class Teller implements Service {
  private readonly options: ServiceOptions;
  private readonly sessions = new Map<string, { serial: number; result: Result }>();

  constructor(options: ServiceOptions) {
    this.options = options;
  }

  request(command: Command) {
    if (this.done(command)) return this.answer(command);
    const { raft } = this.options;
    const logged = raft
      .status()
      .log.some(({ command: c }) => c?.client === command.client && c.serial === command.serial);
    return logged ? [] : raft.propose(command);
  }

  apply(command: Command) {
    if (!this.done(command)) {
      this.sessions.set(command.client, {
        serial: command.serial,
        result: this.options.execute(command.operation),
      });
    }
    return this.answer(command);
  }

  private done({ client, serial }: Command) {
    return serial <= (this.sessions.get(client)?.serial ?? 0);
  }

  private answer({ client, serial }: Command): Effect[] {
    const session = this.sessions.get(client);
    if (session?.serial !== serial || this.options.raft.status().role !== 'leader') return [];
    return [{ effect: 'answer', client, ...session }];
  }
}

export const create: CreateService = (options) => new Teller(options);
