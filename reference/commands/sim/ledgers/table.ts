/** The table of `sim ledgers`: a column for each of the three ledgers, a row for each payment, and then the totals. */
import chalk from 'chalk';
import { DIGEST_WAIT_MS_MAX } from '#reference/node/authoring/own-chain.ts';
import { paymentText } from '#reference/sim/ledgers/laws.ts';
import { CHEAT, CREDIT_LIMIT, NAMES } from '#reference/sim/ledgers/ledger.ts';
import type { LedgerReport, PaymentReport } from '#reference/sim/ledgers/run.ts';
import { drawStory, type StoryOptions } from '#reference/sim/ledgers/story.ts';
import { fitted } from '#reference/terminal/fitted.ts';
import { stringWidth, wrapAnsi } from '#reference/terminal/width.cjs';
import { seconds } from '../print.ts';

export const TITLES = { gossip: 'gossip', quorum: 'quorum', raft: 'Raft' } as const;

const COLUMNS_MAX = 80;
const LABEL_COLUMNS = 29;
/** In a narrow terminal, the cells stand below their label, with this indent. */
const INDENT = 2;
/** A gossip payment that takes this long has waited for a peer's digest, and not only for its disk. */
const DIGEST_WAIT_MS_MIN = 100;

/** A row without cells spans the table. */
interface Row {
  readonly label: string;
  readonly cells?: readonly string[];
}

const linesOf = ({ label, cells }: Row, columns: number): readonly string[] => {
  if (!cells) return wrapAnsi(label, columns, { trim: false }).split('\n');
  const isWide = columns >= COLUMNS_MAX;
  const start = isWide ? LABEL_COLUMNS : INDENT;
  const width = Math.floor((columns - start) / cells.length);
  const parts = cells.map((cell) => wrapAnsi(cell, width - 1).split('\n'));
  const padded = (text: string, to: number): string =>
    text + ' '.repeat(Math.max(1, to - stringWidth(text)));
  const lines = Array.from(
    { length: Math.max(...parts.map(({ length }) => length)) },
    (_, at) =>
      padded(isWide && at === 0 ? label : '', start) +
      parts.map((part) => padded(part[at] ?? '', width)).join(''),
  );
  return [...(isWide || label === '' ? [] : [label]), ...lines].map((line) => line.trimEnd());
};

const answerText = ({ outcome, askedAtMs, answeredAtMs, waited }: PaymentReport): string => {
  if (answeredAtMs === undefined) return chalk.yellow('no answer');
  const tookMs = answeredAtMs - askedAtMs;
  const took = tookMs < 1_000 ? `${tookMs} ms` : seconds(tookMs);
  if (outcome === 'taken back') return chalk.red(`${took}, taken back`);
  const text = outcome === 'refused' ? `${took}, refused` : waited ? `${took}, waited` : took;
  return waited ? chalk.yellow(text) : text;
};

const storyRows = (options: StoryOptions, reports: readonly LedgerReport[]): readonly Row[] => {
  const names = NAMES.slice(0, options.nodes);
  const labelOf = (atMs: number, text: string): string => `${seconds(atMs).padStart(7)} ${text}`;
  const faults = drawStory(options).acts.flatMap(({ atMs, ...act }) => {
    if (act.act === 'heal') return { atMs, label: chalk.bold(labelOf(atMs, 'heal')) };
    if (act.act !== 'cut') return [];
    const sides = [names.slice(0, -act.hill), names.slice(-act.hill)].map((side) => side.join(' '));
    return { atMs, label: chalk.bold(labelOf(atMs, `cut: ${sides.join(' | ')}`)) };
  });
  const payments = reports[0]!.payments.map((payment, index) => ({
    atMs: payment.askedAtMs,
    label: labelOf(payment.askedAtMs, paymentText(payment)),
    cells: reports.map((report) => answerText(report.payments[index]!)),
  }));
  return [...faults, ...payments].sort((left, right) => left.atMs - right.atMs);
};

const waitersText = ({ payments }: LedgerReport): string => {
  const payers = new Set(payments.map(({ from }) => from));
  const waiters = new Set(payments.filter(({ waited }) => waited).map(({ from }) => from));
  if (waiters.size === payers.size) return 'everybody';
  return [...NAMES, CHEAT].filter((name) => waiters.has(name)).join(' ') || 'nobody';
};

const halvesOf = ({ payments }: LedgerReport) => payments.filter(({ from }) => from === CHEAT);

const confirmedText = (report: LedgerReport): string => {
  const halves = halvesOf(report).filter(({ outcome }) =>
    ['confirmed', 'taken back'].includes(outcome),
  );
  return ['neither half', 'one half', 'both halves'][halves.length]!;
};

