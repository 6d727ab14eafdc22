/**
 * The command `node council`, for the decisions of the stewards (the members who vote on certificates): shows their
 * state, proposes, votes, withdraws and reopens, and exports or verifies a file of certificates.
 */
import { STEWARDS_MAX } from '#contracts/certificates.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import { accepted } from '#contracts/outcome.ts';
import { ask } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { checkOutput, textKind, writeOutput } from '#reference/host/output-file.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { short, toldTo } from '#reference/operations/shared/phrases.ts';
import { readNamedText } from '#reference/terminal/read-input.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import { counted, table } from '#reference/terminal/text.ts';
import { wholeNumber, type ParsedArgs } from '#reference/terminal/words.ts';
import { verify } from '../books/commands.ts';
import { waiting } from '../joining/commands.ts';
import { choice, show, subcommand } from '../subcommand.ts';
import type { Proven } from './certificate-file.ts';
import { propose } from './propose.ts';
import { printStatus } from './status-lines.ts';

const printVoted = ({ proposal, gist, notes }: ResultOf<'council.vote'>): readonly string[] => [
  `voted for ${short(proposal)}: ${gist}`,
  ...notes,
];

const vote = async (home: Home, args: ParsedArgs): Promise<number> => {
  const asked = { id: args.rest[0]!, anyway: args.values.has('anyway') };
  return show(await ask(home, 'council.vote', asked), args, printVoted);
};

const withdraw = async (home: Home, args: ParsedArgs): Promise<number> => {
  const answer = await ask(home, 'council.withdraw', { id: args.rest[0]! });
  return show(answer, args, ({ proposal, gist, peers, notes }) => [
    `withdrew ${short(proposal)}: ${gist}; ${toldTo(peers)}`,
    ...notes,
  ]);
};

const printReopened = ({
  number,
  needed,
  agreed,
  risks,
}: ResultOf<'council.reopen'>): readonly string[] => [
  `agreed to reopen number ${number}: ${agreed.join(', ')}`,
  agreed.length < needed
    ? `it takes ${needed}: the other stewards type the same command`
    : 'that is enough. "npm run node council status" shows what the number waits for',
  ...risks,
];

const reopen = async (home: Home, args: ParsedArgs): Promise<number> => {
  const asked = {
    anyway: args.values.has('anyway'),
    ...(args.values.has('quorum') && { quorum: wholeNumber(args, 'quorum', 1, [1, STEWARDS_MAX]) }),
  };
  const answer = await ask(home, 'council.reopen', asked);
  return show(answer, args, printReopened);
};

const EXPORT = textKind('an export of certificates', /^\{\s*"kind":\s*"icn\/certificates\/1"/);

const exportTo = async (home: Home, args: ParsedArgs): Promise<number> => {
  const file = args.rest[0]!;
  checkOutput(file, EXPORT);
  const chain = await ask(home, 'council.export');
  if (!chain.ok) return show(chain, args);
  const replaced = writeOutput(file, EXPORT, `${JSON.stringify(chain.value, null, 1)}\n`);
  return show(
    accepted({ file, certificates: chain.value.certificates.length, replaced }),
    args,
    (written) => [
      `${counted(written.certificates, 'certificate', 'certificates')} to ${written.file}`,
      ...replacedLinesOf(written),
    ],
  );
};

/** The size limit of a file of certificates. */
const FILE_BYTES_MAX = 268_435_456;

const printProven = ({ certificates, stewards, quorum }: Proven): readonly string[] => [
  ...(certificates.length > 0
    ? table(
        ['number', 'kind', 'votes', 'certificate'],
        certificates.map(({ number, kind, votes, id }) => [number, kind, votes, id]),
      )
    : []),
  `${counted(certificates.length, 'certificate', 'certificates')}: every signature, link and quorum; ${quorum} of ${stewards.length} stewards decide now`,
  'to check the roots against the entries, find a node that holds them, and type "npm run node verify" there',
];

/** Needs neither a node nor its store: the founding document is enough. */
const verifyFile = async (home: Home, args: ParsedArgs): Promise<number> => {
  const file = args.rest[0]!;
  const bytes = await readNamedText(file, FILE_BYTES_MAX).catch((error: unknown) => {
    throw new Fault(
      'usage',
      `${file}: ${messageOf(error)}. Expected a file that "council export" wrote`,
    );
  });
  const { readHomeNetwork } = await import('#reference/daemon/home/key-and-genesis.ts');
  const { referenceLayers } = await import('#reference/layers/layers.ts');
  const { verifyCertificates } = await import('./certificate-file.ts');
  const network = await readHomeNetwork(home);
  return show(verifyCertificates(referenceLayers, network, bytes), args, printProven);
};

const anyway = { summary: 'accepts the risk that the refusal names' };
const quorum = { value: 'N', summary: 'how many must agree (default: all)' };

export const council = choice({
  name: 'council',
  summary: 'shows or makes the decisions of the stewards',
  words: {
    anyway: {
      ...anyway,
      summary: `${propose.words['anyway']!.summary}; vote, reopen: ${anyway.summary}`,
    },
    quorum: {
      ...quorum,
      summary: `${propose.words['quorum']!.summary}; reopen: ${quorum.summary}`,
    },
  },
  verbs: {
    status: subcommand({
      summary: 'shows stewards, certificates, open proposals',
      run: async (home, args) => show(await ask(home, 'council.status'), args, printStatus),
    }),
    waiting,
    propose,
    vote: subcommand({
      summary: 'votes for an open proposal',
      usage: 'ID',
      restMin: 1,
      restMax: 1,
      words: { anyway },
      run: vote,
    }),
    withdraw: subcommand({
      summary: 'takes back a proposal of yours',
      usage: 'ID',
      restMin: 1,
      restMax: 1,
      run: withdraw,
    }),
    reopen: subcommand({
      summary: 'agrees to vote again on a certificate whose votes are split',
      words: { anyway, quorum },
      run: reopen,
    }),
    verify: subcommand({
      summary: 'checks the certificates in FILE; without FILE, checks the store of this node',
      usage: '[FILE]',
      restMax: 1,
      run: (home, args) => (args.rest.length > 0 ? verifyFile : verify.run)(home, args),
    }),
    export: subcommand({
      summary: 'writes all certificates to a file',
      usage: 'FILE',
      restMin: 1,
      restMax: 1,
      run: exportTo,
    }),
  },
});
