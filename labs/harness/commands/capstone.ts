/**
 * `npm run lab capstone`: tests a node made of the learner's layers, among nodes of the reference. The four stages are
 * each layer by itself, a simulation, real nodes over QUIC, and a swarm. If a stage fails, the report names the layers
 * at fault.
 */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { giveReason, printJson } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { quoted } from '#reference/terminal/text.ts';
import { keepCommand } from '../capstone/keep.ts';
import {
  badWeek,
  realDay,
  rollCall,
  swarm,
  type StageFailure,
  type StageOutcome,
} from '../capstone/stages.ts';
import type { KeepNodes } from '../capstone/stay.ts';
import { LABS, type Lab } from '#labs/catalog.ts';
import type { Calls } from '../graft/calls.ts';
import { isLayer, isOfNode } from '../graft/layer-labs.ts';
import type { Grafted } from '../graft/trouble.ts';
import type { Naming } from '../naming.ts';
import { withFolder } from './asked.ts';
import type { CommandContext } from '../context/context.ts';
import {
  counted,
  field,
  fieldLine,
  hanging,
  listed,
  nextLine,
  type Paint,
} from '../context/layout.ts';
import { subjectOf } from '../context/places.ts';
import { CAPSTONE } from './next-step.ts';
import { progressOf, statusOf } from '../learner/progress.ts';
import type { LabRequest } from './request.ts';
import { editionOfCapstone, passKeptLines } from '../learner/upgrade.ts';

const layersOf = (labs: readonly { readonly lab: Lab }[]): string =>
  listed(labs.map(({ lab }) => lab.layer));

/** The labs that can take part. Throws Fault `usage` if another one is named. */
const layerLabs = ({ only }: LabRequest): readonly Lab[] => {
  const labs = LABS.filter(isLayer);
  const other = only?.find((lab) => !labs.includes(lab));
  if (other)
    throw new Fault('usage', `with: lab ${other.number} is no layer of a node: leave it out`);
  return labs;
};

/** The learner's labs that take part: those that were named, or else all that passed when they were last graded. */
const chosenBy = (
  labs: readonly Lab[],
  { of, only, without }: LabRequest,
  { places, state }: CommandContext,
): readonly Naming[] => {
  const isReady = (lab: Lab): boolean =>
    of !== undefined || statusOf(progressOf(lab, { places, state })) === 'yours';
  return labs
    .filter((lab) => (only ? only.includes(lab) : isReady(lab) && !without.includes(lab)))
    .map((lab) => {
      // A folder that is named holds a folder for each lab.
      const own = of === undefined || of === 'solution' ? of : join(of, lab.name);
      return { lab, subject: withFolder(subjectOf(places, lab, own), 'capstone') };
    });
};

/** Labs that were begun and do not take part, because they have not passed here. */
const leftOut = (
  labs: readonly Lab[],
  { of, only, without }: LabRequest,
  context: CommandContext,
) =>
  of !== undefined || only
    ? []
    : labs.flatMap((lab) => {
        const progress = progressOf(lab, context);
        const { points = 0, pointsMax = 0, isUngraded } = progress;
        const reason = isUngraded
          ? 'has not been graded in this folder'
          : `has ${points} of ${pointsMax} points`;
        return statusOf(progress) === 'begun' && !without.includes(lab) ? [{ lab, reason }] : [];
      });

// --- The report -----------------------------------------------------------------------------------------

const STAGES = ['lab checks', 'simulation', 'real nodes', 'swarm'] as const;
/** The same stages in JSON, where scripts may depend on their names. */
const STAGE_IDS = ['roll call', 'a bad week', 'a real day', 'the swarm'] as const;

const stageLine = (index: number, { text, failure }: StageOutcome, paint: Paint): string[] => {
  const lead = `${failure ? 'FAIL' : 'PASS'}  ${index + 1} ${STAGES[index]!.padEnd(12)}`;
  return hanging(lead, text, 2).map(failure ? paint.bad : paint.good);
};

const faultText = ({ culprits, how }: StageFailure): string => {
  const names = listed(culprits.map(({ lab }) => `${lab.layer} (lab ${lab.number})`));
  if (how === 'unsure') return `not sure: it did not fail again. One of ${names}`;
  if (how === 'together') return `${names}: they fail only together`;
  return culprits.length === 1 ? names : `${names}: each of them also fails alone`;
};

/** The report shows the source location of at most this many layers at fault. */
const PLACES_MAX = 3;

const failureLines = (failure: StageFailure): string[] => {
  const { after, saw, because, culprits } = failure;
  return [
    ...(after ? field('after', after, 2) : []),
    ...field('saw', saw, 4),
    ...(because ? field('because', because, 2) : []),
    ...field('at fault', faultText(failure), 3),
    ...culprits
      .slice(0, PLACES_MAX)
      .map(({ where }, index) => fieldLine(index === 0 ? 'where' : '', where)),
  ];
};

/** What a learner can do with a node that has passed. */
const onwardLines = (choiceWords: string, keep: string | undefined): string[] => [
  fieldLine('watch it', commandsHere(`npm run lab capstone stay${choiceWords}`)),
  ...(keep === undefined ? [] : [fieldLine('keep it', commandsHere(keep))]),
];

/** The run in which a stage failed. */
interface Attempt {
  readonly stage: number;
  /** The number of the learner's layers that took part. */
  readonly played: number;
  readonly ofWords: string;
  readonly seed: string;
}

const mergedCalls = (outcomes: readonly StageOutcome[]): Calls =>
  Object.assign({}, ...outcomes.map(({ calls }) => calls ?? {})) as Calls;

