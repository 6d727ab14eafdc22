/**
 * Runs a parsed request of `npm run lab` by calling the module of its action. Modules that are slow to load are
 * imported here only when they are needed.
 */
import { existsSync } from 'node:fs';
import { Fault } from '#contracts/faults.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { quoted } from '#reference/terminal/text.ts';
import { ELECTIVES, LABS, ownNumberOf, WARM_UP, type Lab, type Phase } from '#labs/catalog.ts';
import type { Naming } from '../naming.ts';
import { gradingOf, openGrading, refuseOthersToken, withFolder } from './asked.ts';
import type { CommandContext } from '../context/context.ts';
import { isWorkLeft } from '../context/earlier.ts';
import type { GradedLab } from './gate.ts';
import { hanging, nextLine } from '../context/layout.ts';
import { subjectOf, type FolderSubject, type Subject } from '../context/places.ts';
import { changeNote, classNotes } from '../context/questions.ts';
import { editorVariables } from '../grading/node/editor-debugger.ts';
import { hasGraft, isOfNode } from '../graft/layer-labs.ts';
import type { LabAction } from './grammar.ts';
import type { LabRequest } from './request.ts';
import type { Grading } from './verdict/grader.ts';
import type { Watched } from './watch/regrading.ts';

/**
 * Returns the learner's other labs for `with mine`, and prints which layers come from them and which from the
 * reference.
 */
const othersFor = async (
  lab: Lab,
  { withMine, action }: LabRequest,
  context: CommandContext,
): Promise<readonly Naming[]> => {
  if (!withMine) return [];
  const { NODE, otherLayers, othersOf } = await import('./with-mine.ts');
  const layers =
    action === 'graft' && isOfNode(lab) ? NODE : ((await lab.checkpoint()).around ?? []);
  const others = othersOf(lab, layers, context);
  const labs = others.map((other) => other.lab);
  for (const line of otherLayers(lab, layers, labs)) context.note(line);
  return others;
};

/** Builds the `Grading` for `grade`, `debug` and `watch`. */
const prepare = async (
  lab: Lab,
  request: LabRequest,
  context: CommandContext,
): Promise<Grading> => {
  const others = await othersFor(lab, request, context);
  const written = others.map(({ lab, subject: { folder } }) => ({ lab, folder }));
  const { check, all, seed, withMine } = request;
  if (check !== undefined) {
    const { checkNamed } = await import('./hints.ts');
    checkNamed(await lab.checkpoint(), check);
  }
  const one = check !== undefined && { check };
  const runWords =
    (seed === undefined ? '' : ` seed ${quoted(seed)}`) + (withMine ? ' with mine' : '');
  const opened = await openGrading(lab, request, context);
  if (opened.subject.name === 'mine' && !request.json && request.form === undefined) {
    (await import('./files.ts')).addExample(lab, context);
  }
  return { ...opened, others: written, all, runWords, ...one };
};

const grade = async (lab: Lab, request: LabRequest, context: CommandContext): Promise<number> => {
  const { gradeLab } = await import('./grade-lab.ts');
  const { openGrader } = await import('./verdict/open-grader.ts');
  const grading = await prepare(lab, request, context);
  const { form, to } = request;
  if (form !== undefined) {
    const { drawGraded } = await import('./picture.ts');
    return drawGraded(grading, { form, to }, context);
  }
  if (grading.debug && !editorVariables())
    context.note('waiting for a debugger: open chrome://inspect, or attach your editor');
  return gradeLab(grading, context, request.json, openGrader);
};

const prepareWatch = async (request: LabRequest, context: CommandContext): Promise<Watched> => {
  const grading = await prepare(request.lab!, request, context);
  return { ...grading, subject: withFolder(grading.subject, 'watch') };
};

