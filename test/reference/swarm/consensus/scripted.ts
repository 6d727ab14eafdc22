/** One correct agent of four, to which a test gives messages that it has made by hand. */
import type { Message, Replica } from '#reference/swarm/consensus/algorithm.ts';
import { CATALOG, type AlgorithmName } from '#reference/swarm/consensus/catalog.ts';
import { createSignatures } from '#reference/swarm/consensus/signing.ts';
import { keys } from './runs.ts';

export const signatures = createSignatures(keys, 4);
export const signingOf = (agent: number) => signatures.signingOf(agent, () => undefined);
export const request = signatures.request('plan');

export const signedBy = (statement: string, ...agents: number[]) =>
  agents.map((agent) => signingOf(agent).sign(statement));

/** Each method returns what the agent did meanwhile: its decisions, and the types of the messages that it sent. */
export const scripted = (algorithm: AlgorithmName, self = 3) => {
  const deeds: string[] = [];
  const own: Message[] = [];
  const send = (to: number, message: Message) =>
    to === self ? own.push(message) : deeds.push(message.type);
  const start = (saved?: unknown): Replica =>
    CATALOG[algorithm].honest.start(
      {
        ...signingOf(self),
        self,
        agents: 4,
        votesMin: 3,
        timeoutRounds: 20,
        fanOut: 1,
        request,
        send,
        broadcast(message) {
          deeds.push(message.type);
          own.push(message);
        },
        decide: () => deeds.push('decision'),
        enter: () => undefined,
        random: () => 0,
      },
      saved,
    );
  let replica: Replica;
  const during = (act: () => void): string[] => {
    act();
    while (own.length > 0) replica.hear(self, own.shift()!);
    return deeds.splice(0);
  };
  during(() => (replica = start()));
  return {
    hear: (from: number, message: object) => during(() => replica.hear(from, message as Message)),
    wait: (rounds: number) =>
      Array.from({ length: rounds }).flatMap(() => during(() => replica.tick())),
    restart: () => during(() => (replica = start(replica.disk))),
  };
};
