/**
 * The messages of `npm run grade handout`: the schedule of the class, the files that students do not get, and how to
 * send them the handout.
 */
import { basename } from 'node:path';
import { quoted } from '#reference/terminal/quoted.ts';
import { CLASS_FILE, type ClassFile } from '../../context/class-file.ts';
import { counted, field, fieldLine, hanging, listed } from '../../context/layout.ts';
import { haveSameRules, scheduleLines, scheduleOf } from '../../context/schedule.ts';
import type { Earlier, Update } from './earlier.ts';
import type { KitFiles } from './kit-files.ts';

const NAMED_MAX = 3;

const namesOf = (files: readonly string[]): string =>
  [...files.slice(0, NAMED_MAX), ...(files.length > NAMED_MAX ? ['...'] : [])].join(', ');

const fields = (name: string, ...texts: readonly (string | false)[]): string[] =>
  texts.flatMap((text) => (text === false ? [] : field(name, text)));

/** @param update undefined for a new folder */
export const headLines = (
  out: string,
  { class: name }: ClassFile,
  update: Update | undefined,
): string[] => {
  const kit = `${out} has the kit for the class ${name}`;
  if (!update) return hanging('', `${kit}, as a git repository with one commit.`);
  const { changed } = update;
  return hanging(
    '',
    changed.length === 0
      ? `${kit} already, so no commit was made.`
      : `${kit}, with a new commit that changes ${counted(changed.length, 'file')}: ${namesOf(changed)}`,
  );
};

/**
 * Shows the schedule, with notes on effects that the teacher may not have intended.
 *
 * @param before the class before the typed changes
 */
export const classLines = (classFile: ClassFile, before: ClassFile | undefined): string[] => {
  const { dates, weights, penalty } = classFile;
  const [now, then] = [scheduleOf(classFile), before ? scheduleOf(before) : []];
  const find = (number: string) => now.find(({ lab }) => lab === number);
  const idle = [
    ...new Set([...then.map(({ lab }) => lab), ...Object.keys({ ...dates, ...weights })]),
  ].filter((lab) => !find(lab));
  const moved = then
    .filter(({ lab, due }) => due && !dates?.[lab] && find(lab) && find(lab)!.due !== due)
    .map(({ lab }) => lab);
  const undated = now.filter(({ due }) => penalty && !due).map(({ lab }) => lab);
  return [
    ...scheduleLines(classFile),
    ...fields(
      'note',
      idle.length > 0 &&
        `No marks come from lab ${listed(idle)}. The word "labs" must name all labs that count.`,
      moved.length > 0 &&
        `"due" has also moved lab ${listed(moved)}. The word "dates" gives a lab a date of its own.`,
      undated.length > 0 &&
        `Lab ${listed(undated)} has no date, so only a date in Moodle or in your tables can bring a penalty.`,
      classFile.due !== before?.due &&
        now.every(({ lab }) => dates?.[lab]) &&
        '"due" moves no lab, because each has its own date. Change these with the word "dates".',
    ),
    ...field(
      'seed',
      `${before ? 'as before' : 'new'}: it is in ${CLASS_FILE}, here and in the handout. Keep this file, because marks need it.`,
    ),
  ];
};

/**
 * Warns if the clone's class file differs from that of the last handout. It may have been edited, or it is out of date
 * because another clone made the last handout.
 */
export const divergedLines = (
  known: ClassFile | undefined,
  earlier: Earlier | undefined,
): string[] => {
  if (!known || !earlier || haveSameRules(known, earlier.classFile)) return [];
  const text = `${CLASS_FILE} here differed from that of the last handout, and has replaced it. If you did not edit it, it was out of date: repeat this command with the right words before you go on. The last handout had:`;
  return [...field('warning', text), ...scheduleLines(earlier.classFile, undefined, 'before')];
};

/** Names the files that students do not get, and the working protocols that they do get. */
export const leftOutLines = ({ unknown, withheld, exams, protocols }: KitFiles): string[] =>
  [
    unknown.length > 0 &&
      `Left out, because git does not know these files: ${namesOf(unknown)}. If students need them, type "git add" and their names, and make the handout again.`,
    withheld.length > 0 &&
      `Left out, because such files can hold names, marks or solutions: ${namesOf(withheld)}. If students need one, unpack it or give it another name.`,
    exams.length > 0 && `Left out, because these files belong to an exam: ${exams.join(', ')}.`,
    protocols.length > 0 &&
      `Students get the reference of a lab on a protocol, and can hand it in: ${protocols.join(', ')}. It stays because a check or a chapter's program imports it. Without these imports, it is left out.`,
  ].flatMap((text) => (text === false ? [] : hanging('', text)));

/** Explains how to give a new handout to the students. */
export const firstLines = (isClassKnown: boolean): string[] => [
  ...fields(
    'warning',
    isClassKnown &&
      'Students who have an earlier handout cannot pull this one. For them, name the folder of that handout, or a clone from your server.',
  ),
  ...field('next', 'give this folder to your students, as a zip file or with git push'),
];

/**
 * Explains how to give an update to the students. Without a server it suggests a git bundle, which holds only the
 * branch, whereas a zip file would hold the teacher's files too.
 */
export const updateLines = (
  { folder, typedGit, branch, upstream }: Earlier,
  { undone, own }: Update,
): string[] => {
  const bundle = `${basename(folder)}.bundle`;
  const [remote, ...there] = upstream?.split('/') ?? [];
  const refspec = [...new Set([branch, there.join('/')])].join(':');
  return [
    ...fields(
      'warning',
      undone.length > 0 &&
        `This undoes what was committed in the handout itself: ${namesOf(undone)}. To keep a change, make it in this clone, and repeat this command.`,
      own.length > 0 &&
        `Do not zip the folder, because it has work of yours that is in no commit: ${namesOf(own)}`,
    ),
    ...field(
      'students',
      upstream
        ? 'type this, with the ADDRESS that you push to:'
        : `type this. ADDRESS is the file ${bundle}, which the last command below writes next to the handout. Send it to them.`,
    ),
    fieldLine('', `git pull --no-rebase --no-edit ADDRESS ${there.join('/') || branch}`),
    fieldLine('', 'npm ci'),
    fieldLine(
      'next',
      upstream
        ? `${typedGit} push ${remote} ${refspec}`
        : `${typedGit} bundle create ${quoted(`../${bundle}`)} HEAD ${branch}`,
    ),
  ];
};
