/**
 * Basic HotStuff: Yin, Malkhi, Reiter, Gueta and Abraham, "HotStuff: BFT Consensus with Linearity and Responsiveness",
 * 2019, section 4 and algorithm 2. Fewer than a third of the agents may lie. Votes go only to the leader, so the number of
 * messages grows linearly with the number of agents.
 *
 * Each leader extends a branch of requests by its own request. The decision is the first request of the first committed
 * branch. A quorum certificate is a list of Ed25519 signatures, where the paper has one threshold signature. An agent
 * stops after its decision, and gives its certificate to an agent that is behind.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import {
  HEADER_BYTES,
  leaderOf,
  viewRounds,
  type Algorithm,
  type Replica,
  type ReplicaContext,
} from './algorithm.ts';
import { createBallots } from './ballots.ts';
import {
  requestBytes,
  SIGNED_BYTES,
  withOwn,
  type ClientRequest,
  type Signature,
  type Signing,
} from './signing.ts';

type Phase = 'prepare' | 'pre-commit' | 'commit';

/** A node of the paper's tree, with all its ancestors. */
type Branch = readonly ClientRequest[];

/** The votes of a quorum in one phase. */
interface Certificate {
  readonly view: number;
  readonly branch: Branch;
  readonly signatures: readonly Signature[];
}

/** Each message of a leader is justified by the certificate of the phase before it. */
type HotStuffMessage = { readonly view: number } & (
  | { readonly type: 'new-view'; readonly justify: Certificate }
  | { readonly type: 'prepare'; readonly justify: Certificate; readonly request: ClientRequest }
  | { readonly type: 'pre-commit' | 'commit' | 'decide'; readonly justify: Certificate }
  | { readonly type: `${Phase}-vote`; readonly phase: Phase; readonly signature: Signature }
  | { readonly type: 'fetch' }
);

interface Disk {
  view: number;
  /** The last view in which this agent voted for a proposal. */
  votedView: number;
  prepared: Certificate;
  locked: Certificate;
  committed?: Certificate;
}

/** The rules that protect a decision when the leader changes. A canary (a planted bug) replaces one of them. */
export interface HotStuffRules {
  /** Whether a leader extends the offered certificate instead of the best one so far (the paper's highQC). */
  isHigher(offered: Certificate, best: Certificate): boolean;
  /** Whether an agent with this lock may vote for the branch (the paper's safeNode). */
  isSafe(branch: Branch, justify: Certificate, locked: Certificate): boolean;
}

/** The rules of the paper. */
export const HOTSTUFF_RULES: HotStuffRules = {
  isHigher: (offered, best) => offered.view > best.view,
  isSafe: (branch, justify, locked) =>
    locked.branch.every(({ value }, at) => branch[at]?.value === value) ||
    justify.view > locked.view,
};

const GENESIS: Certificate = { view: 0, branch: [], signatures: [] };
const AFTER = { prepare: 'pre-commit', 'pre-commit': 'commit', commit: 'decide' } as const;

const voteText = ({ digestOf }: Signing, phase: Phase, view: number, branch: Branch): string =>
  `hotstuff ${phase} ${view} ${branch.map(digestOf).join()}`;