const replay = async (request: LabRequest, context: CommandContext): Promise<number> => {
  const { readToken } = await import('../grading/token.ts');
  const { replay } = await import('../grading/grade.ts');
  const { sourceOf } = await import('./verdict/open-grader.ts');
  const { holds, printReplay } = await import('./replay.ts');
  const token = request.token ?? '';
  const { check, seed, isElective } = readToken(token);
  const lab = (isElective ? [WARM_UP, ...ELECTIVES] : LABS).find(
    (each) => ownNumberOf(each) === check.slice(0, 2),
  );
  if (!lab) {
    throw new Fault(
      'usage',
      `this token belongs to check ${check} of a lab that this kit does not have`,
    );
  }
  if (request.lab && request.lab !== lab) {
    const whose = ownNumberOf(request.lab) === ownNumberOf(lab) ? ` of ${lab.name}` : '';
    throw new Fault(
      'usage',
      `this token belongs to check ${check}${whose}, which is not in the lab that you named`,
    );
  }
  const grading = await openGrading(lab, request, context);
  const { folder } = grading.subject;
  if (folder !== undefined && !existsSync(folder)) {
    throw new Fault(
      'usage',
      `there are no files of lab ${lab.number} here. Name the folder that has them: replay ${token} of FOLDER`,
    );
  }
  await refuseOthersToken({ check, seed }, grading);
  if (request.isPlayed) return (await import('./play.ts')).play(grading, request, context);
  const { name, words, pathOf } = grading.subject;
  const again = `npm run lab ${lab.number}${words}`;
  const nextOf = (isGood: boolean): string =>
    isGood || words !== '' ? again : `${again} hint ${check}`;
  const { form, to } = request;
  if (form !== undefined) {
    const { draw } = await import('./picture.ts');
    const { sceneOfToken } = await import('./scene.ts');
    const isGood = await draw(
      await sceneOfToken(token, grading, form),
      grading,
      { form, to },
      context,
    );
    if (form === 'html') context.say(nextLine(nextOf(isGood)));
    return isGood ? EXIT.ok : EXIT.failed;
  }
  const found = await replay(token, {
    lab,
    subject: name,
    ownSeed: grading.ownSeed,
    ...sourceOf(grading.subject),
  });
  const next = nextOf(holds(found));
  return printReplay(found, { pathOf, next, paint: context.paint }, context, request.json);
};

const versus = async (
  lab: Lab,
  subject: FolderSubject,
  seed: string | undefined,
  { state }: CommandContext,
): Promise<number> => {
  const { versus } = await import('../versus/versus.ts');
  const { afterPass } = await import('./next-step.ts');
  const next = subject.name === 'mine' ? afterPass(lab, state.progress(lab.name)) : undefined;
  return versus({ lab, subject }, seed, next);
};

/**
 * Runs `graft`, which puts the lab's layer into a real node. A pass is stored, so that the map suggests the next step.
 */
const graft = async (
  lab: Lab,
  subject: FolderSubject,
  request: LabRequest,
  context: CommandContext,
): Promise<number> => {
  if (!hasGraft(lab)) {
    throw new Fault(
      'usage',
      `lab ${lab.number} has no graft, because it is no layer of a node. To grade it: npm run lab ${lab.number}${subject.words}`,
    );
  }
  const { graft } = await import('../graft/graft.ts');
  const others = await othersFor(lab, request, context);
  const code = await graft({ lab, subject }, request.words, others);
  const hasPassed = code === 0 && !request.words.includes('help');
  if (hasPassed && subject.name === 'mine') context.state.update(lab.name, { grafted: true });
  return code;
};

const capstone = async (request: LabRequest, context: CommandContext): Promise<number> => {
  const { capstone } = await import('./capstone.ts');
  if (!request.isStaying) return capstone(request, context);
  const { stayAfter } = await import('../capstone/stay.ts');
  return stayAfter((keepNodes) => capstone(request, context, keepNodes), context);
};

/** Runs the gate of a phase: grades every lab so far, and then runs their layers together in one node. */
const gate = async (
  phase: Phase,
  request: LabRequest,
  context: CommandContext,
): Promise<number> => {
  const { gate, labsOf, ofWord } = await import('./gate.ts');
  const { gradeOnce } = await import('./grade-lab.ts');
  const { openGrader } = await import('./verdict/open-grader.ts');
  const graded: GradedLab[] = [];
  for (const lab of labsOf(phase)) {
    const of = ofWord(request.of, lab);
    const grading = gradingOf(lab, { ...request, of }, context);
    const subject = withFolder(grading.subject, 'gate');
    // A lab that is not begun gets no folder: its stub is graded where it is.
    const isUnbegun = !existsSync(subject.folder) && !isWorkLeft(context.places, lab);
    const folder = isUnbegun ? context.places.stub(lab) : subject.folder;
    const grader = await openGrader({ ...grading, subject: { ...subject, folder } });
    try {
      const result = await (isUnbegun ? grader.grade() : gradeOnce(grader, grading, context));
      graded.push({ lab, subject, result, isUnbegun, isNoLayer: lab.adapter === undefined });
    } finally {
      await grader.close();
    }
  }
  return gate(phase, graded, context, request.json);
};

