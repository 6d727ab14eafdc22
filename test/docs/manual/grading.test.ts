/** The page on grading agrees with the code. */
import { student } from '#labs/class/student-command.ts';
import { TEACHERS } from '#labs/class/teachers.ts';
import { vocabulary } from '#labs/commands/request.ts';
import { code, hasTables, table, wordsOf } from './page.ts';

const teachers = await Promise.all(
  Object.entries(TEACHERS).map(async ([name, load]) => [name, await load()] as const),
);

const gradeCommands = (): string =>
  table(
    ['`npm run grade ...`', 'what it does'],
    teachers.map(([name, { usage, summary }]) => [code(`${name} ${usage}`), summary]),
  );

hasTables('grading', {
  'lab words': () => wordsOf(vocabulary),
  'grade words': () => wordsOf(student.words),
  'grade commands': gradeCommands,
});
