/** The map: what this machine has, the course by phases, which layers are the learner's, and one next command. */
import { basename } from 'node:path';
import { printJson } from '#reference/terminal/envelope.ts';
import { allLabs, CORE_PATH, PHASES, type Lab } from '#labs/catalog.ts';
import type { ClassFile } from '../context/class-file.ts';
import type { CommandContext } from '../context/context.ts';
import {
  COLUMNS_MAX,
  counted,
  field,
  hanging,
  listed,
  nextLine,
  type Paint,
} from '../context/layout.ts';
import { classNotes, classOf } from '../context/questions.ts';
import { timeText } from '../context/schedule-text.ts';
import { scheduleLines, scheduleOf } from '../context/schedule.ts';
import { CAPSTONE, knownOf, labsIn, stepOf, type Known } from './next-step.ts';
import { statusOf, type Progress } from '../learner/progress.ts';
import { editionOfCapstone, isEarlierPass, keptOf } from '../learner/upgrade.ts';

/** `1.5 hours`, to the next half. */
const hoursText = (minutes: number): string => {
  const hours = Math.ceil(minutes / 30) / 2;
  if (hours < 1) return 'half an hour';
  return counted(hours, 'hour');
};

const describe = (progress: Progress, minutes: number): string => {
  if (progress.isUngraded) return 'not graded here';
  const status = statusOf(progress);
  const { points = 0, pointsMax = 0 } = progress;
  if (status === 'yours') return `passed, ${counted(points, 'point')}`;
  if (status === 'stub') return `not begun, ${hoursText(minutes)}`;
  if (status === 'gave up') return status;
  return progress.problem ? 'does not load' : `${points} of ${pointsMax} points`;
};

/** The star marks what earlier checks gave. */
const starred = (text: string, byEarlierChecks: boolean): string =>
  byEarlierChecks ? `${text}*` : text;

const STAR = 'given by earlier checks, before an upgrade of the kit';

/** A line for each lab that has lost points to an upgrade. */
const lostLines = ({ labs, electives, progressOf }: Known): string[] =>
  [...labs, ...electives].flatMap((lab) => {
    const { earlier: { points: before = 0 } = {}, points = 0 } = progressOf(lab);
    const text = `lab ${lab.number} had ${before} points by earlier checks, and gets ${points} now`;
    return before > points ? field('upgrade', text) : [];
  });

const chapterOf = ({ chapter, number }: Lab): string =>
  `chapter ${/\d+/.exec(basename(chapter))?.[0] ?? number}`;

/** The phases of which there are labs: each with a line a lab, in columns; a narrow terminal has no room for them. */
const rowsOf = (known: Known, { good, strong }: Paint): string[] => {
  const { labs, progressOf, hasPassed, hasPassedEarlier } = known;
  const widths = {
    title: Math.max(...labs.map(({ title }) => title.length)),
    layer: Math.max(...labs.map(({ layer }) => layer.length)),
  };
  const rowOf = (lab: Lab) => {
    const kept = keptOf(lab, progressOf(lab));
    const lead = `     ${lab.number}  `;
    const status = starred(describe(kept, lab.minutes), kept.byEarlierChecks);
    const chapter = chapterOf(lab);
    const columns = `${lab.title.padEnd(widths.title)}  ${chapter}  ${lab.layer.padEnd(widths.layer)}  `;
    const isYours = statusOf(kept) === 'yours' && !kept.isUngraded;
    return {
      lead,
      columns,
      title: `${lab.title}, ${chapter}`,
      status,
      dye: isYours ? good : String,
    };
  };
  const isWide = labs
    .map(rowOf)
    .every(({ lead, columns, status }) => (lead + columns + status).length <= COLUMNS_MAX);
  return PHASES.flatMap((phase) => {
    const rows = labsIn(known, phase).map(rowOf);
    if (rows.length === 0) return [];
    const gate = `     gate ${phase.number}: `;
    const isPassed = hasPassed(phase);
    const passed = starred('passed', hasPassedEarlier(phase));
    return [
      strong(`phase ${phase.number}  ${phase.name}`),
      ...rows.flatMap(({ lead, columns, title, status, dye }) =>
        isWide
          ? [lead + columns + dye(status)]
          : hanging(lead, `${title}: ${status}`).map((line) => dye(line)),
      ),
      ...(phase.gate
        ? hanging(gate, isPassed ? passed : 'integration test of your labs so far').map((line) =>
            isPassed ? good(line) : line,
          )
        : []),
    ];
  });
};

const electiveLines = ({ electives, progressOf }: Known, { good }: Paint): string[] =>
  electives.flatMap((lab) => {
    const kept = keptOf(lab, progressOf(lab));
    const status = starred(describe(kept, lab.minutes), kept.byEarlierChecks);
    const lines = hanging('elective  ', `${lab.number} ${lab.title}, ${chapterOf(lab)}: ${status}`);
    return statusOf(kept) === 'yours' && !kept.isUngraded ? lines.map(good) : lines;
  });

/** Offers the short way through the course, until its labs have passed. */
const corePathLines = ({ labs, progressOf }: Known): string[] => {
  const core = labs.filter(({ name }) => CORE_PATH.includes(name));
  const statuses = core.map((lab) => statusOf(keptOf(lab, progressOf(lab))));
  if (core.length < CORE_PATH.length || statuses.every((status) => status === 'yours')) return [];
  const hours = hoursText(core.reduce((sum, { minutes }) => sum + minutes, 0));
  const path = `Short of time? The core path is labs ${listed(core.map(({ number }) => number))}: ${hours}.`;
  return [
    '',
    ...hanging('', path),
    ...hanging('', 'No lab needs another, so you can also begin with lab 07.'),
  ];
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
  const { labs, electives, progressOf, hasPassed, hasPassedEarlier, hasCapstone } = known;
  const hasEarlierCapstone = isEarlierPass(state.progress(CAPSTONE), editionOfCapstone());
  const { next, note: above, book } = stepOf(known, places);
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
    const more = { ...member, ...(student !== undefined && { student }) };
    const [rows, extra] = [labs.map(rowOf), electives.map(rowOf)];
    printJson(
      { ok: true, doctor: findings, labs: rows, gates, capstone, electives: extra, next, ...more },
      say,
    );
    return 0;
  }
  const fine = findings.filter(({ problem }) => problem === undefined);
  say(...hanging('', `This computer has ${fine.map(({ name }) => name).join(', ')}.`));
  for (const { name, problem } of findings) {
    if (problem === undefined) continue;
    const lead = `It lacks ${name}: `;
    say(...hanging(lead, problem).map((line) => paint.open(line)));
  }
  if (classFile) say(...classLines(context, classFile));
  for (const note of classNotes(context)) say(...hanging('     ', note).map(paint.open));
  const capstone = hanging(
    'capstone  ',
    hasCapstone ? starred('passed', hasEarlierCapstone) : 'final test: all your labs together',
  );
  say(
    '',
    ...rowsOf(known, paint),
    ...(hasCapstone ? capstone.map(paint.good) : capstone),
    ...electiveLines(known, paint),
    // In a class, the teacher has chosen the labs.
    ...(classFile ? ['', ...scheduleLines(classFile)] : corePathLines(known)),
  );
  const hasStar =
    hasEarlierCapstone ||
    PHASES.some(hasPassedEarlier) ||
    all.some((lab) => keptOf(lab, progressOf(lab)).byEarlierChecks);
  say('', ...(hasStar ? field('*', STAR) : []), ...lostLines(known));
  say(...(above ? field(...above) : []), ...(book ? field('book', book) : []), nextLine(next));
  return 0;
};
