/** Collects a learner's progress, and chooses the lab, gate or command that `npm run lab` suggests next. */
import { allLabs, ownNumberOf, PHASES, type Lab, type Phase } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { classOf } from '../context/questions.ts';
import { byDate, namedIn } from '../context/schedule.ts';
import type { LabProgress } from '../context/state.ts';
import { hasGraft } from '../graft/layer-labs.ts';
import { progressOf, statusOf, type LabStatus, type Progress } from '../learner/progress.ts';
import { editionOfCapstone, editionOfGate, isEarlierPass } from '../learner/upgrade.ts';

/** The key under which the state file records that a gate was passed. */
export const gateName = ({ number }: Phase): string => `gate-${number}`;

/** The key under which the state file records that the capstone was passed with all of the learner's layers. */
export const CAPSTONE = 'capstone';

/** The labs of the course, and the learner's progress in them. */
export interface Known {
  readonly warmUp: Lab | undefined;
  readonly labs: readonly Lab[];
  readonly electives: readonly Lab[];
  /** The labs to lead through: in a class, those that count, in the order of their dates. */
  readonly assigned: readonly Lab[];
  readonly progressOf: (lab: Lab) => Progress;
  readonly hasPassed: (phase: Phase) => boolean;
  readonly hasPassedEarlier: (phase: Phase) => boolean;
  /** Whether the capstone was passed with all of the learner's layers. */
  readonly hasCapstone: boolean;
  readonly hasEarlierCapstone: boolean;
}

export const labsIn = ({ labs }: Known, { number }: Phase): readonly Lab[] =>
  labs.filter(({ phase }) => phase === number);

export const knownOf = (context: CommandContext, all = allLabs()): Known => {
  const { labs: remembered } = context.state.read();
  const progress = new Map(all.map((lab) => [lab, progressOf(lab, context)]));
  const hasPassed = (phase: Phase): boolean => remembered[gateName(phase)]?.passed === true;
  const electives = all.filter(({ isElective, isWarmUp }) => isElective && !isWarmUp);
  const labs = all.filter(({ isElective }) => !isElective);
  const classFile = classOf(context);
  return {
    warmUp: all.find(({ isWarmUp }) => isWarmUp),
    labs,
    electives,
    assigned: byDate(classFile, namedIn(classFile, all) ?? labs),
    progressOf: (lab) => progress.get(lab)!,
    hasPassed,
    hasPassedEarlier: (phase) =>
      hasPassed(phase) && isEarlierPass(remembered[gateName(phase)]!, editionOfGate(phase)),
    hasCapstone: remembered[CAPSTONE]?.passed === true,
    hasEarlierCapstone: isEarlierPass(context.state.progress(CAPSTONE), editionOfCapstone()),
  };
};

/** The warm-up, until it is passed or there is work in another lab. */
export const openWarmUp = ({ warmUp, labs, electives, progressOf }: Known): Lab | undefined => {
  const isNew = [...labs, ...electives].every((lab) => statusOf(progressOf(lab)) === 'stub');
  const isOpen = warmUp && ['stub', 'begun'].includes(statusOf(progressOf(warmUp)));
  return isNew && isOpen ? warmUp : undefined;
};

/** The gate to try now: the last one whose labs have all passed, unless that one or the capstone is passed too. */
export const openGate = (known: Known): Phase | undefined => {
  const { labs, progressOf, hasPassed, hasCapstone } = known;
  const reached = PHASES.findLast((phase) => {
    const before = labs.filter((lab) => lab.phase <= phase.number);
    const areYours = before.every((lab) => statusOf(progressOf(lab)) === 'yours');
    return phase.gate && labsIn(known, phase).length > 0 && areYours;
  });
  return reached && !hasPassed(reached) && !hasCapstone ? reached : undefined;
};

/**
 * The lab to work on: the one that was worked on last, if it is not finished, or else the next one after it. People
 * take the labs in any order, so an earlier one comes only when no later one is left.
 */
