/** The map: what this machine has, the course by phases, which layers are the learner's, and one next command. */
import { basename, join } from 'node:path';
import { printJson } from '#reference/terminal/envelope.ts';
import { allLabs, ELECTIVES, PHASES, type Lab, type Phase } from '#labs/catalog.ts';
import type { ClassFile } from '../context/class-file.ts';
import type { CommandContext } from '../context/context.ts';
import { COLUMNS_MAX, counted, field, hanging, nextLine, type Paint } from '../context/layout.ts';
import { shown, type Places } from '../context/places.ts';
import { classNotes, classOf } from '../context/questions.ts';
import type { LabProgress } from '../context/state.ts';
import { hasGraft } from '../graft/layer-labs.ts';
import { editionOfCapstone, editionOfGate, isEarlierPass, keptOf } from './upgrade.ts';

/** How far a lab is, by its last grading: nothing is graded here. */
export type LabStatus = 'yours' | 'gave up' | 'stub' | 'begun';

export const statusOf = (progress: LabProgress): LabStatus => {
  const { verdicts, points = 0, gaveUp = false, problem } = progress;
  if (problem) return gaveUp ? 'gave up' : 'begun';
  const found = Object.values(verdicts ?? {});
  if (found.length > 0 && found.every((verdict) => verdict === 'pass')) return 'yours';
  if (gaveUp) return 'gave up';
  const untouched = found.every((verdict) => verdict === 'unfinished' || verdict === 'pass');
  return points === 0 && untouched ? 'stub' : 'begun';
};

/** `1.5 hours`, to the next half. */
const hoursText = (minutes: number): string => {
  const hours = Math.ceil(minutes / 30) / 2;
  if (hours < 1) return 'half an hour';
  return counted(hours, 'hour');
};

const describe = (progress: LabProgress, minutes: number): string => {
  const status = statusOf(progress);
  const { points = 0, pointsMax = 0 } = progress;
  if (status === 'yours') return `${status}, ${counted(points, 'point')}`;
  if (status === 'stub') return `not begun, ${hoursText(minutes)}`;
  if (status === 'gave up') return status;
  return progress.problem ? 'does not load' : `${points} of ${pointsMax} points`;
};

/** Where the state keeps that a gate was passed. */
export const gateName = ({ number }: Phase): string => `gate-${number}`;

/** Where the state keeps that a node with all layers of the learner's has passed. */
export const CAPSTONE = 'capstone';

/** What is known of the learner. */
interface Known {
  readonly labs: readonly Lab[];
  readonly electives: readonly Lab[];
  /** The labs to lead through: in a class, those that count. */
  readonly assigned: readonly Lab[];
  readonly progressOf: (lab: Lab) => LabProgress;
  readonly hasPassed: (phase: Phase) => boolean;
  readonly hasPassedEarlier: (phase: Phase) => boolean;
  /** A node with all layers of the learner's has passed. */
  readonly hasCapstone: boolean;
}

const labsIn = ({ labs }: Known, { number }: Phase): readonly Lab[] =>
  labs.filter(({ phase }) => phase === number);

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
    const isYours = statusOf(kept) === 'yours';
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
        ? hanging(gate, isPassed ? passed : 'all of your layers so far in one node').map((line) =>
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
    return statusOf(kept) === 'yours' ? lines.map(good) : lines;
  });

/** The gate to try now: the last one whose labs have all passed, unless that one or the capstone is passed too. */
const openGate = (known: Known): Phase | undefined => {
  const { labs, progressOf, hasPassed, hasCapstone } = known;
  const reached = PHASES.findLast((phase) => {
    const before = labs.filter((lab) => lab.phase <= phase.number);
    const areYours = before.every((lab) => statusOf(progressOf(lab)) === 'yours');
    return phase.gate && labsIn(known, phase).length > 0 && areYours;
  });
  return reached && !hasPassed(reached) && !hasCapstone ? reached : undefined;
};

/**
 * The lab to work on: the one that was worked on last, if it is not finished, or else the next one behind it. People take
 * the labs in any order, so an earlier one comes only when no later one is left.
 */
const openLab = ({ assigned, progressOf }: Known): Lab | undefined => {
  const turnOf = (lab: Lab): number => {
    const { turn = 0 } = progressOf(lab);
    const status = statusOf(progressOf(lab));
    // A look at a stub is no work. The files of a released version have no turn.
    return status === 'stub' ? -1 : turn || Number(status === 'begun') - 1;
  };
  const turns = assigned.map(turnOf);
  const last = turns.indexOf(Math.max(...turns));
  return [...assigned.slice(last), ...assigned].find((lab) =>
    ['stub', 'begun'].includes(statusOf(progressOf(lab))),
  );
};

/** After a pass: the layer in the real node, once; then the map. */
export const afterPass = (lab: Lab, { grafted = false }: LabProgress): string =>
  grafted || !hasGraft(lab) ? 'npm run lab' : `npm run lab ${lab.number} graft`;

/** The next command, and what is said above it. */
interface Step {
  readonly next: string;
  readonly note?: readonly [name: string, text: string];
  /** The command that opens the chapter of the note. */
  readonly book?: string;
}

