/**
 * The parts of a node's answers and events that report on connections: nodes of other networks, the search for peers,
 * and failed dials.
 */
import type { Genesis } from '#contracts/genesis.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { parseAddress, type HostPort } from '#reference/host/transport/address.ts';
import { nameOf } from '../shared/people.ts';
import { short } from '../shared/phrases.ts';

/** The address of another node. If that node dialled this one, the port is left out, because nobody listens on it. */
export const dialledAt = ({ address, side }: Pick<Foreigner, 'address' | 'side'>): string =>
  side === 'dialler' ? address : (parseAddress(address)?.host ?? address);

/** Describes a node that cannot be a peer, with a name in place of its key if this node's network has one for it. */
export const foreignView = ({ did, proven, network, ...place }: Foreigner, genesis: Genesis) => ({
  peer: nameOf(did, genesis),
  proven,
  address: dialledAt(place),
  /** The other node's network, or null if it uses another transport. */
  network: network ?? null,
});
export type ForeignView = ReturnType<typeof foreignView>;

/** The line about a node that uses the other transport. Only a WebTransport address has a certificate. */
const unlikeLine = (peer: string, { host, certificate }: HostPort): string => {
  const [theirs, ours] = certificate ? ['WebTransport', 'QUIC'] : ['QUIC', 'WebTransport'];
  return `${peer} at ${host} uses ${theirs}, and this node uses ${ours}: start both with one transport`;
};

export const foreignLine = ({ peer, proven, address, network }: ForeignView): string =>
  network === null
    ? unlikeLine(peer, parseAddress(address) ?? { host: address, port: 0 })
    : `${peer}${proven ? '' : ' (not proven)'} at ${address} is in another network, ${short(network)}`;

/** At most this many nodes of other networks get a line. The others are only counted. */
const FOREIGN_LINES_MAX = 8;

export const foreignLines = (foreign: readonly ForeignView[]): readonly string[] => {
  const more = foreign.length - FOREIGN_LINES_MAX;
  return [
    ...foreign.slice(0, FOREIGN_LINES_MAX).map(foreignLine),
    ...(more > 0 ? [`and ${more} more nodes that cannot be linked`] : []),
  ];
};

export const searchLine = ({
  places,
  reason,
}: {
  readonly places: readonly string[];
  readonly reason?: string | null | undefined;
}): string =>
  reason === undefined || reason === null
    ? ['looks for peers by mDNS', places.join(' and ')]
        .filter((each) => each !== '')
        .join(', from ')
    : `no mDNS: ${reason}`;

/** These two reasons suggest that the address may be wrong. */
export const NO_ANSWER = 'no answer';
export const NOBODY_THERE = 'connection refused';

/** Patterns of system errors, each with its text for people. */
const REASONS: readonly (readonly [RegExp, string])[] = [
  [/ECONNREFUSED/, NOBODY_THERE],
  [/ENOTFOUND/, 'no such name'],
  [/EAI_AGAIN/, 'the name cannot be looked up'],
  [/ENETUNREACH|EHOSTUNREACH/, 'this computer has no route to it'],
  [/^no answer from/, NO_ANSWER],
];

/** Why a dial led to no link. */
export const reasonText = (reason: string): string =>
  REASONS.find(([pattern]) => pattern.test(reason))?.[1] ?? reason;

export const noLinkLine = (address: string, reason: string): string =>
  `no link with ${address} yet: ${reason}`;
