/**
 * Lays out the map of the course that `npm run lab` prints: a row for each lab and for the capstone, with the phases
 * and their gates (integration tests) beside them.
 */
import { PHASES, type Lab } from '#labs/catalog.ts';
import { COLUMNS_MAX, counted, hanging, plain, type Paint } from '../context/layout.ts';
import { statusOf, type Progress } from '../learner/progress.ts';
import { keptOf } from '../learner/upgrade.ts';
import { labsIn, type Known } from './next-step.ts';

/** Formats minutes as `1.5 hours`, rounded up to half an hour. */
export const hoursText = (minutes: number): string => {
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

/** The warm-up counts for no mark, so its row has no points. */
const describeWarmUp = (progress: Progress, minutes: number): string => {
  const status = statusOf(progress);
  if (status === 'stub') return `not begun, ${counted(minutes, 'minute')}`;
  return status === 'yours' && !progress.isUngraded ? 'passed' : 'begun';
};

/** Adds a star to a result that comes from the checks before an upgrade of the kit. */
const starred = (text: string, byEarlierChecks: boolean): string =>
  byEarlierChecks ? `${text}*` : text;

/** A lab, a gate or the capstone, and how far the learner is with it. */
interface Row {
  /** The number of a lab with the space after it, or else nothing. */
  readonly lead: string;
  readonly name: string;
  readonly status: string;
  readonly dye: Paint['good'];
}

/** A phase that has labs. */
interface Group {
  readonly title: string;
  readonly labs: readonly Row[];
  readonly gate: Row | undefined;
}

interface Rows {
  /** The warm-up. */
  readonly first: readonly Row[];
  readonly phases: readonly Group[];
  /** The capstone and the electives. */
  readonly last: readonly Row[];
}

const rowsOf = (known: Known, { good }: Paint, aboutGate: string): Rows => {
  const labRow = (lab: Lab): Row => {
    const kept = keptOf(lab, known.progressOf(lab));
    const words = (lab.isWarmUp ? describeWarmUp : describe)(kept, lab.minutes);
    const status = starred(words, kept.byEarlierChecks);
    return {
      lead: `${lab.number}  `,
      name: lab.title,
      status: lab.isElective ? `${status} (${lab.isWarmUp ? 'warm-up' : 'elective'})` : status,
      dye: statusOf(kept) === 'yours' && !kept.isUngraded ? good : String,
    };
  };
  const testRow = (name: string, about: string, isPassed: boolean, isEarlier: boolean): Row =>
    isPassed
      ? { lead: '', name, status: starred('passed', isEarlier), dye: good }
      : { lead: '', name, status: about, dye: String };
  const phases = PHASES.map((phase) => ({
    title: phase.name,
    labs: labsIn(known, phase).map(labRow),
    gate:
      phase.gate &&
      testRow(
        `gate ${phase.number}`,
        aboutGate,
        known.hasPassed(phase),
        known.hasPassedEarlier(phase),
      ),
  }));
  const capstone = testRow(
    'capstone',
    'final test of all your labs together',
    known.hasCapstone,
    known.hasEarlierCapstone,
  );
  return {
    first: known.warmUp ? [labRow(known.warmUp)] : [],
    phases: phases.filter(({ labs }) => labs.length > 0),
    last: [capstone, ...known.electives.map(labRow)],
  };
};

const widthOf = (texts: readonly string[]): number =>
  Math.max(0, ...texts.map(({ length }) => length));

/** A bracket joins the labs of a phase. It has the title of the phase at its top, and the gate at its bottom. */
const inColumns = ({ first, phases, last }: Rows, strong: Paint['strong']): string[] => {
  const inPhases = phases.flatMap(({ labs }) => labs);
  const nameWidth = widthOf([...first, ...inPhases, ...last].map(({ lead, name }) => lead + name));
  const statusWidth = widthOf(inPhases.map(({ status }) => status));
  const cellsOf = (row: Row | undefined, width = 0): string => {
    const { lead = '', name = '', status = '', dye = String } = row ?? {};
    return `  ${(lead + name).padEnd(nameWidth)}  ${dye(status.padEnd(width))}`;
  };
  const linesOf = ({ title, labs, gate }: Group): string[] => {
    const bottom = gate ? `┘ ${gate.dye(`${gate.name}: ${gate.status}`)}` : '┘';
    const bracket = [`┐ ${strong(title)}`, ...labs.slice(2).map(() => '│'), bottom];
    return bracket.map((piece, index) => `${cellsOf(labs[index], statusWidth)}  ${piece}`);
  };
  const alone = (row: Row): string => cellsOf(row);
  return [...first.map(alone), ...phases.flatMap(linesOf), ...last.map(alone)];
};

/** Each phase is a heading above its labs and its gate. */
const asList = ({ first, phases, last }: Rows, strong: Paint['strong']): string[] => {
  const linesOf = ({ lead, name, status, dye }: Row): string[] =>
    hanging(`  ${lead}`, `${name}: ${status}`).map((line) => dye(line));
  return [
    ...first.flatMap(linesOf),
    ...phases.flatMap(({ title, labs, gate }) => [
      strong(title),
      ...[...labs, ...(gate ? [gate] : [])].flatMap(linesOf),
    ]),
    '',
    ...last.flatMap(linesOf),
  ];
};

/** The description of a gate: the full one, and a short one for a map with long titles. */
const ABOUT_GATE = ['integration test', 'test'] as const;

/** The rows in columns, or as a list if the terminal is too narrow for that. */
export const rowLines = (known: Known, paint: Paint): string[] => {
  const fitting = ABOUT_GATE.find(
    (about) => widthOf(inColumns(rowsOf(known, plain, about), String)) <= COLUMNS_MAX,
  );
  return fitting === undefined
    ? asList(rowsOf(known, paint, ABOUT_GATE[0]), paint.strong)
    : inColumns(rowsOf(known, paint, fitting), paint.strong);
};
