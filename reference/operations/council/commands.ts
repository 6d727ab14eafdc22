/** `council` at a terminal: its state, propose, vote; a chain of certificates as a file. */
import { Fault, messageOf } from '#contracts/faults.ts';
import { accepted } from '#contracts/outcome.ts';
import { counted, pairs, table } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { ask } from '../ask.ts';
import { verify } from '../books/commands.ts';
import { refuseLasting, writeExport } from '../books/target.ts';
import type { Home } from '../home/home.ts';
import type { ResultOf } from '../methods.ts';
import { short } from '../phrases.ts';
import { readNamedText } from '../read-input.ts';
import { choice, show, subcommand, type Older } from '../subcommand.ts';
import type { Proven } from './certificate-file.ts';
import { showWithDataWords, proposalWords, propose } from './propose.ts';
import { BY_HAND } from './votes.ts';

type Status = ResultOf<'council.status'>;
type Proposal = Status['open'][number];
type Replacement = Status['replacements'][number];

const isByHand = ({ abstention }: Proposal): boolean =>
  abstention !== null && BY_HAND.includes(abstention.why);

const hindranceLine = ({ number, missing, reason }: NonNullable<Status['hindrance']>): string =>
  missing === 0
    ? `REFUSED: certificate ${number}: ${reason}. The stewards signed it, but this node computes another result`
    : `certificate ${number} ${reason}`;

const STEPS: { readonly [Step in Replacement['step']]: string } = {
  settles_entries: 'next: a checkpoint settles its entries',
  moves_balance: 'next: its balance moves',
  grants_credit: 'next: its credit moves',
  done: 'done',
};

const replacedLine = ({ name, account, step, left }: Replacement): string => {
  const rest = left === null ? '' : `; the old key has ${left}, propose it again to move that`;
  return `${name} by ${account}: ${STEPS[step]}${rest}`;
};

const proposalTable = (open: readonly Proposal[]): readonly string[] =>
  table(
    ['proposal', 'kind', 'by', 'votes', 'what', 'why this node waits'],
    open.map(({ id, kind, subject, by, votes, gist, abstention }) => [
      short(id),
      // A node of an earlier version has no subject.
      subject ?? kind,
      by,
      votes.join(', ') || 'nobody',
      gist,
      abstention && `${abstention.why}: ${abstention.reason}`,
    ]),
  );

const printStatus = (
  council: Older<Status, 'replacements' | 'promised' | 'unnamed' | 'waitsFor' | 'notChosen'>,
): readonly string[] => {
  const { last, open, next, voted, isSteward, replacements = [], promised = [] } = council;
  const { unnamed = [], waitsFor = [], notChosen = [] } = council;
  const missing = council.quorum - Math.max(0, ...open.map(({ votes }) => votes.length));
  return [
    ...pairs({
      stewards: `${council.stewards.join(', ')}; ${council.quorum} decide (epoch ${council.epoch})`,
      'this node': isSteward ? 'has a vote' : 'has no vote',
      certified: council.certified,
      accepted: council.accepted,
      last: last ? `${last.subject ?? last.kind}: ${last.gist}` : 'none yet',
      next: `number ${next}, ${council.onTurn ?? ''} proposes first`,
      'own vote': voted === null ? 'not given' : short(voted),
    }),
    ...(council.obstacle ? [`nothing can be certified: ${council.obstacle}`] : []),
    ...(council.hindrance ? [hindranceLine(council.hindrance)] : []),
    ...(council.broken
      ? [`BROKEN: certificate ${council.broken.number} exists twice; more stewards lie than a quorum allows for`] // prettier-ignore
      : []),
    ...(council.undecidable
      ? [`number ${next} is undecidable: its votes are split, and no vote is taken back`]
      : []),
    ...replacements.map(replacedLine),
    ...promised.map((credit) => `next: ${credit}`),
    ...(isSteward && unnamed.length > 0
      ? [
          `${counted(unnamed.length, 'member has', 'members have')} no name. To give one: npm run node council propose member ${unnamed[0]} name NAME`,
        ]
      : []),
    ...(open.length > 0 ? proposalTable(open) : ['no open proposal']),
    ...(waitsFor.length > 0
      ? [
          `number ${next} waits for the vote of ${waitsFor.join(missing < waitsFor.length ? ' or ' : ' and ')}`,
        ]
      : []),
    ...notChosen.map((gist) => `yours was not chosen, propose it again: ${gist}`),
    ...(isSteward && voted === null && open.some(isByHand)
      ? ['to vote for one: npm run node council vote ID']
      : []),
    ...(council.evidence.length > 0
      ? [
          'signed two different records for one number:',
          ...table(
            ['steward', 'number', 'kind', 'proof'],
            council.evidence.map(({ steward, number, kind, records }) => [
              steward,
              number,
              kind,
              records.map(short).join(' and '),
            ]),
          ),
        ]
      : []),
  ];
};

