/**
 * `npm run lab` without a lab: prints the map of the course. It shows which tools this machine has, the labs by phase
 * with the learner's progress, and one next command.
 */
import { printJson } from '#reference/terminal/envelope.ts';
import { allLabs, CORE_PATH, PHASES, type Lab } from '#labs/catalog.ts';
import { chapterTitleOf } from '../book/contents.ts';
import type { ClassFile } from '../context/class-file.ts';
import type { CommandContext } from '../context/context.ts';
import { field, hanging, listed, nextLine } from '../context/layout.ts';
import { classNotes, classOf } from '../context/questions.ts';
import { timeText } from '../context/schedule-text.ts';
import { scheduleLines, scheduleOf } from '../context/schedule.ts';
import { statusOf } from '../learner/progress.ts';
import { keptOf } from '../learner/upgrade.ts';
import { hoursText, rowLines } from './map-rows.ts';
import { knownOf, stepOf, type Known } from './next-step.ts';

/** The number of lines that a terminal of 80 by 24 shows above its prompt. A longer map leaves out its empty lines. */
const LINES_MAX = 23;

const STAR = 'given by earlier checks, before an upgrade of the kit';

/** A line for each lab that has lost points to an upgrade. */
const lostLines = ({ labs, electives, progressOf }: Known): string[] =>
  [...labs, ...electives].flatMap((lab) => {
    const { earlier: { points: before = 0 } = {}, points = 0 } = progressOf(lab);
    const text = `lab ${lab.number} had ${before} points by earlier checks, and gets ${points} now`;
    return before > points ? field('upgrade', text) : [];
  });

/** The chapter of a lab, and the command that opens it. */
const chapterLines = (lab: Lab, root: string): string[] => {
  const title = chapterTitleOf(root, lab);
  if (title === undefined) return [];
  const command = `npm run lab ${lab.number} read`;
  const together = field('chapter', `${title}: ${command}`);
  return together.length === 1 ? together : [...field('chapter', title), ...field('read', command)];
};

/** Offers the short way through the course, until its labs have passed. */
const corePathLines = ({ labs, progressOf }: Known): string[] => {
  const core = labs.filter(({ name }) => CORE_PATH.includes(name));
  const statuses = core.map((lab) => statusOf(keptOf(lab, progressOf(lab))));
  if (core.length < CORE_PATH.length || statuses.every((status) => status === 'yours')) return [];
  const hours = hoursText(core.reduce((sum, { minutes }) => sum + minutes, 0));
  const numbers = listed(core.map(({ number }) => number));
  return hanging('', `The core path is labs ${numbers}: ${hours}. Or begin with lab 07.`);
};

/** The class, the name in it, and the date if all labs share it. */
const classLines = (context: CommandContext, { class: name, due, dates }: ClassFile): string[] => {
  const { student } = context.state.read();
  const facts = [
    name,
    ...(student === undefined ? [] : [`you are ${student}`]),
    ...(due === undefined || dates ? [] : [`due ${timeText(due)}`]),
  ];
  return field('class', facts.join('; '));
};

/** Prints what this computer has, the map and the next command; as JSON if asked. */
export const map = async (
  context: CommandContext,
  json: boolean,
  all = allLabs(),
): Promise<number> => {
  const { places, state, say, paint } = context;
  const classFile = classOf(context);
  const { examine } = await import('./doctor.ts');
  const findings = await examine(places);
  const { student } = state.read();
  const known = knownOf(context, all);
  const {
    warmUp,
    labs,
    electives,
    progressOf,
    hasPassed,
    hasPassedEarlier,
    hasCapstone,
    hasEarlierCapstone,
  } = known;
  const { next, note: above, unread } = stepOf(known);
  if (json) {
    const mark = (byEarlierChecks: boolean): object => (byEarlierChecks ? { byEarlierChecks } : {});
    const rowOf = (lab: Lab): object => {
      const kept = keptOf(lab, progressOf(lab));
      const { points = 0, pointsMax } = kept;
      const standing = statusOf(kept);
      const { name, layer, phase, minutes, chapter } = lab;
      return {
        lab: name,
        layer,
        standing,
        points,
        pointsMax,
        phase,
        minutes,
        chapter,
        ...mark(kept.byEarlierChecks),
        ...(kept.isUngraded && { ungraded: true }),
      };
    };
    const gates = PHASES.filter(({ gate }) => gate).map((phase) => ({
      gate: phase.number,
      passed: hasPassed(phase),
      ...mark(hasPassedEarlier(phase)),
    }));
    const capstone = { passed: hasCapstone, ...mark(hasEarlierCapstone) };
    const member = classFile && {
      class: classFile.class,
      ...(classFile.due !== undefined && { due: classFile.due }),
      schedule: scheduleOf(classFile),
      ...(classFile.penalty && { penalty: classFile.penalty }),
    };
    const more = {
      ...(warmUp && { warmUp: rowOf(warmUp) }),
      ...member,
      ...(student !== undefined && { student }),
    };
    const [rows, extra] = [labs.map(rowOf), electives.map(rowOf)];
    printJson(
      { ok: true, doctor: findings, labs: rows, gates, capstone, electives: extra, next, ...more },
      say,
    );
    return 0;
  }
  const fine = findings.filter(({ problem }) => problem === undefined);
  const hasStar =
    hasEarlierCapstone ||
    PHASES.some(hasPassedEarlier) ||
    all.some((lab) => keptOf(lab, progressOf(lab)).byEarlierChecks);
  const lines = [
    ...hanging('', `This computer has ${fine.map(({ name }) => name).join(', ')}.`),
    ...findings.flatMap(({ name, problem }) =>
      problem === undefined ? [] : hanging(`It lacks ${name}: `, problem).map(paint.open),
    ),
    ...(classFile ? classLines(context, classFile) : []),
    ...classNotes(context).flatMap((text) => hanging('     ', text).map(paint.open)),
    '',
    ...rowLines(known, paint),
    '',
    // In a class, the teacher has chosen the labs.
    ...(classFile ? scheduleLines(classFile) : corePathLines(known)),
    ...(hasStar ? field('*', STAR) : []),
    ...lostLines(known),
    ...(above ? field(...above) : []),
    ...(unread ? chapterLines(unread, places.root) : []),
    nextLine(next),
  ];
  say(...(lines.length > LINES_MAX ? lines.filter((line) => line !== '') : lines));
  return 0;
};
