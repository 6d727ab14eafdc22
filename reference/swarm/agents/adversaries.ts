/**
 * The Byzantine agents ("liars") of the swarm's message engine. A run names an attack ("lie") and the agents that carry
 * it out, and the same description gives the same behaviour.
 *
 * Byzantine agents collude, know every correct agent, contact any agent as often as they like, and send different
 * things to different agents. They sign only with their own keys, because the engine gives them no others. They can
 * neither delay nor change the messages between correct agents.
 */
import {
  LIES,
  type AcceptanceRule,
  type AgentNumber,
  type Proposal,
  type Standing,
  type SwarmAgent,
  type SwarmDigest,
  type SwarmKeys,
  type SwarmMessage,
  type Vote,
} from '#contracts/swarm.ts';
import { addVoter, noVoters, type Payload } from './acceptance.ts';
import { blake3, toHex } from '#reference/layers/swarm/hash.ts';
import { signState, stateId, stateMessage, VERSION_MAX } from '#reference/layers/swarm/state.ts';
import { signVote, voteMessage } from '../vote.ts';

/** The lies of the message engine. */
export const SWARM_LIES = [...LIES, 'three-states'] as const;
export type SwarmLie = (typeof SWARM_LIES)[number];

/** Whether the writer is one of the liars. */
export const hasLyingWriter = (lie: SwarmLie | undefined): boolean =>
  lie === 'equivocate' || lie === 'three-states';

/** Who lies in a run, and how. */
export interface Adversary {
  readonly lie: SwarmLie;
  /** The Byzantine agents, sorted. If the writer is Byzantine, it is the first of them. */
  readonly liars: readonly AgentNumber[];
  /** The agents to which `equivocate` shows the first state. By default, that is every second correct agent. */
  readonly shownFirst?: readonly AgentNumber[];
  /** If this is set, `equivocate` shows every agent the first state before this round, and the second from then on. */
  readonly lateRound?: number;
  /**
   * The seed for the values of the two states of `equivocate`. For half of the seeds, the second state has the smaller
   * id. By default the values are the same in every run, and the second state has the greater id.
   */
  readonly valueSeed?: number;
  /** The contacts that each Byzantine agent of `flood` opens with each correct agent in each round. */
  readonly callsPerVictim?: number;
}

/** What the liars know. */
export interface LiarContext {
  readonly rule: AcceptanceRule;
  readonly agents: number;
  readonly start: Standing;
  readonly correct: readonly AgentNumber[];
  /** The agents whose votes count. */
  readonly voters: readonly AgentNumber[];
  /** These keys can sign only for the Byzantine agents. */
  readonly keys: SwarmKeys;
}

/** A Byzantine agent. `calls` returns the agents that it contacts in addition to its randomly drawn peers. */
export interface Liar extends SwarmAgent {
  calls(round: number): Iterable<AgentNumber>;
}

export const CALLS_PER_VICTIM_DEFAULT = 20;

/** The liars of a run, in the order of their numbers. */
export const createLiars = (adversary: Adversary, scene: LiarContext): readonly Liar[] => {
  switch (adversary.lie) {
    case 'silent':
      return adversary.liars.map(() => createSilent(scene));
    case 'forge':
      return createForgers(adversary.liars, scene, []);
    case 'bad-hash':
      return adversary.liars.map(() => createSwapper(scene));
    case 'equivocate':
      return createEquivocators(adversary, scene);
    case 'three-states':
      return createThreeStates(adversary.liars, scene);
    case 'flood': {
      const { correct } = scene;
      const times = adversary.callsPerVictim ?? CALLS_PER_VICTIM_DEFAULT;
      return createForgers(
        adversary.liars,
        scene,
        Array.from({ length: times }, () => correct).flat(),
      );
    }
  }
};

