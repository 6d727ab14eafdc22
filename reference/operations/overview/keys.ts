/**
 * Makes the notices (problems that need attention) in a node's overview about forks, replaced keys and votes. This
 * reads whole chains, so it is done again only after a change.
 */
import type { CouncilView, OpenProposal } from '#contracts/certificates.ts';
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { Notice } from '#reference/picture/live/scene.ts';
import { listed } from '#reference/picture/sentences.ts';
import { counted, printable } from '#reference/terminal/printable.ts';
import { gist } from '../council/gist.ts';
import { leftToPerson } from '../council/votes.ts';
import { effectOfFork } from '../credit/branches.ts';
import { needsDecision, type ForkedKey } from '../credit/forks.ts';
import { unmovedFor } from '../credit/unmoved.ts';
import { paymentPhrases } from '../payments/in-words.ts';
import { nameOf } from '../shared/people.ts';
import { unitOf, unitText } from '../shared/units.ts';

/** At most this many items of each kind get a notice. The command of a notice lists the others. */
const NOTICES_MAX = 3;

export interface KeyNotices {
  /** The proposals that wait for this steward and decide a fork. */
  readonly forkVotes: readonly Notice[];
  readonly otherVotes: readonly Notice[];
  readonly forks: readonly Notice[];
  readonly unmoved: readonly Notice[];
}

/**
 * A notice for each of the first items, and one that counts the others. `words` follow `npm run node` in its command.
 */
const noticesOf = <Item>(
  items: readonly Item[],
  textOf: (item: Item) => string,
  words: string,
  [one, many]: readonly [one: string, many: string],
): readonly Notice[] => {
  const more = items.length - NOTICES_MAX;
  return [
    ...items.slice(0, NOTICES_MAX).map((item) => printable(textOf(item))),
    ...(more > 0 ? [`${counted(more, `more ${one}`, `more ${many}`)}.`] : []),
  ].map((text) => ({ text, command: `npm run node ${words}` }));
};

const voteNotices = (node: Node, proposals: readonly OpenProposal[]): readonly Notice[] =>
  noticesOf(
    proposals,
    ({ record: { author, body } }) =>
      `A proposal of ${nameOf(author, node.network.genesis)} waits for your vote as a steward: ${gist(node, body.decision)}.`,
    'council status',
    ['proposal waits for your vote', 'proposals wait for your vote'],
  );

const forkNotices = (node: Node, forked: readonly ForkedKey[]): readonly Notice[] =>
  noticesOf(
    forked.filter(({ state }) => state === 'undecided'),
    ({ did, topic, forks }) => {
      const { genesis } = node.network;
      const currency = genesis.currencies.find(({ name }) => ledgerTopic(name) === topic)!;
      const effect = effectOfFork(
        node,
        forks.find((each) => needsDecision(node, each))!,
      );
      return `${nameOf(did, genesis)} signed two entries with the same number. Their later payments in ${unitText(unitOf(currency))} do not count until the stewards decide. For now, ${effect}.`;
    },
    'ledger conflicts',
    ['fork is undecided', 'forks are undecided'],
  );

const unmovedNotices = (node: Node): readonly Notice[] =>
  noticesOf(
    unmovedFor(node),
    ({ replacement, currency, records }) => {
      const name = nameOf(node.council.successorOf(replacement.replaces)!, node.network.genesis);
      const paid = listed(paymentPhrases(node, currency, records));
      return `${name}'s replaced key has paid ${paid}, and that debt has not moved to the new key. Such a payment counts, but a stranger may have the old key.`;
    },
    'council status',
    ['replaced key has paid', 'replaced keys have paid'],
  );

/** Makes a function that returns the notices, and makes them again only if a ledger or the council has changed. */
export const createKeyNotices = (
  node: Node,
): ((council: CouncilView, forked: readonly ForkedKey[]) => KeyNotices) => {
  let last: { readonly version: string; readonly notices: KeyNotices } | undefined;
  return (council, forked) => {
    const waiting = leftToPerson(council);
    const version = [
      council.certified,
      council.accepted,
      waiting.map(({ record }) => record.id),
      node.network.genesis.currencies.map(({ name }) => node.knowledge(ledgerTopic(name)).heads()),
    ].join(' ');
    if (last?.version !== version) {
      const deciding = waiting.filter(({ abstention }) => abstention?.why === 'decides_a_fork');
      const others = waiting.filter((each) => !deciding.includes(each));
      const notices = {
        forkVotes: voteNotices(node, deciding),
        otherVotes: voteNotices(node, others),
        forks: forkNotices(node, forked),
        unmoved: unmovedNotices(node),
      };
      last = { version, notices };
    }
    return last.notices;
  };
};