const openLab = ({ assigned, progressOf }: Known): Lab | undefined => {
  const turnOf = (lab: Lab): number => {
    const { turn = 0 } = progressOf(lab);
    const status = statusOf(progressOf(lab));
    // `turn` orders the labs by their last change. Grading an unchanged stub does not count as work, and files from an
    // earlier release may have no `turn`.
    return status === 'stub' ? -1 : turn || Number(status === 'begun') - 1;
  };
  const turns = assigned.map(turnOf);
  const last = turns.indexOf(Math.max(...turns));
  return [...assigned.slice(last), ...assigned].find((lab) =>
    ['stub', 'begun'].includes(statusOf(progressOf(lab))),
  );
};

/** The next unfinished lab after this one, or else the first before it. An elective comes after all others. */
export const labAfter = (lab: Lab, { assigned, electives, progressOf }: Known): Lab | undefined =>
  [...assigned.slice(assigned.indexOf(lab) + 1), ...assigned, ...electives].find(
    (other) => other !== lab && ['stub', 'begun'].includes(statusOf(progressOf(other))),
  );

/**
 * The command to suggest after a pass: `graft`, which runs the layer in a real node, until that has passed once, and
 * then the map.
 */
export const afterPass = (lab: Lab, { grafted = false }: LabProgress): string =>
  grafted || !hasGraft(lab) ? 'npm run lab' : `npm run lab ${lab.number} graft`;

/** The next command, and the note above it. */
interface Step {
  readonly next: string;
  readonly note?: readonly [name: string, text: string];
  /** The lab whose chapter is to be read first. */
  readonly unread?: Lab;
}

/** One command that grades all work which is not graded here; undefined if there is none. */
const catchUp = ({ labs, electives, assigned, progressOf }: Known): Step | undefined => {
  const ungraded = [...labs, ...electives].filter((lab) => progressOf(lab).isUngraded);
  if (ungraded.length === 0) return undefined;
  if (ungraded.length === 1) return { next: `npm run lab ${ungraded[0]!.number}` };
  if (ungraded.every((lab) => assigned.includes(lab))) return { next: 'npm run grade' };
  // One report cannot hold an elective beside a teacher's lab that has taken its number.
  const named = ungraded.filter((lab) => lab.number === ownNumberOf(lab));
  return { next: `npm run grade ${named.map(({ number }) => number).join(' ')}` };
};

/** Ungraded and begun work comes first, then the gate of what is done, then the next lab; at the end the capstone. */
export const stepOf = (known: Known): Step => {
  const grading = catchUp(known);
  if (grading) return grading;
  const { labs, assigned, progressOf, hasCapstone } = known;
  const isChosen = labs.some((lab) => !assigned.includes(lab));
  // The map of a class leads through the labs that its teacher has chosen, and no others.
  const warmUp = !isChosen && openWarmUp(known);
  if (warmUp) return { next: `npm run lab ${warmUp.number}` };
  const having = (status: LabStatus): readonly Lab[] =>
    assigned.filter((lab) => statusOf(progressOf(lab)) === status);
  const [open, gate] = [openLab(known), openGate(known)];
  if (open && having('begun').includes(open)) return { next: `npm run lab ${open.number}` };
  if (gate) return { next: `npm run lab gate ${gate.number}` };
  if (open) return { next: `npm run lab ${open.number}`, unread: open };
  const fresh = having('yours').find((lab) => hasGraft(lab) && progressOf(lab).grafted !== true);
  if (fresh && !hasCapstone) return { next: `npm run lab ${fresh.number} graft` };
  // A learner who gave up can read the solution, and still pass.
  const [givenUp] = having('gave up');
  if (givenUp) return { next: `npm run lab ${givenUp.number} diff` };
  const next = `npm run lab ${assigned.at(-1)!.number} diff`;
  if (isChosen) {
    return {
      next,
      note: ['done', 'every lab of your class has passed; the others are open to you too'],
    };
  }
  if (!hasCapstone) return { next: 'npm run lab capstone' };
  const elective = openLab({ ...known, assigned: known.electives });
  return {
    next: elective ? `npm run lab ${elective.number}` : next,
    note: [
      'done',
      'you have passed every lab, and your layers have passed the capstone together. To go on, open the book with "npm run lab read", and read the last part of its chapter Capstone',
    ],
  };
};
