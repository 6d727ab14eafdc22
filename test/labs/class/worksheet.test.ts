/** What Moodle's grading worksheet says. The words are those of its language packs. */
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readClassList } from '#labs/harness/class/cohort/list.ts';
import { moodleTime } from '#labs/harness/class/cohort/worksheet.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { write } from './clone.ts';

afterAll(cleanUp);

const read = async (text: string) => {
  const folder = temporary();
  write(folder, 'list.csv', text);
  const unread: string[] = [];
  const [student] = await readClassList(join(folder, 'list.csv'), (column) => unread.push(column));
  return { ...student!.worksheet, late: student!.late, unread };
};

// prettier-ignore
test.each([
  ['Submitted for grading - 2 days late - Graded - resubmitted', { state: 'submitted', late: '2 days late' }],
  ['No submission - Extension granted until: Friday', { state: 'none', isOverdue: false, extension: 'Extension granted until: Friday' }],
  ['Erneut geöffnet - 3 Tage zu spät', { state: 'reopened' }],
  ['Pas de travail remis - Le devoir est en retard de 3 jours', { state: 'none', isOverdue: true, late: undefined }],
  ['Borrador (no enviado) - 1 hora después', { state: 'draft', late: '1 hora después' }],
  ['Nessuna consegna - Consegna in ritardo da: 3 giorni', { state: 'none', isOverdue: true, late: undefined }],
])('the status %s', async (status, row) => {
  expect(await read(`Identifier,Status,Grade\nParticipant 7,"${status} -  - ",`)).toMatchObject(row);
});

test('groups, locks and comments in German, beside columns of the teacher', async () => {
  const heading = 'ID;Gruppe;Bewertung;Bewertung kann geändert werden;Feedback als Kommentar';
  const text = `${heading};due;late;Abzug\nTeilnehmer/in7;A;7,50;Nein;Gut   ;2027-03-08;yes;3`;
  expect(await read(text)).toMatchObject({
    group: 'A',
    grade: '7,50',
    isLocked: true,
    comment: 'Gut   ',
    unread: ['late', 'abzug'],
  });
});

test.each([
  ['Monday, 1 March 2027, 12:05 AM', 0],
  ['Extension granted until: Monday, 1 March 2027, 12:05 PM', 12],
  ['Monday, March 1, 2027, 9:05 PM', 21],
  ['Montag, 1. März 2027, 21:05', 21],
  ['lunes, 1 de marzo de 2027, 09:05', 9],
])('the time in %s', (text, hour) => {
  expect(moodleTime(text)).toBe(new Date(2027, 2, 1, hour, 5).toISOString());
});
