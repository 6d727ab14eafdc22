/**
 * `npm run lab gate 1`: the integration test at the end of a phase of the course. It grades every lab so far. Then one
 * simulated node runs all layers that the learner has written, together with two nodes of the reference. If the three
 * do not agree, the command names the layer at fault.
 */
import { join, relative, resolve } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { giveReason, printJson } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { LABS, type Lab, type Phase } from '#labs/catalog.ts';
import { grade } from '../grading/grade.ts';
import { exitCodeOf, type CheckResult, type Result, type SourceLine } from '../grading/result.ts';
import type { CommandContext } from '../context/context.ts';
import { field, fieldLine, hanging, listed, nextLine, type Paint } from '../context/layout.ts';
import type { FolderSubject } from '../context/places.ts';
import { gateName } from './next-step.ts';
import { reasonOf } from '../verdict/reason.ts';
import { editionOfGate, noteUpgrade, passKeptLines } from '../learner/upgrade.ts';
import { whereText } from '../naming.ts';
import { firstOpen } from '../verdict/verdict.ts';
import { findingLines } from './verdict/finding.ts';
import { headlineOf } from '../verdict/check.ts';
import { eventLines } from './verdict/trace.ts';

/** One lab of the learner's, graded. */
export interface GradedLab {
  readonly lab: Lab;
  readonly subject: FolderSubject;
  readonly result: Result;
  /** Whether this lab has no folder. The result is then that of the stub. */
  readonly isUnbegun?: boolean;
  /** Whether the lab builds no layer that a node can run. */
  readonly isNoLayer?: boolean;
}

/** The labs that a gate looks at. */
export const labsOf = ({ number }: Pick<Phase, 'number'>): readonly Lab[] =>
  LABS.filter(({ phase }) => phase <= number);

/** The value of `of` for one lab. A folder that is named holds a subfolder for each lab. */
export const ofWord = (of: string | undefined, lab: Lab): string | undefined =>
  of === undefined || of === 'solution' ? of : join(of, lab.name);

// --- The scenario -------------------------------------------------------------------------------------

/** The simulation takes up to four seconds; a slow layer on a busy machine needs more. */
const LIMITS = { replyMs: 40_000 };

/** Runs the scenario. It is graded like a lab that has no files of its own and uses the layers of the written labs. */
const playScenario = async (
  { number, gate }: Phase,
  written: readonly GradedLab[],
): Promise<CheckResult> => {
  const lab = { ...labsOf({ number }).at(-1)!, files: [], checkpoint: gate! };
  const checkpoint = `labs/harness/gates/gate-${number}.ts`;
  const others = written.map(({ lab, subject, result }) => ({
    lab,
    folder: subject.folder,
    isSuspect: exitCodeOf(result) !== EXIT.ok,
  }));
  const target = { lab, subject: 'gate', folder: import.meta.dirname, checkpoint, others };
  const { checks } = await grade({ ...target, limits: LIMITS, seed: 'gate', ownSeed: 'gate' });
  const [scenario] = checks;
  if (scenario!.verdict === 'pass' || scenario!.verdict === 'blocked') return scenario!;
  if (scenario!.verdict === 'environment') throw new Fault('environment', scenario!.reason!);
  throw new Error(`the scenario of gate ${number} fails among the reference's layers`);
};

/** Whether there is code for every task. The questions need not be answered. */
const isWritten = ({ result: { problem, checks } }: GradedLab): boolean =>
  !problem && checks.every(({ verb, verdict }) => verb !== 'implement' || verdict !== 'unfinished');

/** Layers that no simulated node has. Only the checks of their labs test them. */
const NOT_SIMULATED = ['discovery', 'hierarchy'];
const isSimulated = ({ lab, isNoLayer = false }: GradedLab): boolean =>
  !isNoLayer && !NOT_SIMULATED.includes(lab.layer);

/** The layer that keeps the three nodes from agreeing. */
const culpritOf = (scenario: CheckResult | undefined, graded: readonly GradedLab[]) =>
  graded.find(({ lab }) => lab.number === scenario?.blockedBy);

// --- The report ---------------------------------------------------------------------------------------

/** Describes a lab's points, and the check that its verdict would show in full. */
const stateOf = ({ result, isUnbegun = false }: GradedLab): string => {
  if (isUnbegun) return 'not begun';
  const { problem, checks, points, pointsMax } = result;
  if (problem) return `cannot be loaded: ${problem.reason}`;
  const sum = `${points} of ${pointsMax} points`;
  const open = firstOpen(checks);
  if (!open) return sum;
  const { id, verdict } = open;
  return verdict === 'unfinished'
    ? `${sum}; ${id} is not written yet`
    : `${sum}; ${id} fails: ${headlineOf(open)}`;
};

const labLines = (graded: readonly GradedLab[], { good, open }: Paint): string[] =>
  graded.flatMap((each) => {
    const { number } = each.lab;
    const title = each.lab.title.padEnd(Math.max(...graded.map(({ lab }) => lab.title.length)));
    const dye = exitCodeOf(each.result) === EXIT.ok ? good : open;
    return hanging(`     ${number}  ${title}  `, stateOf(each), 3).map(dye);
  });

