/** How people are told whom this node found, whom it did not find, and what to do then. */
import { existsSync } from 'node:fs';
import type { Genesis } from '#contracts/genesis.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { homeAt, type Home } from '#reference/daemon/home/home.ts';
import { quoted } from '#reference/terminal/text.ts';
import { parseAddress, type HostPort } from '#reference/host/transport/address.ts';
import { nameOf } from '../shared/people.ts';
import { short } from '../shared/phrases.ts';

/** Where a linked or met node can be dialled. Nobody listens at the port from which a node dials. */
export const dialledAt = ({ address, side }: Pick<Foreigner, 'address' | 'side'>): string =>
  side === 'dialler' ? address : (parseAddress(address)?.host ?? address);

/** A node that cannot be a peer, with a name in place of its key if the own network has one for it. */
export const foreignView = ({ did, proven, network, ...place }: Foreigner, genesis: Genesis) => ({
  peer: nameOf(did, genesis),
  proven,
  address: dialledAt(place),
  /** null if the node speaks another transport. */
  network: network ?? null,
});
export type ForeignView = ReturnType<typeof foreignView>;

/** Only an address over WebTransport has a certificate. */
const unlikeLine = (peer: string, { host, certificate }: HostPort): string => {
  const [theirs, ours] = certificate ? ['WebTransport', 'QUIC'] : ['QUIC', 'WebTransport'];
  return `${peer} at ${host} uses ${theirs}, and this node uses ${ours}: start both with one transport`;
};

export const foreignLine = ({ peer, proven, address, network }: ForeignView): string =>
  network === null
    ? unlikeLine(peer, parseAddress(address) ?? { host: address, port: 0 })
    : `${peer}${proven ? '' : ' (not proven)'} at ${address} is in another network, ${short(network)}`;

/** Lines about nodes of other networks. After these, only their number is said. */
const FOREIGN_LINES_MAX = 8;

export const foreignLines = (foreign: readonly ForeignView[]): readonly string[] => {
  const more = foreign.length - FOREIGN_LINES_MAX;
  return [
    ...foreign.slice(0, FOREIGN_LINES_MAX).map(foreignLine),
    ...(more > 0 ? [`and ${more} more nodes that cannot be linked`] : []),
  ];
};

/** Whether the own network has a name for a node. */
const isMember = ({ peer }: ForeignView): boolean => !peer.startsWith('...');

/**
 * The node that decides what to do: members who founded another network by mistake, and nobody else with them; or one of
 * the network with the lowest id.
 */
const decisive = (foreign: readonly ForeignView[]): ForeignView | undefined => {
  const others = foreign.filter(({ network }) => network !== null);
  const withStrangers = new Set(
    others.filter((each) => !isMember(each)).map(({ network }) => network),
  );
  return (
    others.find(({ network }) => !withStrangers.has(network)) ??
    others.toSorted((left, right) => (left.network! < right.network! ? -1 : 1))[0]
  );
};

/** A name for a new folder in the working folder. */
const freeFolder = (): string => {
  for (let count = 1; ; count += 1) {
    const name = count === 1 ? 'joined' : `joined${count}`;
    if (!existsSync(name)) return name;
  }
};

const IF_MEANT = '  If these are meant to be two cooperatives, ignore the next lines.';

/**
 * What the owner of this node does about nodes of other networks; nothing if there are none.
 *
 * The network with the lower id stays, so everybody reads the same decision without a message. There is one exception: a
 * member who is alone in another network comes back. The other side cannot know that, so the two owners tell each other.
 */
export const joiningLines = (
  foreign: readonly ForeignView[],
  own: { readonly name: string; readonly id: string },
  home: Home,
): readonly string[] => {
  const foreigner = decisive(foreign);
  if (!foreigner) return [];
  const { peer } = foreigner;
  const network = foreigner.network!;
  const isLower = own.id < network;
  const isOurs = foreign.every((each) => each.network !== network || isMember(each));
  const ours = `${own.name} (${short(own.id)})`;
  if (!isLower && !isOurs) {
    const folder = freeFolder();
    return [
      IF_MEANT,
      '  Nodes link only within one network. The lower id stays, and that is theirs.',
      `  So everybody in ${ours} joins theirs. Stop this node,`,
      '  put their network.json into this folder, and type:',
      `    mkdir ${folder}`,
      `    ${process.platform === 'win32' ? 'copy' : 'cp'} ${quoted(home.keyPath)} ${folder}`,
      `    npm run node join network.json data ${folder}`,
      `    npm run node start data ${folder}`,
    ];
  }
  const [whom, theySay] = isOurs ? [peer, `${peer} says`] : ['them', 'they say'];
  return [
    ...(isOurs
      ? [`  ${peer} is a member of your network, ${ours}.`, `  So you stay, and ${peer} joins it.`]
      : [
          IF_MEANT,
          '  Nodes link only within one network. The lower id stays, and that is yours.',
          `  So you stay, and they join ${ours}.`,
        ]),
    `  Send ${whom} this file: ${quoted(home.networkPath)}`,
    ...(isLower === isOurs
      ? []
      : [
          `  If ${theySay} that you are a member there, join that one.`,
          '  The commands: "Nodes that do not link" in modules/manual/running.md',
        ]),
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

/** Reasons after which the address may be a wrong one. */
export const NO_ANSWER = 'no answer';
export const NOBODY_THERE = 'connection refused';

/** What the system says, and what people say. */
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

/** What stops a link although both nodes run. */
export const SEPARATED = [
  'If that does not help, the Wi-Fi may keep its users apart, as guest Wi-Fi does.',
  'Then use another network, such as the hotspot of a phone.',
];

/** The words that choose a home, unless it is the usual one and the environment names no other. */
export const dataWords = ({ directory }: Home): string =>
  ['.murmuration', undefined].every((usual) => homeAt(usual).directory === directory)
    ? ''
    : ` data ${quoted(directory)}`;

/** How to link two nodes by hand. Others can dial this one at `addresses`. */
export const dialLines = (addresses: readonly string[], home: Home): readonly string[] => {
  const isUsual = dataWords(home) === '';
  return [
    'To link by hand, type this where the other node runs:',
    ...addresses.map(
      (each) => `    npm run node dial ${quoted(each)}${isUsual ? '' : ' data DIR'}`,
    ),
    ...(isUsual ? [] : ['In place of DIR, type the data directory of the node there.']),
    ...SEPARATED,
  ];
};
