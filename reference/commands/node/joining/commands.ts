/**
 * The commands for joining a cooperative: `node invite`, `node join` and `node council waiting`. The steps:
 *
 *   invite.ts                       a member makes an invitation (`daemon/joining/invitation.ts`), the same for all
 *   join.ts                         the newcomer gets a key, the founding document, and addresses to dial
 *   operations/joining/requests.ts  at its start, the new node publishes the name that its owner asks for
 *   operations/joining/waiting.ts   a steward sees it, and proposes the key by its fingerprint
 */
import { Fault } from '#contracts/faults.ts';
import { accepted } from '#contracts/outcome.ts';
import { readControl } from '#reference/daemon/serving/client.ts';
import { transportOf } from '#reference/daemon/transports.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { printError, printWarning } from '#reference/terminal/print.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import { pairs, printable, quoted } from '#reference/terminal/text.ts';
import { listed, nearest } from '#reference/terminal/words.ts';
import { copiedKeyLine, proposing, sealedWord, withWord } from '../home.ts';
import { question, show, showJson, subcommand, type Subcommand } from '../subcommand.ts';
import type { Invited } from './invite.ts';
import type { Joined } from './join.ts';
import { waitingLines } from './lines.ts';

const isWebTransport = (addresses: readonly string[]): boolean =>
  addresses.some((address) => transportOf(address) === 'webtransport');

/** The `start` command to suggest, with the transport of these addresses. All nodes of a network use one transport. */
const starting = (addresses: readonly string[]): string =>
  `npm run node start${isWebTransport(addresses) ? ' transport webtransport' : ''}`;

const invitedLines = ({ file, replaced, addresses, running }: Invited): readonly string[] => [
  ...(file === null ? [] : replacedLinesOf({ file, replaced })),
  file === null
    ? 'Send the line above to the newcomers. Each types: npm run node join INVITATION name NAME'
    : 'The invitation is in this file. Send it to the newcomers. Each types: npm run node join FILE name NAME',
  'It shows the founding members and their limits. It holds no key, and a newcomer reads no payment until a steward admits her.',
  `Their nodes will dial ${addresses.join(' and ')}.`,
  ...(isWebTransport(addresses)
    ? [
        'Over WebTransport, the address changes when the node renews its certificate, about once a week. Without mDNS, everybody then needs a new invitation.',
      ]
    : []),
  running ? 'next: npm run node council waiting' : `next: ${starting(addresses)}`,
];

export const invite = subcommand({
  summary: 'prints an invitation that any newcomer can use',
  words: {
    address: {
      value: 'HOST:PORT,...',
      summary: 'where they reach this node, such as a forwarded port',
      byDefault: 'its own addresses',
    },
    file: {
      value: 'FILE',
      summary: 'writes it to this file',
      byDefault: 'invitation.txt, if too long to print',
    },
    ...withWord,
  },
  async run(home, { values }) {
    const typed = values.has('address') ? listed(values.get('address')!) : undefined;
    const invited = await (await import('./invite.ts')).invite(home, typed, values.get('file'));
    if (values.has('json')) return showJson(accepted(invited));
    // Standard output has only what `join` takes, so that a script or the clipboard can get it.
    console.log(invited.invitation ?? printable(invited.file!));
    printError('');
    if (invited.addresses.every((each) => /^(?:127\.|localhost:|\[::1\])/.test(each))) {
      printWarning('only nodes on this computer can dial the address in this invitation');
    }
    for (const line of invitedLines(invited)) printError(printable(line));
    return EXIT.ok;
  },
});

const newcomerLines = ({ did, fingerprint, wishedName }: Joined): readonly string[] =>
  wishedName === null
    ? [
        'you are not a member yet, unless a steward has admitted you already. Only members see payments and balances, also their own',
        `to become a member, send your DID to a steward, who types: ${proposing(did)}`,
        'or let your node ask the stewards: type this "join" again, and add "name NAME"',
        `if you were a member and lost your key, the steward types: npm run node council propose replace NAME by ${did}`,
      ]
    : [
        `Until you are a member, your running node asks the stewards to admit you as ${wishedName}, and gets no payments or balances. Tell one of them your fingerprint: ${fingerprint}`,
        'If you were a member and lost your key, say that too, in person or by phone. The steward types: npm run node council propose replace NAME by FINGERPRINT',
      ];

const joinedLines = (joined: Joined, isRunning: boolean): readonly string[] => {
  const { did, created, network, name, you, directory, addresses } = joined;
  return [
    ...pairs({ did, created, network, name, you, directory, dials: addresses.join(', ') || null }),
    ...(joined.isMember ? [] : newcomerLines(joined)),
    ...(joined.isKeyCopied ? [copiedKeyLine(directory)] : []),
    ...(isRunning && (addresses.length > 0 || joined.wishedName !== null)
      ? ['your node uses this from its next start on. To end it first: npm run node stop']
      : []),
    `next: ${starting(addresses)} data ${quoted(directory)}`,
  ];
};

/**
 * The invitation or file name. A chat program may have split an invitation into several words, which are joined. Any
 * other extra word is refused.
 */
const sourceIn = (rest: readonly string[]): string => {
  const [, further] = rest;
  const isBroken = /^murmur\d[a-z2-7]+$/i.test(rest.slice(0, -1).join(''));
  if (further === undefined || isBroken) return rest.join('');
  const meant = nearest(further, Object.keys(join.words));
  throw new Fault(
    'usage',
    meant === undefined
      ? `unexpected argument "${further}". Your name follows the word "name", in quotes if it has spaces`
      : `unknown option "${further}"; did you mean "${meant}"?`,
  );
};

export const join: Subcommand = subcommand({
  usage: 'INVITATION|FILE',
  summary: 'joins a cooperative',
  restMin: 1,
  restMax: 64,
  words: {
    name: { value: 'NAME', summary: 'the name that you ask the stewards for', mayBeValue: true },
    ...sealedWord,
    ...withWord,
  },
  async run(home, args) {
    const wish = { name: args.values.get('name'), sealed: args.values.has('sealed') };
    const joined = await (await import('./join.ts')).join(home, sourceIn(args.rest), wish);
    const control = await readControl(home.controlPath).catch(() => undefined);
    return show(accepted(joined), args, (shown) => joinedLines(shown, control !== undefined));
  },
});

export const waiting = question({
  summary: 'lists the newcomers who wait for admission',
  method: 'council.waiting',
  print: waitingLines,
});
