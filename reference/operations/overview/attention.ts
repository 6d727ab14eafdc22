/**
 * Makes the notices in a node's overview: problems that need the attention of its member, as whole sentences with the
 * command that helps.
 */
import type { CouncilView } from '#contracts/certificates.ts';
import { ledgerTopic, type Did, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { isObjection } from '#contracts/objections.ts';
import type { DisputeBody } from '#contracts/records.ts';
import type { Notice } from '#reference/picture/live/scene.ts';
import { capital, listed } from '#reference/picture/sentences.ts';
import { counted } from '#reference/terminal/printable.ts';
import { replacedAdvice, type ForkedKey, type ForkState } from '../credit/forks.ts';
import { stateOf } from '../disputes/state.ts';
import { newcomerView, openRequestCount, requestsText } from '../joining/requests.ts';
import { nameOf } from '../shared/people.ts';
import { clockText } from '../shared/phrases.ts';
import type { KeyNotices } from './keys.ts';

/** The facts that the caller has already read. */
export interface Situation {
  readonly council: CouncilView;
  /** The forked keys that are not replaced. */
  readonly forked: readonly ForkedKey[];
  readonly keys: KeyNotices;
  /** The peers whose link has ended recently, and was not cut. */
  readonly lost: readonly Did[];
  /** Whether the cooperative has no other member. */
  readonly isAlone: boolean;
  /** Where a learner's layers have differed from the reference. */
  readonly warnings: readonly string[];
}

/** Looks for one kind of trouble. */
type Check = (node: Node, situation: Situation) => Notice | readonly Notice[] | undefined;

const NAMES_MAX = 4;

/**
 * Makes a notice. `words` are literals of this file and codes of currencies, so a command never contains untrusted
 * text.
 */
const notice = (text: string, words: string): Notice => ({
  text,
  command: `npm run node ${words}`,
});

/** Names as a list: `ann`, `ann and ben`, `ann, ben, cleo and 2 more`. */
const namesOf = (node: Node, dids: readonly Did[]): string =>
  listed([...new Set(dids)].map((did) => nameOf(did, node.network.genesis)).sort(), NAMES_MAX);

const ledgersOf = (node: Node): readonly Topic[] =>
  node.network.genesis.currencies.map(({ name }) => ledgerTopic(name));

const OBJECTIONS = {
  key_elsewhere: 'Another computer uses the same key.',
  records_missing: 'Records that it has signed are missing from its data directory.',
  home_copied: 'Its data directory or key was copied or restored, so it may lack records.',
};

const replaced: Check = (node) => {
  const advice = replacedAdvice(node);
  return advice && { ...advice, text: capital(advice.text, []) };
};

const signing: Check = (node) => {
  const { objection } = node.home();
  return (
    objection &&
    notice(`This node signs nothing, so you cannot pay. ${OBJECTIONS[objection.status]}`, 'status')
  );
};

const restoredSteward: Check = (node) => {
  const { councilWait } = node.home();
  return (
    councilWait &&
    notice(
      `This node may lack some of your votes, so you cannot vote until more stewards have linked with it. It has no answer from ${namesOf(node, councilWait.stewards)}.`,
      'status',
    )
  );
};

const lostRecords: Check = (node) => {
  const { loss } = node.home();
  return (
    loss &&
    notice(
      `This node has lost ${counted(loss.records, 'record', 'records')}, so the balances and payments here may be wrong. Other nodes can send lost records again.`,
      'status',
    )
  );
};

const ownLayers: Check = (_node, { warnings }) => warnings.map((text) => ({ text }));

const keysIn = ({ forked }: Situation, state: ForkState): readonly Did[] =>
  forked.flatMap((key) => (key.state === state ? key.did : []));

const fromKeys =
  (kind: keyof KeyNotices): Check =>
  (_node, { keys }) =>
    keys[kind];

const freezes: Check = (node, situation) => {
  const keys = keysIn(situation, 'frozen');
  if (keys.length === 0) return undefined;
  return notice(
    `The account of ${namesOf(node, keys)} is frozen by its owner, who needs a new key.`,
    'council status',
  );
};

const ownFork: Check = (node, situation) =>
  keysIn(situation, 'decided').includes(node.did)
    ? notice('Your key has a fork, so nobody can spend what it pays. Get it replaced.', 'status')
    : undefined;

const stoppedCouncil: Check = (_node, { council: { broken, hindrance } }) =>
  broken || hindrance?.missing.length === 0
    ? notice(
        'A certificate of the stewards contradicts another certificate or this ledger. No further payment becomes final.',
        'council status',
      )
    : undefined;

/** Whether the node has an open connection. One that was cut does not count, although it needs a moment to close. */
const hasLink = (node: Node): boolean =>
  node.peers().some(({ did }) => !node.cutPeers.includes(did));

const links: Check = (node, { isAlone }) => {
  const cut = node.cutPeers;
  const isLinked = hasLink(node);
  const staying = 'Payments stay on this node until a link opens.';
  if (cut.length > 0) {
    const text = `This node is cut off from ${namesOf(node, cut)}.`;
    return notice(isLinked ? text : `${text} ${staying}`, 'fault heal');
  }
  return isLinked || isAlone
    ? undefined
    : notice(`This node has no link to another node. ${staying}`, 'peers');
};

const clock: Check = (node) => {
  const { aheadMs, peers, isSure } = node.clock();
  if (aheadMs === undefined) return undefined;
  const names = peers.map((did) => nameOf(did, node.network.genesis));
  const text = clockText({ aheadMs, peers: names, sure: isSure });
  // No command of the kit sets a clock.
  return { text: `${text[0]!.toUpperCase()}${text.slice(1)}.` };
};

const disputes: Check = (node, { council }) => {
  const keys = node.council.keysOf(node.did);
  const open = ledgersOf(node)
    .flatMap((topic) => node.disputes(topic))
    .filter(
      ({ dispute, record }) =>
        stateOf(node, dispute) === 'open' && isObjection(record.body as DisputeBody),
    )
    .map(({ dispute }) => dispute);
  const own = open.filter(({ entry }) => {
    const { author, body } = node.judged(entry).record;
    const named = 'accounts' in body ? body.accounts.map(({ account }) => account) : [];
    return [author, ...named].some((did) => keys.includes(did));
  });
  const shown = council.isSteward ? open : own;
  if (shown.length === 0) return undefined;
  const payments = counted(new Set(shown.map(({ entry }) => entry)).size, 'payment', 'payments');
  const filers = namesOf(
    node,
    shown.map(({ filer }) => filer),
  );
  const whose = own.length === shown.length ? ' of your account' : '';
  return notice(
    `${filers} disputed ${payments}${whose}. A refund or a ruling of the stewards ends a dispute.`,
    'disputes',
  );
};

const splitVotes: Check = (_node, { council }) =>
  council.undecidable && council.isSteward
    ? notice(
        'The votes of the stewards are split. They decide nothing until they reopen the number.',
        'council status',
      )
    : undefined;

const newcomers: Check = (node, { council }) => {
  const count = council.isSteward ? openRequestCount(node) : 0;
  return count > 0 ? notice(requestsText(count), 'council waiting') : undefined;
};

const admission: Check = (node) => {
  const { newcomer } = newcomerView(node);
  if (!newcomer) return undefined;
  const advice =
    node.peers().length > 0
      ? 'You wait for admission, and see no payments until then. Read out'
      : 'No admission has reached this node, so it gets no payments. If you are not a member yet, read out';
  return { text: `${advice} your fingerprint to a steward: ${newcomer.fingerprint}` };
};

const quarantine: Check = (node, situation) => {
  // The notice about a fork already covers the records that it displaced.
  const forked = new Set([...keysIn(situation, 'undecided'), ...keysIn(situation, 'frozen')]);
  const { length } = node.quarantine.list().filter(({ author }) => !forked.has(author));
  if (length === 0) return undefined;
  return notice(
    `This node has put ${counted(length, 'record', 'records')} in quarantine.`,
    'quarantine list',
  );
};

const foreigners: Check = (node) => {
  const { length } = node.foreigners();
  if (length === 0) return undefined;
  return notice(
    `${counted(length, 'node nearby uses', 'nodes nearby use')} another network or another transport, so no link is possible.`,
    'peers',
  );
};

const lags: Check = (node) => {
  const peers = node.lags().map(({ peer }) => peer);
  return peers.length > 0
    ? notice(
        `For a while, this node has held other records than ${namesOf(node, peers)}.`,
        'compare',
      )
    : undefined;
};

const lostLinks: Check = (node, { lost }) =>
  lost.length > 0 && hasLink(node)
    ? notice(
        `This node has lost its link to ${namesOf(node, lost)}. Its other links are open.`,
        'peers',
      )
    : undefined;

const CHECKS = [
  replaced,
  signing,
  lostRecords,
  ownLayers,
  // The notice about a vote comes before the one about its fork, so that a steward does not mistake the payments that
  // count at present for the result of her vote.
  fromKeys('forkVotes'),
  fromKeys('forks'),
  freezes,
  ownFork,
  fromKeys('unmoved'),
  stoppedCouncil,
  restoredSteward,
  splitVotes,
  links,
  admission,
  clock,
  disputes,
  fromKeys('otherVotes'),
  newcomers,
  quarantine,
  lags,
  foreigners,
  lostLinks,
];

/**
 * The notices, the most urgent first. Their commands lack the words `data DIR`, which name the node's data directory.
 */
export const attentionOf = (node: Node, situation: Situation): readonly Notice[] =>
  CHECKS.flatMap((check) => check(node, situation) ?? []);