/** A proposal as its writer makes it. */
export const propose = (keys: SwarmKeys, standing: Standing, value: Uint8Array): Proposal => {
  const { epoch, version, id, writer } = standing;
  const valueHash = toHex(blake3(value));
  const fields = { epoch, version: version + 1, previousHash: id, valueHash, writer };
  return Object.freeze({ state: Object.freeze(signState(keys, fields)), value });
};

/** What a liar shows to one agent in one round. */
interface Show {
  readonly digest: SwarmDigest;
  readonly payload: Payload;
}

interface Script {
  show(to: AgentNumber, round: number): Show | undefined;
  calls?: (round: number) => Iterable<AgentNumber>;
  overheard?: (message: SwarmMessage) => void;
}

/** A Byzantine agent that follows the message sequence of a contact: it advertises a digest, and sends its payload. */
const createLiar = ({ start }: LiarContext, { show, calls, overheard }: Script): Liar => {
  let now = 0;
  return {
    begin: (round) => {
      now = round;
    },
    open(to) {
      const shown = show(to, now);
      return shown && { type: 'push_pull', digest: shown.digest };
    },
    hear(from, message) {
      overheard?.(message);
      const shown = show(from, now);
      if (shown === undefined || message.type === 'ack' || message.type === 'push') return [];
      const push: SwarmMessage = { type: 'push', ...shown.payload };
      return message.type === 'pull' ? [push] : [push, { type: 'pull', digest: shown.digest }];
    },
    held: () => start,
    calls: calls ?? (() => []),
  };
};

/** Makes a faulty agent that sends no request and no answer. */
const createSilent = (scene: LiarContext): Liar => createLiar(scene, { show: () => undefined });

/**
 * Creates agents that forge a state and everybody's votes for it. Under `highest-version`, which checks only hashes,
 * the state has the highest possible version. Under the other rules it is the next version in the writer's name, but
 * signed with a forger's own key.
 */
const createForgers = (
  liars: readonly AgentNumber[],
  scene: LiarContext,
  calls: readonly AgentNumber[],
): readonly Liar[] => {
  const [forger] = liars;
  if (forger === undefined) return [];
  const { rule, start, keys, voters, agents } = scene;
  const value = Buffer.from('forged');
  const fields = {
    epoch: start.epoch,
    version: rule === 'highest-version' ? VERSION_MAX : start.version + 1,
    previousHash: start.id,
    valueHash: toHex(blake3(value)),
    writer: start.writer,
  };
  const id = stateId(fields);
  const state = Object.freeze({ ...fields, id, signature: keys.sign(forger, stateMessage(id)) });
  const { epoch, version } = fields;
  const signature = keys.sign(forger, voteMessage({ epoch, version, id }));
  const votes = voters.map((voter): Vote =>
    Object.freeze({ epoch, version, id, voter, signature }),
  );
  const payload: Payload = { proposals: [Object.freeze({ state, value })], votes };
  const shown: Show = { digest: digestOf(agents, payload), payload };
  return liars.map(() => createLiar(scene, { show: () => shown, calls: () => calls }));
};

/** Creates an agent that forwards a correctly signed state with a different value. */
const createSwapper = (scene: LiarContext): Liar => {
  let shown: Show | undefined;
  return createLiar(scene, {
    show: () => shown,
    overheard(message) {
      const [heard] = message.type === 'push' ? message.proposals : [];
      if (shown !== undefined || heard === undefined) return;
      const proposal = Object.freeze({ state: heard.state, value: Buffer.from('swapped') });
      const payload: Payload = { proposals: [proposal], votes: [] };
      shown = { digest: digestOf(scene.agents, payload), payload };
    },
  });
};

/**
 * The writer signs two states, all Byzantine voters vote for both, and each correct agent is shown one. The Byzantine
 * agents share what they learn. In the first round the writer makes everybody vote. In the second it collects the
 * votes, and another Byzantine agent gives each half the votes for its state, before the halves have exchanged
 * messages.
 */