/**
 * The source line that the scenario blames. Its path is relative to the scenario's folder, and is converted to one from
 * the lab's folder.
 */
const whereIn = ({ folder }: FolderSubject, { where }: CheckResult): SourceLine | undefined =>
  where && {
    ...where,
    file: relative(folder, resolve(import.meta.dirname, where.file)).replaceAll('\\', '/'),
  };

/**
 * Reports what went wrong in the node, and in which layer. The source line comes from the check that the lab's own
 * verdict would show, or else from the scenario.
 */
const faultLines = (scenario: CheckResult, culprit: GradedLab, paint: Paint): string[] => {
  const { finding, reason = '' } = scenario;
  const { lab, subject, result } = culprit;
  const said = finding?.headline ?? reason.replace(/^.* in place: /, '');
  const where = firstOpen(result.checks)?.where ?? whereIn(subject, scenario);
  return [
    ...hanging('FAIL  ', `your ${lab.layer} layer (lab ${lab.number}): ${said}`).map(paint.bad),
    ...(finding ? findingLines(finding) : []),
    ...eventLines(finding?.trace ?? [], paint),
    ...(where ? [fieldLine('where', whereText(where, subject.pathOf))] : []),
  ];
};

const scenarioLines = (
  scenario: CheckResult | undefined,
  graded: readonly GradedLab[],
  paint: Paint,
): string[] => {
  if (!scenario) {
    return field(
      'skipped',
      'the test with three nodes: first write all functions of one of these labs',
    );
  }
  const layersOf = (which: readonly GradedLab[]): string =>
    listed(which.map(({ lab }) => lab.layer));
  const judgedByLab = graded.filter((each) => !isSimulated(each));
  const own = graded.filter(isSimulated).filter(isWritten);
  const filled = graded.filter((each) => isSimulated(each) && !isWritten(each));
  const rest = filled.length > 0 ? `, and the reference for ${layersOf(filled)}` : '';
  const hasRule = own.some(({ lab }) => lab.layer === 'quarantine');
  const shared = hasRule ? ', with your rule for forks' : '';
  const lines = [
    ...field(
      'nodes',
      `your node runs your code for ${layersOf(own)}${rest}; ann and ben run the reference${shared}`,
    ),
    ...(judgedByLab.length > 0
      ? field(
          'skipped',
          `${layersOf(judgedByLab)}: not part of a simulated node, so only the lab checks apply`,
        )
      : []),
  ];
  const culprit = culpritOf(scenario, graded);
  if (culprit) return [...lines, ...faultLines(scenario, culprit, paint)];
  const acts = (scenario.proved ?? '').split('\n');
  return [...lines, ...acts.flatMap((act, index) => field(`step ${index + 1}`, act))];
};

/** Runs the scenario, prints its result and those of the labs, and returns the exit code. */
export const gate = async (
  phase: Phase,
  graded: readonly GradedLab[],
  context: CommandContext,
  json: boolean,
): Promise<number> => {
  const { say, paint, state } = context;
  const { number, name } = phase;
  const own = graded.filter(isSimulated).filter(isWritten);
  const scenario = own.length > 0 ? await playScenario(phase, own) : undefined;
  const culprit = culpritOf(scenario, graded);
  const problem = graded.find(({ result }) => result.problem)?.result.problem;
  const checks = graded.flatMap(({ result }) => result.checks);
  const code = culprit ? EXIT.failed : exitCodeOf({ checks, ...(problem && { problem }) });
  const isPassed = code === EXIT.ok;
  const isMine = graded.every(({ subject }) => subject.name === 'mine');
  if (isMine) {
    for (const { lab, result } of graded) noteUpgrade(lab, result, context);
    if (isPassed) state.update(gateName(phase), { passed: true, edition: editionOfGate(phase) });
  }
  if (json) {
    const labs = graded.map(({ result }) => result);
    const layers = own.map(({ lab }) => lab.layer);
    printJson({ ok: isPassed, gate: number, labs, layers, scenario }, say, 2);
    giveReason(
      culprit
        ? `the scenario fails because of your ${culprit.lab.layer} layer (lab ${culprit.lab.number})`
        : reasonOf({ problem, checks }),
    );
    return code;
  }
  const open = graded.filter(({ result }) => exitCodeOf(result) !== EXIT.ok);
  const next = culprit ?? open.find(({ isUnbegun = false }) => !isUnbegun) ?? open[0];
  const lacking = `${open.length > 1 ? 'labs' : 'lab'} ${listed(open.map(({ lab }) => lab.number))}`;
  const partly = `the three nodes agreed, but you also have to pass ${lacking}`;
  say(
    paint.strong(`gate ${number}  ${name}`),
    ...labLines(graded, paint),
    '',
    ...scenarioLines(scenario, graded, paint),
    ...(culprit && isMine
      ? passKeptLines(state.progress(gateName(phase)), editionOfGate(phase))
      : []),
    ...(isPassed ? [paint.good(`PASS  gate ${number}`)] : []),
    ...(scenario && !culprit && !isPassed ? hanging('In progress: ', partly).map(paint.open) : []),
    nextLine(next ? `npm run lab ${next.lab.number}${next.subject.words}` : 'npm run lab'),
  );
  return code;
};
