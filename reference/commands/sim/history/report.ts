/** Formats the verdict of `sim history` on whether a history is linearizable, as lines for the terminal and as JSON. */
import chalk from 'chalk';
import { timeBars } from '#reference/sim/linearizability/bars.ts';
import type { JepsenHistory } from '#reference/sim/linearizability/jepsen/jepsen.ts';
import {
  isRead,
  lineOf,
  type JepsenInput,
  type JepsenOperation,
  type JepsenValue,
} from '#reference/sim/linearizability/jepsen/operations.ts';
import type { KeysLinearizability } from '#reference/sim/linearizability/keys.ts';
import { fittedMessage } from '#reference/terminal/fitted.ts';
import { counted } from '#reference/terminal/printable.ts';
import { callText, excerptOf, seenBy, shortened } from './excerpt.ts';

export type Verdict = KeysLinearizability<string, JepsenInput, JepsenValue>;
type Violation = Extract<Verdict, { verdict: 'not linearizable' }>;

/** With a larger budget, the cache of the search may not fit into the heap of Node.js. */
export const STEPS_LIMIT = 50_000_000;

/** ` on key 3`, or nothing if the history has no keys. */
export const onKey = (key: string): string => (key === '' ? '' : ` on key ${shortened(key)}`);

/** What the file has, and what was skipped. */
export const contentsOf = ({ keys, counts }: JepsenHistory): string => {
  const { ok, failed, unknown, nemesis, skippedLines } = counts;
  const where = keys.has('') ? '' : ` on ${counted(keys.size, 'key')}`;
  const skipped = [
    ...(nemesis > 0 ? [`${counted(nemesis, 'event')} of the nemesis`] : []),
    ...(skippedLines > 0 ? [counted(skippedLines, 'other line')] : []),
  ];
  const operations = `${counted(ok + failed + unknown, 'operation')}${where}: ${ok} ok, ${failed} failed, ${unknown} with an unknown outcome.`;
  return skipped.length > 0 ? `${operations}\nSkipped: ${skipped.join(', ')}.` : operations;
};

/** The verdict in one line. */
export const headlineOf = (result: Verdict): string => {
  if (result.verdict === 'linearizable') return result.verdict;
  if (result.verdict === 'not linearizable') {
    const line = lineOf(result.culprit.response!.at);
    return `not linearizable${onKey(result.key)}: no order explains the response in line ${line}`;
  }
  const [first = '', ...others] = result.keys;
  const more = others.length > 0 ? ` and ${counted(others.length, 'other')}` : '';
  return `undecided${onKey(first)}${more}: the search has used up its budget`;
};

/**
 * Suggests the option `initial` or `nil` if it may explain the violation. The file does not say how its register
 * begins, or what a read of nil means.
 */
export const hintOf = (
  { model }: JepsenHistory,
  { witness, culprit }: Violation,
): string | undefined => {
  const seen = seenBy(culprit);
  if (culprit.input.kind === 'read' && seen === null) {
    return `Jepsen's checker, Knossos, lets a read of nil match any value. For that meaning, add "nil any".`;
  }
  const mayBeFirst = witness.every(({ response }) => !response || response.at > culprit.invokedAt);
  return mayBeFirst && model.initial === null && typeof seen === 'number'
    ? `If the register begins as ${seen}, and not as nil, add "initial ${seen}".`
    : undefined;
};

const barsOf = (
  shown: readonly JepsenOperation[],
  culprit: JepsenOperation,
  columns: number,
): string[] => {
  const labelOf = (operation: JepsenOperation): string =>
    `${operation === culprit ? '*' : ' '} ${shortened(String(operation.client))}: ${callText(operation)}`;
  const bars = timeBars(shown, labelOf, Math.max(20, Math.min(columns, 80)));
  return bars.map((bar, row) => (shown[row] === culprit ? chalk.red(bar) : bar));
};

/** The verdict for a terminal of this width. */
export const verdictLines = (
  history: JepsenHistory,
  result: Verdict,
  stepsMax: number,
  columns: number,
): string[] => {
  const fit = (text: string): string => fittedMessage(text, columns);
  const headline = fit(headlineOf(result));
  if (result.verdict === 'linearizable') {
    const hasSeen = [...history.keys.values()]
      .flat()
      .some(({ input, response }) => response && (isRead(input) || input.kind === 'cas'));
    return [
      chalk.green(headline),
      ...(hasSeen ? [] : [fit('No client has seen a value, so any system would pass.')]),
    ];
  }
  if (result.verdict === 'undecided') {
    const way = stepsMax < STEPS_LIMIT ? `Try "steps ${STEPS_LIMIT}", or record` : 'Record';
    return [chalk.yellow(headline), fit(`${way} fewer clients and operations for each key.`)];
  }
  const { witness, culprit } = result;
  const shown = excerptOf(witness, culprit);
  const hint = hintOf(history, result);
  const open = shown.some(({ response }) => !response) ? ' An arrow has no response by then.' : '';
  const failed = history.counts.failed > 0 ? ' Failed operations are left out.' : '';
  return [
    chalk.red(headline),
    '',
    ...barsOf(shown, culprit, columns),
    '',
    fit(
      `Shown by client: ${shown.length} of ${counted(witness.length, 'operation')} up to that response (*), from line ${lineOf(shown[0]!.invokedAt)} on.${open}${failed}`,
    ),
    ...(hint === undefined ? [] : [fit(hint)]),
  ];
};

const operationJson = ({ client, input, invokedAt, response }: JepsenOperation): object => ({
  client,
  input,
  line: lineOf(invokedAt),
  ...(response && { response: { output: response.output, line: lineOf(response.at) } }),
});

/** What the word `json` prints. */
export const jsonOf = ({ keys, counts }: JepsenHistory, result: Verdict): object => ({
  ok: result.verdict === 'linearizable',
  verdict: result.verdict,
  counts: { keys: keys.size, ...counts },
  ...(result.verdict === 'undecided' && { undecidedKeys: result.keys }),
  ...(result.verdict === 'not linearizable' && {
    key: result.key,
    culprit: operationJson(result.culprit),
    around: excerptOf(result.witness, result.culprit).map(operationJson),
  }),
});