const createEquivocators = (adversary: Adversary, scene: LiarContext): readonly Liar[] => {
  const { liars, lateRound, valueSeed } = adversary;
  const { start, keys, voters, correct } = scene;
  const stories = pairOf(keys, start, valueSeed).map((proposal) => {
    const ours = liars.filter((liar) => voters.includes(liar));
    const votes = ours.map((liar): Vote => Object.freeze(signVote(keys, liar, proposal.state)));
    return createStory(scene, proposal, votes);
  });
  const first = new Set(adversary.shownFirst ?? correct.filter((_, place) => place % 2 === 0));
  const isShownFirst = (to: AgentNumber, round: number): boolean =>
    lateRound === undefined ? first.has(to) : round < lateRound;
  const callsOf = (liar: AgentNumber, round: number): readonly AgentNumber[] => {
    if (liar === liars[0]) return round <= 2 || round === lateRound ? correct : [];
    return liar === liars[1] && round === 2 ? correct : [];
  };
  return liars.map((liar) =>
    createLiar(scene, {
      show: (to, round) => stories[isShownFirst(to, round) ? 0 : 1]!.show(),
      calls: (round) => callsOf(liar, round),
      overheard(message) {
        if (message.type === 'push') for (const story of stories) story.learn(message.votes);
      },
    }),
  );
};

/**
 * The writer signs three states. In the first round, the last correct agent is shown two of them, to fill its memory.
 * All others are shown the remaining one with the votes of the liars, so that they accept it.
 */
const createThreeStates = (liars: readonly AgentNumber[], scene: LiarContext): readonly Liar[] => {
  const { agents, start, keys, voters, correct } = scene;
  const [first, second] = pairOf(keys, start);
  const third = propose(keys, start, Buffer.from('third'));
  const votes = liars
    .filter((liar) => voters.includes(liar))
    .map((liar): Vote => Object.freeze(signVote(keys, liar, first.state)));
  const [forLast, forOthers] = [
    { proposals: [second, third], votes: [] },
    { proposals: [first], votes },
  ].map((payload): Show => ({ digest: digestOf(agents, payload), payload }));
  return liars.map(() =>
    createLiar(scene, {
      show: (to) => (to === correct.at(-1) ? forLast : forOthers),
      calls: (round) => (round === 1 ? correct : []),
    }),
  );
};

/** One of the two states, with all votes for it that the Byzantine agents have signed or received. */
const createStory = ({ agents }: LiarContext, proposal: Proposal, own: readonly Vote[]) => {
  const votes = new Map(own.map((vote) => [vote.voter, vote]));
  let shown: Show | undefined;
  return {
    learn(heard: readonly Vote[]): void {
      for (const vote of heard) {
        if (vote.id !== proposal.state.id || votes.has(vote.voter)) continue;
        votes.set(vote.voter, vote);
        shown = undefined;
      }
    },
    show(): Show {
      const payload: Payload = { proposals: [proposal], votes: [...votes.values()] };
      return (shown ??= { digest: digestOf(agents, payload), payload });
    },
  };
};

/**
 * Two states of one version. Without a seed the second has the greater id, so it wins under a rule that compares ids.
 * With a seed, either may have the greater id.
 */
export const pairOf = (
  keys: SwarmKeys,
  start: Standing,
  valueSeed?: number,
): readonly [Proposal, Proposal] => {
  const proposing = (value: string): Proposal => propose(keys, start, Buffer.from(value));
  if (valueSeed !== undefined) {
    return [proposing(`one ${valueSeed}`), proposing(`other ${valueSeed}`)];
  }
  const [one, other] = [proposing('one'), proposing('other')];
  return one.state.id < other.state.id ? [one, other] : [other, one];
};

/** The digest of an agent that would hold this payload. */
const digestOf = (agents: number, { proposals, votes }: Payload): SwarmDigest => {
  const { version, id } = proposals[0]!.state;
  const voters = noVoters(agents);
  for (const { voter } of votes) addVoter(voters, voter);
  return { version, id, candidates: [{ id, voters }] };
};
