/** Reminds a steward of the proposals that wait for their vote. A running node prints each of them once. */
import type { OpenProposal } from '#contracts/certificates.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { nameOf } from '../shared/people.ts';
import { short } from '../shared/phrases.ts';
import { gist } from './gist.ts';
import { leftToPerson } from './votes.ts';

/** Proposals of others for which this node does not vote by itself. */
const waitingHere = (node: Node): readonly OpenProposal[] =>
  leftToPerson(node.council.view()).filter(({ record }) => record.author !== node.did);

const proposes = (node: Node, { record }: OpenProposal): string =>
  `${nameOf(record.author, node.network.genesis)} proposes: ${gist(node, record.body.decision)}`;

const wayToVote = ({ record }: OpenProposal): string =>
  `npm run node council vote ${short(record.id)}`;

/** Makes a function that returns the reminders that are new since its last call. */
export const createCalls = (node: Node): (() => readonly string[]) => {
  const told = new Set<RecordId>();
  return () => {
    const waiting = waitingHere(node).filter(({ record }) => !told.has(record.id));
    for (const { record } of waiting) told.add(record.id);
    return waiting.map((each) => `${proposes(node, each)}. To vote: ${wayToVote(each)}`);
  };
};
