/**
 * Own records: everything that is signed with the key of this node.
 *
 *   statements.ts     what people can sign: payments, disputes, notes, attestations
 *   publisher.ts      signs when all own records are known, and answers when the record is durable
 *   author.ts         makes and signs the record, if the own ledger accepts it
 *   links.ts          which records the next own record names
 *   timestamps.ts     its date, also if the clock of this computer is ahead
 *   own-chain.ts      waits for what linked peers know of the own records, before the first signature
 *   signing-guard.ts  a copied or damaged home signs nothing before it knows what the key has signed
 *   attestations.ts   whom members trust: what this node signs, and what others sign
 *   contest.ts        a dispute that every node accepts
 *   freezing.ts       the owner of a stolen key stops the account
 *   ../steward/       proposals and votes of a steward
 */
import { COUNCIL_TOPIC, type NodeCouncil } from '#contracts/certificates.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { AutomaticVotes } from '../steward/automatic-votes.ts';
import { createSteward } from '../steward/steward.ts';
import type { Memory } from '../startup.ts';
import type { NodeOptions } from '../options.ts';
import type { Stack } from '../stack.ts';
import type { Output } from '../output.ts';
import { createClocks, type Clocks } from '../peers/clocks.ts';
import { createAuthor, type Author } from './author.ts';
import { createContests } from './contest.ts';
import { createDating } from './timestamps.ts';
import { createFreezing } from './freezing.ts';
import { createGuard, type Guard } from './signing-guard.ts';
import { createOwnChain, type OwnChain } from './own-chain.ts';
import { createPublisher, type Publish } from './publisher.ts';
import { createStatements, type Statements } from './statements.ts';

export interface Own {
  readonly guard: Guard;
  readonly clocks: Clocks;
  readonly ownChain: OwnChain;
  readonly author: Author;
  readonly publish: Publish;
  readonly statements: Statements;
  readonly freeze: Node['freeze'];
  readonly steward: NodeCouncil & Pick<AutomaticVotes, 'start' | 'stop'>;
}

export const createOwn = (
  { host, network, signer, settings }: NodeOptions,
  stack: Stack,
  { gossips, attestations }: Memory,
  { home, performer, peers, sending, telling, pointKeeper }: Output,
): Own => {
  const { ledger, council, store, trust } = stack;
  const self = signer.did;
  const isStranger = (peer: Did): boolean => trust.classOf(peer) === 'Isolated';
  const clocks = createClocks({ host, isStranger, tell: telling.tell });
  const { read } = store;
  const dating = createDating(host, clocks, read);
  const given = { ...stack, self, host, network, signer, gossips, read, peers, dating };

  const guard = createGuard({
    ...given,
    home,
    send: sending.send,
    tell: telling.tell,
    pullBytesMax: settings.gossip.pullBytesMax,
  });
  const ownChain = createOwnChain({
    ...given,
    lengthOf: (topic) => gossips.get(topic)?.knowledge.clock().get(self) ?? 0,
    needsWitness: (topic) => topic === COUNCIL_TOPIC && council.chain.office.stewards.length > 1,
    isAsking: guard.isAsking,
  });
  const author = createAuthor({ ...given, ownTip: store.ownTip });
  const { whenOwnChecked } = pointKeeper;
  const publish = createPublisher(whenOwnChecked, ownChain, guard, performer.perform);
  const contests = createContests(author, publish, ledger, self, council.succession.keysOf);
  const steward = createSteward({
    ...given,
    author,
    publish,
    contest: contests.contest,
    genesis: network.genesis,
    settings: settings.council,
    isWitnessed: () =>
      ownChain.isWitnessed(COUNCIL_TOPIC) && (gossips.get(COUNCIL_TOPIC)?.waiting().own ?? 0) === 0,
  });
  return {
    guard,
    clocks,
    ownChain,
    author,
    publish,
    statements: createStatements(author, attestations, publish, contests),
    freeze: createFreezing({ ...given, whenOwnChecked, performed: performer.performed }),
    steward,
  };
};
