/** Membership after SWIM, with probes, indirect probes, suspicion and incarnations. Each message carries the table. */
import type { ProtocolNode } from '#contracts/protocol.ts';
import { FAULTS, protocolOf, sampleOf, THREE_NAMES } from './sample.ts';

const CORRECT = ['correct'] as const;
const MISTAKES = ['timer-not-cancelled', 'never-probes-the-dead'] as const;
type Variant = (typeof CORRECT | typeof MISTAKES)[number];

const PROBE_INTERVAL_MS = 1_000;
const DIRECT_PROBE_TIMEOUT_MS = 300;
const SUSPICION_TIMEOUT_MS = 2_000;

const STATES = ['alive', 'suspect', 'dead'] as const;
type State = (typeof STATES)[number];

/** An incarnation and a state in one number, so that the larger rank is the newer information. */
const rankOf = (incarnation: number, state: State): number =>
  STATES.length * incarnation + STATES.indexOf(state);
const incarnationOf = (rank: number): number => Math.floor(rank / STATES.length);
const stateOf = (rank: number): State => STATES[rank % STATES.length]!;

interface Member {
  /** `origin` probes `target`, perhaps through a third member. `table` has the rank of each member. */
  message: { type: 'ping' | 'ack'; origin: string; target: string; table: Record<string, number> };
  output: { name: string; incarnation: number; state: State };
  /** The members that are not known to be dead. */
  view: string[];
}

const member =
  (variant: Variant): ProtocolNode<Member> =>
  (host) => {
    const members = host.nodes('member');
    const others = members.filter((name) => name !== host.self);
    const table = Object.fromEntries(members.map((name) => [name, rankOf(0, 'alive')]));
    let turn = Math.floor(host.random() * others.length);
    /** The member whose acknowledgement is missing. */
    let probed: string | undefined;

    const isListed = (name: string): boolean => stateOf(table[name]!) !== 'dead';

    const send = (to: string, type: 'ping' | 'ack', origin: string, target: string): void =>
      host.send(to, { type, origin, target, table });

    const learn = (name: string, rank: number): void => {
      if (rank <= table[name]!) return;
      const incarnation = incarnationOf(rank);
      const state = stateOf(rank);
      if (name === host.self) {
        // A member refutes a suspicion, or a report of its death, with a new incarnation.
        table[name] = state === 'alive' ? rank : rankOf(incarnation + 1, 'alive');
        return;
      }
      table[name] = rank;
      host.emit({ name, incarnation, state });
      if (state === 'suspect') host.setTimer(name, SUSPICION_TIMEOUT_MS);
      else if (variant !== 'timer-not-cancelled') host.cancelTimer(name);
    };

    const mark = (name: string, state: State): void =>
      learn(name, rankOf(incarnationOf(table[name]!), state));

    const probe = (): void => {
      if (probed) mark(probed, 'suspect');
      const candidates = variant === 'never-probes-the-dead' ? others.filter(isListed) : others;
      probed = candidates.length > 0 ? candidates[turn % candidates.length] : undefined;
      turn += 1;
      if (probed) send(probed, 'ping', host.self, probed);
      host.setTimer('indirect', DIRECT_PROBE_TIMEOUT_MS);
      host.setTimer('probe', PROBE_INTERVAL_MS);
    };

    const probeIndirectly = (): void => {
      if (!probed) return;
      for (const via of others) if (via !== probed) send(via, 'ping', host.self, probed);
    };

    host.setTimer('probe', PROBE_INTERVAL_MS * host.random());
    return {
      view: () => members.filter(isListed),
      elapsed(timer) {
        if (timer === 'probe') probe();
        else if (timer === 'indirect') probeIndirectly();
        // Every other timer has the name of a suspect.
        else mark(timer, 'dead');
      },
      receive(from, { type, origin, target, table: theirs }) {
        for (const name of members) learn(name, theirs[name]!);
        if (type === 'ping' && target === host.self) send(from, 'ack', origin, target);
        else if (type === 'ping') send(target, 'ping', origin, target);
        else if (origin !== host.self) send(origin, 'ack', origin, target);
        else if (target === probed) probed = undefined;
      },
    };
  };

/** Four members, of which one may die, take no requests and only watch each other. */
export const swim = sampleOf({
  name: 'swim',
  correct: CORRECT,
  mistakes: MISTAKES,
  protocols: (variant) => [
    protocolOf({
      roles: { member: { code: member(variant), names: [...THREE_NAMES, 'dora'], mayDie: 1 } },
      faults: FAULTS,
      settleMs: 15_000,
      always: {
        'suspected before dead': ({ outputs }) => {
          const suspected = new Set<string>();
          for (const { value } of outputs) {
            const key = `${value.name}.${value.incarnation}`;
            if (value.state === 'suspect') suspected.add(key);
            if (value.state === 'dead' && !suspected.has(key)) return false;
          }
          return true;
        },
      },
      eventually: {
        'all list the living': ({ views }) => {
          const living = Object.keys(views).sort().join();
          return Object.values(views).every((list) => list.toSorted().join() === living);
        },
      },
    }),
  ],
});