const start = (
  rules: HotStuffRules,
  context: ReplicaContext<HotStuffMessage>,
  saved: Disk | undefined,
): Replica<HotStuffMessage, Disk> => {
  const { self, agents, votesMin, timeoutRounds } = context;
  const disk: Disk = saved ?? { view: 1, votedView: 0, prepared: GENESIS, locked: GENESIS };
  const ballots = createBallots(context);
  /** The last message of each agent for a view that this agent has not reached. */
  const early = new Map<AgentNumber, HotStuffMessage>();
  let waitedRounds = 0;
  /** The state of a leader: the senders of new-view, their highest certificate, and the proposed branch. */
  let leading: { readonly senders: Set<AgentNumber>; high: Certificate; branch?: Branch };

  const leader = (): AgentNumber => leaderOf(disk.view, agents);

  const isCertified = (phase: Phase, { view, branch, signatures }: Certificate): boolean =>
    context.verifyQuorum(voteText(context, phase, view, branch), signatures, votesMin);

  const isPrepared = (certificate: Certificate): boolean =>
    (certificate.view === 0 && certificate.branch.length === 0) ||
    isCertified('prepare', certificate);

  const vote = (phase: Phase, branch: Branch): void => {
    const { view } = disk;
    const signature = context.sign(voteText(context, phase, view, branch));
    context.send(leader(), { type: `${phase}-vote`, view, phase, signature });
  };

  const beginView = (): void => {
    waitedRounds = 0;
    leading = { senders: new Set(), high: GENESIS };
    context.send(leader(), { type: 'new-view', view: disk.view, justify: disk.prepared });
    for (const [from, message] of early) if (message.view === disk.view) hear(from, message);
  };

  /** The leader proposes as soon as a quorum has entered its view. */
  const gather = (from: AgentNumber, justify: Certificate): void => {
    if (self !== leader() || leading.branch !== undefined || disk.votedView === disk.view) return;
    if (rules.isHigher(justify, leading.high) && isPrepared(justify)) leading.high = justify;
    if (leading.senders.add(from).size < votesMin) return;
    const { request } = context;
    leading.branch = [...leading.high.branch, request];
    context.broadcast({ type: 'prepare', view: disk.view, justify: leading.high, request });
  };

  /** A quorum of votes starts the next phase. */
  const count = (phase: Phase, signature: Signature): void => {
    const { view } = disk;
    const { branch } = leading;
    if (branch === undefined) return;
    const text = voteText(context, phase, view, branch);
    if (!ballots.add(text, signature)) return;
    const justify: Certificate = { view, branch, signatures: ballots.quorum(text)! };
    context.broadcast({ type: AFTER[phase], view, justify });
  };

  const prepare = (justify: Certificate, request: ClientRequest): void => {
    const branch = [...justify.branch, request];
    if (disk.votedView === disk.view || !rules.isSafe(branch, justify, disk.locked)) return;
    if (!isPrepared(justify) || !context.isGenuine(request)) return;
    disk.votedView = disk.view;
    vote('prepare', branch);
  };

  const hear = (from: AgentNumber, message: HotStuffMessage): void => {
    const { committed, view } = disk;
    if (committed) {
      const isBehind =
        message.type === 'fetch' || (message.type === 'new-view' && message.view > committed.view);
      if (isBehind)
        context.send(from, { type: 'decide', view: committed.view, justify: committed });
      return;
    }
    if (message.type === 'fetch') return;
    if (message.type === 'decide') {
      if (!isCertified('commit', message.justify)) return;
      disk.committed = message.justify;
      return context.decide(message.justify.branch[0]!);
    }
    if (message.view > view) early.set(from, message);
    if (message.view !== view) return;
    if (message.type === 'new-view') return gather(from, message.justify);
    if ('phase' in message) return count(message.phase, message.signature);
    if (from !== leader()) return;
    const { justify } = message;
    if (message.type === 'prepare') return prepare(justify, message.request);
    if (justify.view !== view) return;
    if (message.type === 'pre-commit' && isCertified('prepare', justify)) {
      disk.prepared = justify;
      vote('pre-commit', justify.branch);
    } else if (message.type === 'commit' && isCertified('pre-commit', justify)) {
      disk.locked = justify;
      vote('commit', justify.branch);
    }
  };

  if (!disk.committed) beginView();

  return {
    disk,
    tick() {
      if (disk.committed) return;
      if (waitedRounds === viewRounds(disk.view, timeoutRounds)) {
        context.enter(++disk.view);
        beginView();
      } else if (waitedRounds > 0 && waitedRounds % timeoutRounds === 0) {
        context.send(context.random(agents), { type: 'fetch', view: disk.view });
      }
      waitedRounds++;
    },
    hear,
  };
};

const certificateBytes = ({ branch, signatures }: Certificate): number =>
  branch.reduce((sum, request) => sum + requestBytes(request), signatures.length * SIGNED_BYTES);

const bytesOf = (message: HotStuffMessage): number => {
  switch (message.type) {
    case 'fetch':
      return HEADER_BYTES;
    case 'prepare-vote':
    case 'pre-commit-vote':
    case 'commit-vote':
      return HEADER_BYTES + SIGNED_BYTES;
    case 'prepare':
      return HEADER_BYTES + certificateBytes(message.justify) + requestBytes(message.request);
    default:
      return HEADER_BYTES + certificateBytes(message.justify);
  }
};

/** The phase whose votes justify a message. */
const BEFORE = {
  'new-view': 'prepare',
  prepare: 'prepare',
  'pre-commit': 'prepare',
  commit: 'pre-commit',
  decide: 'commit',
} as const;

/** A vote does not contain its branch, so it is signed for the branch of `seen`. */
const resign = (
  context: Signing,
  message: HotStuffMessage,
  seen: HotStuffMessage,
): HotStuffMessage => {
  if ('justify' in message) {
    const { view, branch, signatures } = message.justify;
    const own = context.sign(voteText(context, BEFORE[message.type], view, branch));
    return { ...message, justify: { view, branch, signatures: withOwn(own, signatures) } };
  }
  if (!('phase' in message && 'justify' in seen)) return message;
  const branch = [...seen.justify.branch, ...('request' in seen ? [seen.request] : [])];
  const signature = context.sign(voteText(context, message.phase, message.view, branch));
  return { ...message, signature };
};

/** Makes HotStuff, by default with the rules of the paper. */
export const createHotStuff = (
  rules: HotStuffRules = HOTSTUFF_RULES,
): Algorithm<HotStuffMessage, Disk> => ({
  start: (context, saved) => start(rules, context, saved),
  bytesOf,
  resign,
});
