/**
 * `npm run lab 07 versus`: runs a learner's code and the reference on the same inputs, and prints the first difference.
 * The lab's checkpoint defines what is compared: only behaviour that the contract determines.
 */
import { Fault } from '#contracts/faults.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { createRandom } from '#reference/sim/random.ts';
import type { Comparison } from '#checkpoint';
import { COLUMNS_MAX, counted, field, fieldLine, nextLine } from '../context/layout.ts';
import { endOnSignals } from '../context/signals.ts';
import { nodeHost } from '../grading/node/host.ts';
import { withLoaded } from '../grading/with-loaded.ts';
import { hasGraft } from '../graft/layer-labs.ts';
import { commandOf, fail, placed, print, unfinishedWords, type Naming } from '../naming.ts';
import { lockstep, type Difference, type Equal, type LockstepFailure } from './lockstep.ts';

/** The last events in the run of the learner's code, one line each. */
const eventsText = ({ yours }: Difference): string[] =>
  (yours?.before ?? []).map(({ atMs, inMs = false, text }, index) => {
    const lead = fieldLine(index === 0 ? 'yours' : '', '');
    const shown = inMs ? `${atMs} ms  ` : `${((atMs ?? 0) / 1_000).toFixed(1)} s  `;
    const time = atMs === undefined ? '' : shown;
    return `${lead}${time}${text}`.slice(0, COLUMNS_MAX);
  });

const differs = (naming: Naming, comparison: Comparison, found: Difference): number => {
  const { input, reference, yours } = found;
  const both = Object.entries(reference.shows).flatMap(([name, shown]) => [
    ...field(name, `reference says ${shown}`, 2),
    ...field('', `yours says     ${yours?.shows[name] ?? 'nothing'}`, 2),
  ]);
  const lines = [
    `lab ${naming.lab.number} versus the reference: they differ`,
    ...field(comparison.noun, comparison.inputText(input), 2),
    ...field('point', reference.at),
    ...both,
    ...eventsText(found),
  ];
  return fail(naming, lines, EXIT.failed);
};

const fails = (
  naming: Naming,
  comparison: Comparison,
  { input, judgement }: LockstepFailure,
): number => {
  if (judgement.verdict === 'defect') throw new Error(judgement.reason);
  if (judgement.verdict === 'unfinished') {
    const { file, line } = judgement.where;
    const words = unfinishedWords(judgement.task, `${naming.subject.pathOf(file)}:${line}`);
    return fail(naming, [words], EXIT.unfinished);
  }
  const reason = 'reason' in judgement ? judgement.reason : judgement.finding.headline;
  const lines = [
    `lab ${naming.lab.number} versus the reference: your code does not run to the end`,
    ...field(comparison.noun, comparison.inputText(input), 2),
    ...field('yours', placed(naming, reason, judgement.where)),
  ];
  return fail(naming, lines, EXIT.failed);
};

const equal = (
  naming: Naming,
  { noun, costWords = {} }: Comparison,
  next: string,
  { inputs, points, costs }: Equal,
): number => {
  const sums = [...costs].flatMap(([name, { reference, yours }]) => {
    const words = costWords[name] === undefined ? '' : `: ${costWords[name]}`;
    return field(name, `reference ${reference}, yours ${yours}${words}`);
  });
  print(
    `lab ${naming.lab.number} versus the reference: no difference in ${counted(inputs, noun)}, compared ${counted(points, 'time')}`,
    ...sums,
    nextLine(next),
  );
  return EXIT.ok;
};

/**
 * Runs the command on a folder laid out like the lab's, and returns its exit code. `next` is the command to suggest if
 * there is no difference.
 */
export const versus = async (
  naming: Naming,
  seed = 'versus',
  next = hasGraft(naming.lab) ? commandOf(naming, 'graft') : 'npm run lab',
): Promise<number> => {
  const { lab, subject } = naming;
  const { versus: comparison, reference } = await lab.checkpoint();
  if (!comparison) {
    const why = 'correct programs can give different results here';
    throw new Fault('usage', `lab ${lab.number} has no versus: ${why}`);
  }
  const listenNoMore = endOnSignals();
  const target = { lab, subject: subject.name, folder: subject.folder };
  const random = createRandom(seed).fork('versus');
  const inputs = comparison.inputs({ random, own: random });
  const outcome = await withLoaded(nodeHost, target, async (loaded) => {
    const found = await lockstep(loaded, { comparison, reference }, inputs);
    if (found.kind === 'equal') return equal(naming, comparison, next, found);
    if (found.kind === 'fails') return fails(naming, comparison, found);
    return differs(naming, comparison, found);
  });
  listenNoMore();
  if (outcome.ok) return outcome.value;
  const { reason, where } = outcome.problem;
  return fail(naming, [placed(naming, reason, where)], EXIT.failed);
};
