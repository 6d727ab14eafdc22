/**
 * PBFT: Castro and Liskov, "Practical Byzantine Fault Tolerance", 1999, sections 4.2 (normal case), 4.4 (view changes)
 * and 4.5.2 (timers). Fewer than a third of the agents may lie. The paper calls the leader the primary.
 *
 * The agents decide one sequence number, so there are no checkpoints. An agent that is behind gets the signed commits
 * instead. Messages are signed, as in section 4: the authentication codes of section 5.2 are left out. An agent repeats
 * its view-change until the view starts, because the paper assumes that lost messages are sent again.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { HASH_BYTES } from '#reference/layers/swarm/hash.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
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

type Phase = 'prepare' | 'commit';

/** The leader's proposal. Its signature also counts as the leader's prepare. */
interface PrePrepare {
  readonly type: 'pre-prepare';
  readonly view: number;
  readonly request: ClientRequest;
  readonly signature: Signature;
}

/** The prepares or the commits of a quorum. */
interface Certificate {
  readonly view: number;
  readonly request: ClientRequest;
  readonly signatures: readonly Signature[];
}

interface ViewChange {
  readonly type: 'view-change';
  readonly view: number;
  readonly prepared: Certificate | undefined;
  readonly signature: Signature;
}

interface NewView {
  readonly type: 'new-view';
  readonly changes: readonly ViewChange[];
  readonly proposal: PrePrepare;
}

type PbftMessage =
  | PrePrepare
  | {
      readonly type: Phase;
      readonly view: number;
      readonly digest: string;
      readonly signature: Signature;
    }
  | ViewChange
  | NewView
  | { readonly type: 'committed'; readonly certificate: Certificate };

interface Disk {
  view: number;
  /** The last proposal that this agent accepted. It accepts one in a view. */
  accepted?: PrePrepare;
  prepared?: Certificate;
  committed?: Certificate;
}

/** The rules that protect a decision when the leader changes. A canary (a planted bug) replaces one of them. */
export interface PbftRules {
  /** The request that a new view must propose, because an earlier view may have committed it (4.4). */
  carriedOver(changes: readonly ViewChange[]): ClientRequest | undefined;
}

/** The rules of the paper. */
const PBFT_RULES: PbftRules = {
  carriedOver: (changes) =>
    changes.flatMap(({ prepared }) => prepared ?? []).sort((a, b) => b.view - a.view)[0]?.request,
};

const voteText = (phase: Phase, view: number, digest: string): string =>
  `pbft ${phase} ${view} ${digest}`;

const changeText = (
  { digestOf }: Signing,
  view: number,
  prepared: Certificate | undefined,
): string => `pbft view-change ${view} ${prepared?.view} ${prepared && digestOf(prepared.request)}`;

