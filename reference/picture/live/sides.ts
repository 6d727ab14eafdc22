/** Pure functions that group the nodes of the live page into the sides of a partition, and make the page's headline. */
import { listed } from '../sentences.ts';
import type { Overview } from './scene.ts';

/** Nodes between which entries can travel, directly or through other nodes of the side. It has at least one node. */
export type Side = readonly Overview[];

/** The heading of a page, and one more sentence. */
export interface Headline {
  readonly tone: 'good' | 'parted' | 'plain';
  readonly title: string;
  readonly text: string;
}

export const namesOf = (nodes: readonly { readonly name: string }[]): readonly string[] =>
  nodes.map(({ name }) => name);

const isOpenTo = ({ links }: Overview, other: Overview): boolean =>
  links.items.some(({ name, state }) => name === other.name && state === 'open');

/** Whether the operator of this node has cut a link. */
export const isCutting = ({ links }: Overview): boolean =>
  links.items.some(({ state }) => state === 'cut');

/** Whether all these nodes hold the same entries. */
export const areAgreed = (nodes: readonly Overview[]): boolean =>
  nodes.every(({ fingerprint }) => fingerprint === nodes[0]!.fingerprint);

/** The sides, in the order of their first nodes. A link counts if both of its ends report it as open. */
export const sidesOf = (nodes: readonly Overview[]): readonly Side[] => {
  const [first] = nodes;
  if (!first) return [];
  const reached = new Set([first]);
  for (const node of reached) {
    for (const other of nodes)
      if (isOpenTo(node, other) && isOpenTo(other, node)) reached.add(other);
  }
  const rest = nodes.filter((node) => !reached.has(node));
  return [nodes.filter((node) => reached.has(node)), ...sidesOf(rest)];
};

const headlineOfNode = ({ name, network, links }: Overview): Headline => {
  const open = links.items.filter(({ state }) => state === 'open');
  const count = open.length + links.count - links.items.length;
  const peers = count > 4 ? `${count} other nodes` : listed(namesOf(open));
  const text = `The node of ${name} ${count === 0 ? 'has no open link' : `is linked with ${peers}`}.`;
  return { tone: 'plain', title: network, text };
};

/** A sentence about the first account whose balance is not the same on all nodes, if there is one. */
const differenceOf = (nodes: readonly Overview[]): string | undefined => {
  for (const { did, name } of nodes[0]!.people.items) {
    const seen = nodes.flatMap(({ name: node, people }) =>
      people.items.filter((each) => each.did === did).map(({ balance }) => ({ node, balance })),
    );
    if (seen.every(({ balance }) => balance === seen[0]!.balance)) continue;
    const shown = seen.map(({ node, balance }) => `${node} shows ${balance}`);
    return `For the account of ${name}, ${listed(shown)}.`;
  }
  return undefined;
};

/** The headline for these nodes. With several nodes, the second sentence names the next thing to try. */
export const headlineOf = (nodes: readonly Overview[]): Headline => {
  if (nodes.length === 1) return headlineOfNode(nodes[0]!);
  const parts = sidesOf(nodes).length;
  const isAgreed = areAgreed(nodes);
  if (parts > 1 && !nodes.some(isCutting)) {
    const text = 'No link is cut. When a link opens, its two nodes compare what they hold.';
    return { tone: 'plain', title: 'The nodes dial each other', text };
  }
  if (parts > 1) {
    return {
      tone: 'parted',
      title: `The network is cut in ${parts === 2 ? 'two' : `${parts} parts`}`,
      text: isAgreed
        ? 'No node waits for permission, so every side can still pay. Try it.'
        : 'The sides hold different entries. Heal the cut, and they exchange them.',
    };
  }
  if (!isAgreed) {
    const text = 'Each node passes new entries on to the others.';
    return { tone: 'plain', title: 'Entries are on their way', text };
  }
  // A learner's layers can derive other balances from the same entries.
  const difference = nodes.some(({ layers }) => layers) && differenceOf(nodes);
  if (difference) {
    return { tone: 'parted', title: 'The same entries, but different balances', text: difference };
  }
  return {
    tone: 'good',
    title: `${nodes.length === 2 ? 'Both' : `All ${nodes.length}`} nodes agree`,
    text: 'No node is the leader. Make a payment, or cut the network in two.',
  };
};