/** What was begun comes first, then the gate of what is done, then the next lab; at the end the real node. */
const stepOf = (known: Known, places: Places): Step => {
  const { labs, assigned, progressOf, hasCapstone } = known;
  const pageOf = (file: string): string => shown(places, join(places.root, file));
  const having = (status: LabStatus): readonly Lab[] =>
    assigned.filter((lab) => statusOf(progressOf(lab)) === status);
  const [open, gate] = [openLab(known), openGate(known)];
  if (open && having('begun').includes(open)) return { next: `npm run lab ${open.number}` };
  if (gate) return { next: `npm run lab gate ${gate.number}` };
  if (open) {
    const next = `npm run lab ${open.number}`;
    return { next, note: ['read', pageOf(open.chapter)], book: `${next} read` };
  }
  const fresh = having('yours').find((lab) => hasGraft(lab) && progressOf(lab).grafted !== true);
  if (fresh && !hasCapstone) return { next: `npm run lab ${fresh.number} graft` };
  // Whoever gave up may look, and still try.
  const [givenUp] = having('gave up');
  if (givenUp) return { next: `npm run lab ${givenUp.number} diff` };
  const next = `npm run lab ${assigned.at(-1)!.number} diff`;
  if (labs.some((lab) => !assigned.includes(lab))) {
    return {
      next,
      note: ['done', 'every lab of your class has passed; the others are open to you too'],
    };
  }
  if (!hasCapstone) return { next: 'npm run lab capstone' };
  const further = `To go on: the last part of ${pageOf('modules/15-capstone.md')}`;
  const elective = openLab({ ...known, assigned: known.electives });
  return {
    next: elective ? `npm run lab ${elective.number}` : next,
    note: ['done', `every layer here is yours, and all of them ran in one real node. ${further}`],
  };
};

const TIME: Intl.DateTimeFormatOptions = {
  weekday: 'short',
  day: 'numeric',
  month: 'short',
  year: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  timeZoneName: 'short',
};

/** The class, the name in it, and when the work is due: in the time of this computer. */
const classLines = (context: CommandContext, { class: name, due }: ClassFile): string[] => {
  const { student } = context.state.read();
  const facts = [
    name,
    ...(student === undefined ? [] : [`you are ${student}`]),
    ...(due === undefined
      ? []
      : [`due ${new Intl.DateTimeFormat('en-GB', TIME).format(new Date(due))}`]),
  ];
  return field('class', facts.join('; '));
};

/** Prints doctor, map and next command; as JSON if asked. */
export const map = async (
  context: CommandContext,
  json: boolean,
  all = allLabs(),
): Promise<number> => {
  const { places, state, say, paint } = context;
  const classFile = classOf(context);
  const { examine } = await import('./doctor.ts');
  const findings = await examine(places);
  const { labs: remembered, student } = state.read();
  const progressOf = (lab: Lab): LabProgress => remembered[lab.name] ?? {};
  const hasPassed = (phase: Phase): boolean => remembered[gateName(phase)]?.passed === true;
  const hasCapstone = remembered[CAPSTONE]?.passed === true;
  const hasPassedEarlier = (phase: Phase): boolean =>
    hasPassed(phase) && isEarlierPass(remembered[gateName(phase)]!, editionOfGate(phase));
  const hasEarlierCapstone = isEarlierPass(remembered[CAPSTONE] ?? {}, editionOfCapstone());
  const electives = all.filter((lab) => ELECTIVES.includes(lab));
  const labs = all.filter((lab) => !electives.includes(lab));
  const counting = all.filter(({ number, name }) =>
    classFile?.labs?.some((each) => each === number || each === name),
  );
  const assigned = counting.length > 0 ? counting : labs;
  const known: Known = {
    labs,
    electives,
    assigned,
    progressOf,
    hasPassed,
    hasPassedEarlier,
    hasCapstone,
  };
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
  say(
    paint.strong('doctor'),
    ...hanging('     here      ', fine.map(({ name }) => name).join(', ')),
  );
  for (const { name, problem } of findings) {
    if (problem === undefined) continue;
    const lead = `     missing   ${name}: `;
    say(...hanging(lead, problem).map((line) => paint.open(line)));
  }
  if (classFile) say(...classLines(context, classFile));
  for (const note of classNotes(context)) say(...hanging('     ', note).map(paint.open));
  const capstone = hanging(
    'capstone  ',
    hasCapstone ? starred('passed', hasEarlierCapstone) : 'all of your layers in one real node',
  );
  say(
    '',
    ...rowsOf(known, paint),
    ...(hasCapstone ? capstone.map(paint.good) : capstone),
    ...electiveLines(known, paint),
  );
  const hasStar =
    hasEarlierCapstone ||
    PHASES.some(hasPassedEarlier) ||
    all.some((lab) => keptOf(lab, progressOf(lab)).byEarlierChecks);
  say('', ...(hasStar ? field('*', STAR) : []), ...lostLines(known));
  say(...(above ? field(...above) : []), ...(book ? field('book', book) : []), nextLine(next));
  return 0;
};