/** Performs an action that is about one lab. */
const performOn = async (
  lab: Lab,
  request: LabRequest,
  context: CommandContext,
): Promise<number> => {
  const { action, of, check } = request;
  const subject = (): Subject => subjectOf(context.places, lab, of);
  switch (action) {
    case 'watch':
      return (await import('./watch/watch.ts')).watch(request, context, prepareWatch);
    case 'reset':
      return (await import('./files.ts')).reset(lab, context);
    case 'undo':
      return (await import('./files.ts')).undo(lab, context);
    case 'diff':
      return (await import('./diff.ts')).diff(lab, withFolder(subject(), action), context);
    case 'hint':
      return (await import('./hints.ts')).hint(
        lab,
        check,
        context,
        request.all ? 'general' : 'specific',
      );
    case 'play':
      return (await import('./play.ts')).play(
        await openGrading(lab, request, context),
        request,
        context,
      );
    case 'questions': {
      const { showCase } = await import('./case.ts');
      const grading = await openGrading(lab, request, context);
      const changed = grading.subject.name === 'mine' && changeNote(context, lab, grading.ownSeed);
      if (changed) context.note(changed);
      if (grading.subject.name === 'mine')
        (await import('./files.ts')).keepQuestions(lab, grading.ownSeed, context);
      return showCase(grading, request, context);
    }
    case 'give-up':
      return (await import('./hints.ts')).giveUp(lab, context);
    case 'versus':
      return versus(lab, withFolder(subject(), action), request.seed, context);
    case 'graft':
      return graft(lab, withFolder(subject(), action), request, context);
    default:
      return grade(lab, request, context);
  }
};

/** The commands that ask the learner's questions. */
const ASKING: readonly LabAction[] = ['grade', 'watch', 'questions', 'gate', 'replay'];

/** After one of these commands, its lab is the one that the learner worked on last. */
const WORKING: readonly LabAction[] = [
  'grade',
  'watch',
  'debug',
  'hint',
  'questions',
  'test',
  'play',
];

/** Performs the request, and returns the exit code. */
export const perform = async (request: LabRequest, context: CommandContext): Promise<number> => {
  const { action, lab, phase, json, of, as, to } = request;
  if (action === 'help') return (await import('./help.ts')).help(lab, context);
  if (request.whyLab !== undefined) {
    for (const line of hanging('', `lab ${lab!.number}, because ${request.whyLab}`))
      context.note(line);
  }
  if (to !== undefined) (await import('#reference/picture/show.ts')).checkPlace(to);
  if (action === 'name') return (await import('./name.ts')).name(request.name!, context);
  if (ASKING.includes(action) && of === undefined && as === undefined) {
    for (const line of classNotes(context).flatMap((note) => hanging('', note))) context.note(line);
  }
  if (lab && lab.number !== ownNumberOf(lab)) {
    const note = `Lab ${ownNumberOf(lab)} is another lab in this kit. In commands from pages and hints, name this one: ${lab.name}`;
    for (const line of hanging('', note)) context.note(line);
  }
  if (lab && WORKING.includes(action) && of === undefined && as === undefined) {
    context.state.workOn(lab.name);
  }
  if (action === 'read') return (await import('./read.ts')).read(lab, context);
  if (action === 'replay') return replay(request, context);
  if (action === 'test') return (await import('./own-tests/command.ts')).test(request, context);
  if (phase) return gate(phase, request, context);
  if (action === 'capstone') return capstone(request, context);
  if (action === 'map' || lab === undefined) return (await import('./map.ts')).map(context, json);
  return performOn(lab, request, context);
};
