/** Formats the answer of `node council status`: the stewards, their last certificate and the open proposals. */
import { BY_HAND } from '#reference/operations/council/votes.ts';
import { obstacleLines } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { councilWaitLine, short } from '#reference/operations/shared/phrases.ts';
import { time } from '#reference/terminal/printable.ts';
import { counted, pairs, table } from '#reference/terminal/text.ts';
import { requestLines } from '../joining/lines.ts';
import { brokenLines } from './broken.ts';
import { awaitedLines, splitLines } from './status-advice.ts';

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

const replacedLine = ({ name, account, step, left, movable }: Replacement): string =>
  [
    `${name} by ${account}: ${STEPS[step]}`,
    ...(left === null ? [] : [`the old key has ${left}`]),
    ...(movable === null ? [] : [`the same proposal would move ${movable} to the new key`]),
  ].join('; ');

const proposalTable = (open: readonly Proposal[], quorum: number): readonly string[] =>
  table(
    ['proposal', 'kind', 'by', 'votes', 'date (UTC)', 'what', 'why this node waits'],
    open.map(({ id, subject, by, votes, timestamp, gist, warning, abstention }) => [
      short(id),
      subject,
      by,
      votes.join(', ') || 'nobody',
      time(timestamp).split(' ')[0]!,
      warning ? `${gist}. WARNING: ${warning}` : gist,
      abstention && votes.length < quorum ? `${abstention.why}: ${abstention.reason}` : null,
    ]),
  );

const passedOverLines = ({
  passedOver,
  withdrawn,
  notChosen,
  covered,
}: Status): readonly string[] => [
  ...(covered > 0 ? [`skipped: ${counted(covered, 'checkpoint')} that a newer one covers`] : []),
  ...withdrawn
    .filter(({ isRecent }) => isRecent)
    .map(({ id, by, gist }) => `${short(id)} was withdrawn by ${by}: ${gist}`),
  ...passedOver
    .filter(({ isRecent }) => isRecent)
    .map(({ id, gist, reason }) => `${short(id)} was passed over (${reason}): ${gist}`),
  ...notChosen
    .filter((gist) => !passedOver.some((each) => each.gist === gist))
    .map((gist) => `yours was not chosen, propose it again: ${gist}`),
];

/** What the stewards have to decide, and what that waits for. */
const agendaLines = (council: Status): readonly string[] => {
  const { stewards, quorum, open, isSteward, councilWait } = council;
  const { replacements, promised, unnamed, requests } = council;
  const wantsVote = open.some(
    (each) => isByHand(each) && each.votes.length < quorum && !each.isRefused,
  );
  return [
    ...(councilWait ? [councilWaitLine(councilWait)] : []),
    ...splitLines(council),
    ...replacements.map(replacedLine),
    ...replacements
      .filter(({ name }) => isSteward && stewards.includes(name))
      .map(
        ({ name }) =>
          `${name} is still a steward. To name the new key: npm run node council propose stewards WHO,... quorum N`,
      ),
    ...promised.map((credit) => `next: ${credit}`),
    ...(isSteward && unnamed.length > 0
      ? [
          `${counted(unnamed.length, 'member has', 'members have')} no name. To give one: npm run node council propose member ${unnamed[0]} name NAME`,
        ]
      : []),
    ...requestLines(requests),
    ...obstacleLines(council, isSteward),
    ...(open.length > 0 ? proposalTable(open, quorum) : ['no open proposal']),
    ...awaitedLines(council),
    ...passedOverLines(council),
    ...(wantsVote && !councilWait ? ['to vote for one: npm run node council vote ID'] : []),
  ];
};

export const printStatus = (council: Status): readonly string[] => {
  const { quorum, last, next, isSteward, broken } = council;
  return [
    ...pairs({
      stewards: `${council.stewards.join(', ')}; a decision needs ${counted(quorum, 'vote')} (epoch ${council.epoch})`,
      'this node': isSteward ? 'has a vote' : 'has no vote',
      certified: council.certified,
      accepted: council.accepted,
      last: last ? `${last.subject}: ${last.gist}` : 'none yet',
      next: broken ? null : `number ${next}`,
    }),
    ...(council.obstacle ? [`nothing can be certified: ${council.obstacle}`] : []),
    ...(council.hindrance ? [hindranceLine(council.hindrance)] : []),
    ...(broken ? brokenLines(broken.number) : agendaLines(council)),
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