const start = (
  rules: PbftRules,
  context: ReplicaContext<PbftMessage>,
  saved: Disk | undefined,
): Replica<PbftMessage, Disk> => {
  const { self, agents, votesMin, timeoutRounds, digestOf } = context;
  const disk: Disk = saved ?? { view: 1 };
  const ballots = createBallots(context);
  /** The newest view-change of each agent. */
  const changes = new Map<AgentNumber, ViewChange>();
  let waitedRounds = 0;
  let unsentRounds = 0;

  const hasProposal = (): boolean => disk.accepted?.view === disk.view;

  const changesFrom = (view: number): ViewChange[] =>
    [...changes.values()].filter((change) => change.view >= view);

  const isCertified = (phase: Phase, { view, request, signatures }: Certificate): boolean =>
    context.verifyQuorum(voteText(phase, view, digestOf(request)), signatures, votesMin);

  const isValidChange = ({ view, prepared, signature }: ViewChange): boolean =>
    context.verify(changeText(context, view, prepared), signature) &&
    (prepared === undefined || isCertified('prepare', prepared));

  const propose = (request: ClientRequest): PrePrepare => {
    const signature = context.sign(voteText('prepare', disk.view, digestOf(request)));
    return { type: 'pre-prepare', view: disk.view, request, signature };
  };

  const vote = (type: Phase, { view, request }: PrePrepare): void => {
    const digest = digestOf(request);
    context.broadcast({
      type,
      view,
      digest,
      signature: context.sign(voteText(type, view, digest)),
    });
  };

  const decide = (certificate: Certificate): void => {
    disk.committed = certificate;
    context.decide(certificate.request);
  };

  /** With a quorum of prepares, the agent is prepared. If it then has a quorum of commits, it decides. */
  const advance = (): void => {
    if (!hasProposal()) return;
    const { view, request } = disk.accepted!;
    if (disk.prepared?.view !== view) {
      const prepares = ballots.quorum(voteText('prepare', view, digestOf(request)));
      if (prepares === undefined) return;
      disk.prepared = { view, request, signatures: prepares };
      vote('commit', disk.accepted!);
    }
    const commits = ballots.quorum(voteText('commit', view, digestOf(request)));
    if (commits !== undefined) decide({ view, request, signatures: commits });
  };

  const enter = (view: number): void => {
    [disk.view, waitedRounds] = [view, 0];
    context.enter(view);
  };

  const accept = (proposal: PrePrepare): void => {
    const { view, request, signature } = proposal;
    const text = voteText('prepare', view, digestOf(request));
    if (view < disk.view || view === disk.accepted?.view) return;
    if (signature.signer !== leaderOf(view, agents)) return;
    if (!context.verify(text, signature) || !context.isGenuine(request)) return;
    if (view > disk.view) enter(view);
    disk.accepted = proposal;
    ballots.addChecked(text, signature);
    if (signature.signer !== self) vote('prepare', proposal);
    advance();
  };

  const sendChange = (): void => {
    const { view, prepared } = disk;
    const signature = context.sign(changeText(context, view, prepared));
    context.broadcast({ type: 'view-change', view, prepared, signature });
    unsentRounds = 0;
  };

  const changeView = (view: number): void => {
    enter(view);
    sendChange();
  };

  /** If more than `faultsMax` agents are in later views, a correct agent is among them. So this agent follows. */
  const follow = (): void => {
    const views = changesFrom(disk.view + 1).map(({ view }) => view);
    const view = views.sort((a, b) => b - a)[quorumOf(agents).faultsMax];
    if (view !== undefined) changeView(view);
  };

  const startView = (): void => {
    const quorum = changesFrom(disk.view).filter(({ view }) => view === disk.view);
    if (quorum.length < votesMin) return;
    const proposal = propose(rules.carriedOver(quorum) ?? context.request);
    context.broadcast({ type: 'new-view', changes: quorum, proposal });
  };

  const hearChange = (change: ViewChange): void => {
    const { signer } = change.signature;
    if (change.view <= (changes.get(signer)?.view ?? 0) || !isValidChange(change)) return;
    changes.set(signer, change);
    if (change.view > disk.view) follow();
    else if (self === leaderOf(disk.view, agents) && !hasProposal()) startView();
  };

  /** The leader must prove that a quorum left the old views, and must propose what their messages require. */
  const isJustified = ({ changes: quorum, proposal: { view, request } }: NewView): boolean =>
    new Set(quorum.map(({ signature }) => signature.signer)).size >= votesMin &&
    quorum.every((change) => change.view === view && isValidChange(change)) &&
    digestOf(rules.carriedOver(quorum) ?? request) === digestOf(request);

  if (saved === undefined && self === 0) context.broadcast(propose(context.request));

  return {
    disk,
    tick() {
      if (disk.committed) return;
      const isStarted = disk.view === 1 || hasProposal();
      // The timer waits for a quorum. Otherwise an agent that is cut off would run ahead of the others.
      const isTimed = isStarted || changesFrom(disk.view).length >= votesMin;
      if (isTimed && waitedRounds++ >= viewRounds(disk.view, timeoutRounds)) {
        changeView(disk.view + 1);
      } else if (!isStarted && ++unsentRounds >= timeoutRounds) sendChange();
    },
    hear(from, message) {
      if (disk.committed) {
        if (message.type !== 'view-change') return;
        return context.send(from, { type: 'committed', certificate: disk.committed });
      }
      switch (message.type) {
        case 'pre-prepare':
          return message.view === 1 ? accept(message) : undefined;
        case 'prepare':
        case 'commit': {
          const text = voteText(message.type, message.view, message.digest);
          return ballots.add(text, message.signature) ? advance() : undefined;
        }
        case 'view-change':
          return hearChange(message);
        case 'new-view':
          return isJustified(message) ? accept(message.proposal) : undefined;
        case 'committed':
          if (isCertified('commit', message.certificate)) decide(message.certificate);
      }
    },
  };
};

const certificateBytes = ({ request, signatures }: Certificate): number =>
  requestBytes(request) + signatures.length * SIGNED_BYTES;

const bytesOf = (message: PbftMessage): number => {
  switch (message.type) {
    case 'pre-prepare':
      return HEADER_BYTES + requestBytes(message.request) + SIGNED_BYTES;
    case 'prepare':
    case 'commit':
      return HEADER_BYTES + HASH_BYTES + SIGNED_BYTES;
    case 'view-change':
      return (
        HEADER_BYTES + SIGNED_BYTES + (message.prepared ? certificateBytes(message.prepared) : 0)
      );
    case 'new-view':
      return message.changes.reduce((sum, each) => sum + bytesOf(each), bytesOf(message.proposal));
    case 'committed':
      return HEADER_BYTES + certificateBytes(message.certificate);
  }
};

const resign = <Sent extends PbftMessage>(
  context: ReplicaContext<PbftMessage>,
  message: Sent,
): Sent => {
  const signFor = (phase: Phase, { view, request }: PrePrepare | Certificate): Signature =>
    context.sign(voteText(phase, view, context.digestOf(request)));
  const resignIn = (phase: Phase, certificate: Certificate): Certificate => ({
    ...certificate,
    signatures: withOwn(signFor(phase, certificate), certificate.signatures),
  });
  switch (message.type) {
    case 'pre-prepare':
      return { ...message, signature: signFor('prepare', message) };
    case 'prepare':
    case 'commit': {
      const { type, view, digest } = message;
      return { ...message, signature: context.sign(voteText(type, view, digest)) };
    }
    case 'view-change': {
      const prepared = message.prepared && resignIn('prepare', message.prepared);
      const signature = context.sign(changeText(context, message.view, prepared));
      return { ...message, prepared, signature };
    }
    case 'new-view': {
      const changes = message.changes.map((change) =>
        change.signature.signer === context.self ? resign(context, change) : change,
      );
      return { ...message, changes, proposal: resign(context, message.proposal) };
    }
    case 'committed':
      return { ...message, certificate: resignIn('commit', message.certificate) };
  }
};

/** Makes PBFT, by default with the rules of the paper. */
export const createPbft = (rules: PbftRules = PBFT_RULES): Algorithm<PbftMessage, Disk> => ({
  start: (context, saved) => start(rules, context, saved),
  bytesOf,
  resign,
});
