/**
 * The advice that `node` commands print when a node does not connect to others: join another network, or dial by hand.
 */
import { existsSync } from 'node:fs';
import { dataWords, type Home } from '#reference/daemon/home/home.ts';
import type { ForeignView } from '#reference/operations/network/link-reports.ts';
import { short } from '#reference/operations/shared/phrases.ts';
import { quoted } from '#reference/terminal/text.ts';

/** Whether this node's network has a name for the foreign node. */
const isMember = ({ peer }: ForeignView): boolean => !peer.startsWith('...');

/**
 * The foreign node that the advice is about. A network in which only our own members were seen comes first, because
 * they founded it by mistake. Otherwise it is a node of the network with the lowest id.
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
 * The advice about nodes of other networks, or nothing if there are none.
 *
 * The network with the lower id stays, so both sides reach the same decision without a message. There is one exception:
 * a member who is alone in another network comes back. That member's node cannot know this, so the two owners must tell
 * each other.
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

/** What stops a link although both nodes run. */
export const SEPARATED = [
  'If that does not help, the Wi-Fi may keep its users apart, as guest Wi-Fi does.',
  'Then use another network, such as the hotspot of a phone.',
];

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