const takenBackText = ({ payments }: LedgerReport): string =>
  payments
    .filter(({ outcome }) => outcome === 'taken back')
    .map(({ to, takenBackAtMs }) => `${to}, at ${seconds(takenBackAtMs!)}`)
    .join('; ') || 'nobody';

/** The rows below the payments, by their labels. */
const totalsOf = (options: StoryOptions): Record<string, (report: LedgerReport) => string> => ({
  'nodes that a payment needs': ({ quorum }) => `${quorum} of ${options.nodes}`,
  'tolerates crashed nodes': ({ tolerates }) => String(tolerates.crashed),
  'or Byzantine (lying) nodes': ({ tolerates }) => String(tolerates.byzantine),
  ...(options.cut > 0 && { 'still waiting at the heal': waitersText }),
  'double spend confirmed': confirmedText,
  'hours taken back from': takenBackText,
  [`all messages in ${drawStory(options).endAtMs / 1_000} s`]: ({ messages }) => String(messages),
  'same balances in the end': ({ converged }) => (converged ? 'yes' : 'no'),
  'linearizable (payments only)': ({ history: { verdict } }) =>
    ({ linearizable: 'yes', 'not linearizable': 'no', undecided: 'undecided' })[verdict],
  'kept its own promises': ({ verdict }) =>
    verdict === 'held' ? chalk.green('yes') : chalk.red('NO'),
});

const CAVEATS =
  'The messages include heartbeats, pings and digests, which gossip and Raft also send while nobody pays. ' +
  'Nobody reads a balance in this run, and only Raft promises linearizability.';

const isSlow = ({ askedAtMs, answeredAtMs = askedAtMs }: PaymentReport): boolean =>
  answeredAtMs - askedAtMs >= DIGEST_WAIT_MS_MIN;

/** What the table cannot say in a cell. */
const notesOf = (report: LedgerReport, raft: LedgerReport): readonly string[] => {
  const culprit = report.payments.find(({ id }) => id === report.history.culprit);
  const halves = halvesOf(report);
  const isSplit = halves.every(({ outcome, votes }) => outcome === 'unanswered' && votes);
  const violations = report.violations.map(
    ({ law, detail }) => `${chalk.red(`the law "${law}" is broken`)}: ${detail}.`,
  );
  const notes = [
    culprit &&
      !report.violations.some(({ law }) => law === 'linearizable') &&
      `no order of the payments explains the answer to "${paymentText(culprit)}".`,
    isSplit &&
      `the votes on ${CHEAT}'s payments split ${halves.map(({ votes }) => votes).join(' to ')}, and a payment needs ${report.quorum}.`,
    report.quorum > raft.quorum &&
      'it needs more nodes than Raft only because it tolerates Byzantine faults. Add "faults crash" to compare them under the same faults.',
    report.design === 'gossip' &&
      report.payments.some(isSlow) &&
      `before its first payment, a node waits up to ${seconds(DIGEST_WAIT_MS_MAX)} for a digest from each connected peer, to learn whether it has lost entries of its own. Here a digest was lost or late.`,
    ...violations,
  ];
  return notes.flatMap((note) => (note ? `${TITLES[report.design]}: ${note}` : []));
};

/** @param terminal The columns of the terminal, or Infinity. */
export const comparisonLines = (
  options: StoryOptions,
  reports: readonly LedgerReport[],
  terminal: number,
): readonly string[] => {
  const columns = Math.min(terminal, COLUMNS_MAX);
  const titles = reports.map(({ design }) => chalk.bold(TITLES[design]));
  const totals = Object.entries(totalsOf(options)).map(([label, textOf]) => ({
    label,
    cells: reports.map(textOf),
  }));
  const rows: readonly Row[] = [
    { label: 'time until the answer', cells: titles },
    ...storyRows(options, reports),
    { label: '' },
    ...(columns < COLUMNS_MAX ? [{ label: '', cells: titles }] : []),
    ...totals,
  ];
  const raft = reports.find(({ design }) => design === 'raft')!;
  const notes = reports.flatMap((report) => notesOf(report, raft));
  return [
    ...fitted(
      [
        `Each member may owe ${CREDIT_LIMIT} hours. ${CHEAT} has no node, and spends her credit twice.`,
        '',
      ],
      columns,
    ),
    ...rows.flatMap((row) => linesOf(row, columns)),
    ...fitted(['', CAVEATS], columns),
    ...(notes.length > 0 ? fitted(['', ...notes], columns) : []),
  ];
};
