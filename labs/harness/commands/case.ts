/**
 * `npm run lab 07 questions`: prints the questions that this learner must answer in `answers.ts`. `questions 07.14`
 * also shows all events of the run that the question is about, and `questions 07.14 ann` the events of one node. With
 * `of PATH`, it shows the questions for that folder.
 */
import { join } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import type { Check, Question } from '#checkpoint';
import { hasBareTodo, PARENTHESES } from '../checks/parentheses.ts';
import { ANSWERS, isEarlierFolder } from '../grading/subject.ts';
import { drawFor } from '../grading/target.ts';
import type { CommandContext } from '../context/context.ts';
import { eventLines } from './verdict/trace.ts';
import type { Grading } from './verdict/grader.ts';
import { field, hanging, nextLine } from '../context/layout.ts';
import { diskFiles } from '../grading/node/files.ts';
import type { LabRequest } from './request.ts';

/** The questions of a check; none for one that looks at code. */
const questionsOf = (check: Check, grading: Grading): readonly Question[] =>
  check.question
    ? check
        .inputs(drawFor(check, grading, isEarlierFolder(diskFiles, grading.subject.folder)))
        .map((input) => check.question!(input))
    : [];

/** What happened on one node. Throws Fault `usage` if there is no such node. */
const eventsOf = (
  { events = [] }: Question,
  who: string,
  nothing: string,
  context: CommandContext,
): string[] => {
  if (events.some(({ nodes = [] }) => nodes.includes(who))) {
    const chosen = events.filter(({ nodes = [who] }) => nodes.includes(who));
    return [...eventLines(chosen, context.paint), ''];
  }
  throw new Fault(
    'usage',
    events.length > 0 ? `nobody in this question is called ${who}` : nothing,
  );
};

/**
 * The lines for the questions of one check. Their events can fill many screens, so the events come before the
 * questions.
 */
const asked = (
  questions: readonly Question[],
  again: string,
  isWhole: boolean,
  context: CommandContext,
): string[] => {
  const asks = questions.flatMap(({ lines }) => [
    ...lines.flatMap((line) => hanging('     ', line)),
    '',
  ]);
  const happened = questions.flatMap(({ events = [] }) =>
    events.length === 0 ? [] : [...eventLines(events, context.paint), ''],
  );
  if (isWhole || happened.length === 0) return [...happened, ...asks];
  return [...asks, `     all that happened: ${commandsHere(again)}`, ''];
};

/** Prints the questions, and returns the exit code. Throws Fault `usage` for a check that has no questions. */
export const showCase = async (
  grading: Grading,
  { check: id, who, form, to }: LabRequest,
  context: CommandContext,
): Promise<number> => {
  const { lab, subject } = grading;
  const { checks } = await lab.checkpoint();
  const asking = checks.filter((check) => check.question);
  const chosen = asking.filter((check) => id === undefined || check.id === id);
  if (chosen.length === 0) {
    const known = asking.map((check) => check.id).join(', ');
    throw new Fault(
      'usage',
      known
        ? `${id} has no questions; these checks have some: ${known}`
        : 'this lab has no questions',
    );
  }
  const eventful = asking.filter((check) =>
    questionsOf(check, grading).some(({ events = [] }) => events.length > 0),
  );
  const only = eventful.map((check) => check.id).join(', ');
  if (form !== undefined) {
    const takes = chosen.flatMap((check) =>
      questionsOf(check, grading).flatMap(({ recording }) =>
        recording ? [{ label: recording.title.replace(/^.*, the /, 'The '), recording }] : [],
      ),
    );
    if (takes.length === 0) {
      const drawn = asking.find((check) =>
        questionsOf(check, grading).some(({ recording }) => recording),
      );
      const where = drawn ? `only ${drawn.id} has one` : `no question of lab ${lab.number} has one`;
      throw new Fault('usage', `there is no run to draw; ${where}`);
    }
    const { drawPage } = await import('./picture.ts');
    await drawPage(`case-${id ?? lab.number}`, takes, to, context);
    context.say(nextLine(`npm run lab ${lab.number}${subject.words}`));
    return 0;
  }
  const parts = chosen.flatMap((check) => {
    const nothing = `${check.id} has no events; only ${only} has`;
    const again = `npm run lab ${lab.number} questions ${check.id}${subject.words}`;
    const questions = questionsOf(check, grading);
    const lines =
      who === undefined
        ? asked(questions, again, id !== undefined, context)
        : questions.flatMap((question) => eventsOf(question, who, nothing, context));
    return [...hanging(`${check.id} ${check.verb}  `, check.law), ...lines];
  });
  const isBare =
    subject.folder !== undefined &&
    hasBareTodo(diskFiles.readTextOrEmpty(join(subject.folder, ANSWERS)));
  context.say(
    ...parts,
    `     answer    ${subject.pathOf('answers.ts')}`,
    ...(isBare ? field('note', PARENTHESES) : []),
    nextLine(`npm run lab ${lab.number}${subject.words}`),
  );
  return 0;
};