/**
 * Returns the command to type after a failure. It repeats this run with only the layers at fault. If the run had only
 * those layers, or failed in the first stage, the command tests one of them by itself.
 */
const nextAfter = (failure: StageFailure, { stage, played, ofWords, seed }: Attempt): string => {
  const { culprits } = failure;
  const [first] = culprits;
  if (stage === 0) return `npm run lab ${first!.lab.number}`;
  // In the simulation, only a failure of the long run has `after`. `versus` plays short runs, so it would not help
  // there.
  const isLongRun = stage === 1 && failure.after !== undefined;
  if (culprits.length === played && !isLongRun) return `npm run lab ${first!.lab.number} versus`;
  const layers = culprits.map(({ lab }) => lab.layer).join(',');
  return `npm run lab capstone with ${layers}${ofWords} seed ${quoted(seed)}`;
};

/** Plays all stages, one after the other; each begins after the one before has passed. Gives the exit code. */
export const capstone = async (
  request: LabRequest,
  context: CommandContext,
  keepNodes: KeepNodes = (_grafts, day) => day(),
): Promise<number> => {
  const { say, note, paint, state } = context;
  const { json, of } = request;
  const labs = layerLabs(request);
  const chosen = chosenBy(labs, request, context);
  const seed = request.seed ?? randomBytes(3).toString('hex');
  const ofWords = of === undefined ? '' : ` of ${/\s/.test(of) ? `"${of}"` : of}`;
  const tell = (...lines: readonly string[]): void => {
    if (!json && lines.length > 0) say(...lines);
  };
  if (chosen.length === 0) {
    const reason = 'the capstone needs at least one lab that you have passed';
    tell(reason, nextLine('npm run lab'));
    if (json) printJson({ ok: false, seed, layers: [], stages: [] }, say);
    giveReason(reason);
    return EXIT.unfinished;
  }
  tell(paint.strong(`capstone  seed ${seed}`), ...field('layers', `your ${layersOf(chosen)}`));

  for (const { lab, reason } of leftOut(labs, request, context)) {
    tell(...field('reference', `${lab.layer}, because lab ${lab.number} ${reason}`));
  }

  const outcomes: StageOutcome[] = [];
  const finish = (outcome: StageOutcome): boolean => {
    tell(...stageLine(outcomes.push(outcome) - 1, outcome, paint));
    return outcome.failure === undefined;
  };
  const roll = await rollCall(chosen);
  const ready: readonly Grafted[] = roll.ready;
  for (const { lab, task } of roll.unfinished) {
    tell(...field('reference', `${lab.layer}, because ${task} is not written yet`));
  }
  const played = ready.map(({ lab }) => lab);
  const areAll = !request.only && request.without.length === 0 && roll.unfinished.length === 0;
  // A learner's own node reads only the learner's own folders, so it cannot run the code that `of` names.
  const keep = of === undefined ? keepCommand(played, areAll, homeAt(undefined)) : undefined;
  const stages = [
    () => Promise.resolve<StageOutcome>(roll),
    () => badWeek(ready, seed, note),
    () => keepNodes(ready, (afterPass) => realDay(ready, { tell, note, paint }, afterPass), keep),
    () => swarm(ready, { tell, note, paint }),
  ];
  if (ready.length > 0 || roll.failure) {
    for (const play of stages) if (!finish(await play())) break;
  }

  const failure = outcomes.at(-1)?.failure;
  const isPassed = outcomes.length === stages.length && !failure;
  const calls = mergedCalls(outcomes);
  const isWhole = ready.length === labs.length && of === undefined;
  if (isPassed && isWhole) state.update(CAPSTONE, { passed: true, edition: editionOfCapstone() });
  if (failure && of === undefined) {
    for (const line of passKeptLines(state.progress(CAPSTONE), editionOfCapstone()))
      context.note(line);
  }
  if (json) {
    const stagesShown = outcomes.map(({ text, failure: found }, index) => ({
      stage: STAGE_IDS[index],
      passed: !found,
      text,
      ...(found && {
        failure: {
          ...found,
          culprits: found.culprits.map(({ lab, where }) => ({
            layer: lab.layer,
            lab: lab.number,
            where,
          })),
        },
      }),
    }));
    const layers = ready.map(({ lab }) => lab.layer);
    printJson({ ok: isPassed, seed, layers, stages: stagesShown, calls }, say, 2);
  }
  if (failure) {
    tell(
      ...failureLines(failure),
      nextLine(
        nextAfter(failure, { stage: outcomes.length - 1, played: ready.length, ofWords, seed }),
      ),
    );
    giveReason(`stage "${STAGES[outcomes.length - 1]}" failed; at fault: ${faultText(failure)}`);
    return EXIT.failed;
  }
  if (!isPassed) {
    tell(nextLine(`npm run lab ${chosen[0]!.lab.number}`));
    giveReason(`the code of your ${layersOf(chosen)} is not written yet`);
    return EXIT.unfinished;
  }
  tell(
    paint.good(
      `PASS  capstone, with your code in ${ready.length} of ${counted(labs.length, 'layer')}`,
    ),
  );
  if (request.isStaying) return EXIT.ok;
  const withWords = areAll ? '' : ` with ${quoted(played.map(({ layer }) => layer).join(','))}`;
  tell(
    ...(played.some(isOfNode) ? onwardLines(withWords + ofWords, keep) : []),
    nextLine('npm run lab'),
  );
  return EXIT.ok;
};
