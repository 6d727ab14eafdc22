/**
 * The commands that set up a data directory (a `Home`): `node init` makes a key and can found a network,
 * `node passphrase` encrypts the key, and `node claim` lets a copied or damaged directory sign again.
 */
import { Fault } from '#contracts/faults.ts';
import { accepted } from '#contracts/outcome.ts';
import { ask } from '#reference/daemon/ask.ts';
import type { Founded } from '#reference/daemon/founding/membership.ts';
import type { Sealed } from '#reference/daemon/home/seal.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { pairs, quoted } from '#reference/terminal/text.ts';
import type { OptionSpec } from '#reference/terminal/words.ts';
import { backingUp } from './backup/advice.ts';
import { show, subcommand } from './subcommand.ts';

export const sealedWord: OptionSpec = {
  sealed: { summary: 'encrypts the new key with a passphrase' },
};

/** This option changes only the commands that are suggested to the user: see `advisingWith`. */
export const withWord: OptionSpec = {
  with: {
    value: 'mine|LAYER,...',
    summary: 'only adds "with ..." to the printed "start" command',
    mayBeValue: true,
  },
};

const foundingWords: OptionSpec = {
  name: { value: 'NAME', summary: 'your name in the cooperative', byDefault: 'founder' },
  members: {
    value: 'NAME=DID,...|FILE',
    summary: 'the other members; a FILE has one in each line',
  },
  stewards: {
    value: 'NAME,...',
    summary: 'the members who vote on certificates',
    byDefault: 'you',
  },
  quorum: { value: 'N', summary: 'votes for a certificate', byDefault: 'the fewest that are safe' },
  currency: { value: 'NAME,...', summary: 'the currencies, such as hours,€', byDefault: 'hours' },
  decimals: { value: 'N,...', summary: 'digits after the point', byDefault: '2' },
  baseline: {
    value: 'AMOUNT,...',
    summary: 'the credit limit of a member at the start',
    byDefault: '100',
  },
  cap: { value: 'AMOUNT,...', summary: 'the highest credit limit of a member', byDefault: '1000' },
};

/** What a steward types for somebody who joined later. */
export const proposing = (did: string, name = 'NAME'): string =>
  `npm run node council propose member ${did} name ${quoted(name)}`;

export const copiedKeyLine = (directory: string): string =>
  `this key was not made in this directory, and may have signed before. So your node signs nothing until a peer has answered. If the key has signed nothing in this network: npm run node claim data ${quoted(directory)}`;

const printFounded = (
  { spelled = [], unnamed = [], isKeyCopied, ...made }: Founded,
  isOnlySteward: boolean,
): readonly string[] => {
  const data = quoted(made.directory);
  if (made.network === undefined) {
    return [
      ...pairs(made),
      `next: send the DID (your public id) to the founder of your cooperative, or create one: npm run node init data ${data} network NAME`,
    ];
  }
  return [
    ...pairs(made),
    ...(spelled.length > 0
      ? [
          `network.json has only letters from A to Z. Your node tells the others how to write ${someOf(spelled)}`,
        ]
      : []),
    ...(unnamed.length > 0
      ? [
          `network.json has no name for ${someOf(unnamed.map(({ name }) => name))}. The stewards vote on that. When your node runs, type:`,
          ...unnamed.map(({ account, name }) => `  ${proposing(account, name)} data ${data}`),
        ]
      : []),
    ...(isKeyCopied ? [copiedKeyLine(made.directory)] : []),
    ...(isOnlySteward
      ? [
          'you are the only steward: without this key, no decision can ever be made again',
          `make a backup, and store it on another machine: ${backingUp(made.directory)}`,
        ]
      : []),
    `next: start your node: npm run node start data ${data}`,
    `to let the others join, send them what this prints: npm run node invite data ${data}`,
  ];
};

export const init = subcommand({
  summary: 'creates a key, and optionally a cooperative',
  words: {
    network: { value: 'NAME', summary: 'founds a cooperative with this name' },
    ...foundingWords,
    ...sealedWord,
    ...withWord,
  },
  async run(home, args) {
    const { values } = args;
    const idle = Object.keys(foundingWords).find((word) => values.has(word));
    if (!values.has('network') && idle !== undefined) {
      throw new Fault('usage', `"${idle}" is for founding a network: add "network NAME"`);
    }
    // Somebody has copied the placeholder from a message. It would become the network's name permanently.
    if (values.get('network') === 'NAME') {
      throw new Fault('usage', 'network: type the name of your cooperative in place of NAME');
    }
    // An empty list may come from an empty shell variable.
    if (values.has('members') && /^[\s,;]*$/.test(values.get('members') ?? '')) {
      printWarning('"members" lists nobody, so you are the only member');
    }
    const membership = await import('#reference/daemon/founding/membership.ts');
    const founded = await membership.init(home, values);
    const isOnlySteward = await membership.isOnlySteward(home, founded);
    return show(accepted(founded), args, (shown) => printFounded(shown, isOnlySteward));
  },
});

const printSealed = ({ did, directory, wasSealed }: Sealed): readonly string[] => [
  ...pairs({ did, directory }),
  wasSealed ? 'The key has its new passphrase.' : 'The key is now sealed with your passphrase.',
  'A running node goes on, and needs this passphrase at its next start. For a service, put it in the file that MURMURATION_PASSPHRASE_FILE names.',
  wasSealed
    ? 'Older backups keep the old passphrase. Delete them after you have made a new one.'
    : 'Older backups keep the unencrypted key, unless you made them with "sealed". Delete them after you have made a new one.',
  `next: ${backingUp(directory)}`,
];

export const passphrase = subcommand({
  summary: 'encrypts the key, or changes its passphrase',
  // Extra arguments are refused in `run`, because the usual refusal would print a passphrase that was typed there.
  restMax: 64,
  async run(home, args) {
    if (args.rest.length > 0) {
      throw new Fault(
        'usage',
        'passphrase: expected only "data DIR" or "json". The command asks for the passphrase, because other users can read a command line',
      );
    }
    const { sealKey } = await import('#reference/daemon/home/seal.ts');
    return show(accepted(await sealKey(home)), args, printSealed);
  },
});

/** With `claim`, the owner declares that this directory is the one that signs with its key. */
export const claim = subcommand({
  summary: 'lets a copied or damaged directory sign again',
  words: { anyway: { summary: 'accepts the risk of a fork', mayBeValue: true } },
  restMax: 1,
  async run(home, args) {
    const [word] = args.rest;
    if (word !== undefined) {
      throw new Fault('usage', `claim: expected anyway or nothing, got ${word}`);
    }
    const answer = await ask(home, 'home.claim', { anyway: args.values.has('anyway') });
    const next = `npm run node claim anyway data ${quoted(home.directory)}`;
    if (!answer.ok && answer.status === 'claim_risky') {
      return show({ ...answer, reason: `${answer.reason}. To do it: ${next}` }, args);
    }
    return show(answer, args, ({ claimed }) => [
      claimed
        ? 'this directory signs again, with the records that it holds'
        : 'nothing is missing, and this directory signs already: there is nothing to claim',
    ]);
  },
});