const printVoted = ({
  proposal,
  gist,
}: Older<ResultOf<'council.vote'>, 'gist'>): readonly string[] => [
  `voted for ${short(proposal)}${gist === undefined ? '' : `: ${gist}`}`,
];

const exportTo = async (home: Home, args: ParsedArgs): Promise<number> => {
  const file = args.rest[0]!;
  await refuseLasting(file);
  const chain = await ask(home, 'council.export');
  if (!chain.ok) return show(chain, args);
  await writeExport(file, `${JSON.stringify(chain.value, null, 1)}\n`);
  return show(
    accepted({ file, certificates: chain.value.certificates.length }),
    args,
    (written) => [
      `${counted(written.certificates, 'certificate', 'certificates')} to ${written.file}`,
    ],
  );
};

/** A file of certificates is at most so long. */
const FILE_BYTES_MAX = 268_435_456;

const printProven = ({ certificates, stewards, quorum }: Proven): readonly string[] => [
  ...(certificates.length > 0
    ? table(
        ['number', 'kind', 'votes', 'certificate'],
        certificates.map(({ number, kind, votes, id }) => [number, kind, votes, id]),
      )
    : []),
  `${counted(certificates.length, 'certificate', 'certificates')}: every signature, link and quorum; ${quorum} of ${stewards.length} stewards decide now`,
  'to check the roots against the entries, type "npm run node verify" on a node that holds the entries',
];

/** Needs neither a node nor its store: the founding document is enough. */
const verifyFile = async (home: Home, args: ParsedArgs): Promise<number> => {
  const file = args.rest[0]!;
  const bytes = await readNamedText(file, FILE_BYTES_MAX).catch((error: unknown) => {
    throw new Fault('usage', `${file}: ${messageOf(error)}. Expected a file that "council export" wrote`); // prettier-ignore
  });
  const { readHomeNetwork } = await import('../home/key-and-genesis.ts');
  const { referenceLayers } = await import('#reference/layers/layers.ts');
  const { verifyCertificates } = await import('./certificate-file.ts');
  const network = await readHomeNetwork(home);
  return show(verifyCertificates(referenceLayers, network, bytes), args, printProven);
};

export const council = choice({
  name: 'council',
  summary: 'shows or makes the decisions of the stewards',
  // Released versions take them after every verb.
  words: proposalWords,
  verbs: {
    status: subcommand({
      summary: 'shows stewards, certificates, open proposals',
      run: async (home, args) =>
        showWithDataWords(home, await ask(home, 'council.status'), args, printStatus),
    }),
    propose,
    vote: subcommand({
      summary: 'votes for an open proposal',
      usage: 'ID',
      restMin: 1,
      restMax: 1,
      run: async (home, args) =>
        showWithDataWords(
          home,
          await ask(home, 'council.vote', { id: args.rest[0]! }),
          args,
          printVoted,
        ),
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
