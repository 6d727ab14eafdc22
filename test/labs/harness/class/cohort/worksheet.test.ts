/** What Moodle's grading worksheet says. The words are those of its language packs. */
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readClassList } from '#labs/harness/class/cohort/list.ts';
import {
  checkTimesReadable,
  checkUploadPossible,
  unreadWorksheetText,
} from '#labs/harness/class/cohort/unknown-worksheet.ts';
import { moodleTime } from '#labs/harness/class/cohort/worksheet.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { CLASS } from '../classes.ts';
import { write } from '../clone.ts';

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
  expect(moodleTime(text)).toBe(`2027-03-01T${String(hour).padStart(2, '0')}:05:00`);
});

const listOf = (text: string) => {
  const folder = temporary();
  write(folder, 'list.csv', `\uFEFF${text}`);
  return readClassList(join(folder, 'list.csv'));
};

const sheet = (heading: string, word: string): string =>
  `${heading}\n${word}7,Ana,ana@example.org,"Enviado - 2 dias",,"10,00",-\n${word}8,Bo,bo@example.org,?,,"10,00",-`;

// prettier-ignore
const OTHER_LANGUAGES = [
  ['Identificador,"Nome completo",MAIL,Status,Nota,Nota máxima,Última modificação (nota)', 'Participante '],
  ['Identificador,Nom complet,MAIL,Estat,Qualificació,Qualificació màxima,Darrera modificació (qualificació)', 'Participant'],
  ['ID,氏名,MAIL,ステータス,評点,最大評点,最終更新日時 (評定)', '参加者'],
  ['"Identificatie",Volledige naam,MAIL,Status,Cijfer,Maximumcijfer,Laatst gewijzigd (beoordeling)', 'Deelnemer'],
  ['Identyfikator,Imię i nazwisko,MAIL,Status,Ocena,Maksymalna ocena,Ostatnia modyfikacja (ocena)', 'Uczestnik '],
] as const;
const ADVICE = /language that the kit does not know.*Switch Moodle to English.*for the upload/;

test.each(OTHER_LANGUAGES)('the worksheet %s is refused with advice', async (heading, word) => {
  await expect(listOf(sheet(heading, word))).rejects.toThrow(ADVICE);
});

test.each(OTHER_LANGUAGES)('with a known column, %s only names students', async (heading, word) => {
  const list = await listOf(sheet(heading.replace('MAIL', 'E-mail'), word));
  expect(list.map(({ name }) => name)).toEqual(['ana@example.org', 'bo@example.org']);
  expect(list[0]!.worksheet?.state).toBeUndefined();
  expect(unreadWorksheetText(list)).toMatch(ADVICE);
  expect(() => checkUploadPossible(list)).toThrow(ADVICE);
  const strict = { ...CLASS, penalty: { percentPerDay: 10 } };
  expect(() => checkTimesReadable(list, strict)).toThrow(ADVICE);
  expect(() => checkTimesReadable(list, CLASS)).not.toThrow();
  const timed = list.with(0, { ...list[0]!, handedIn: '2027-03-01T09:00:00Z' });
  expect(() => checkTimesReadable(timed, strict)).not.toThrow();
});

test('the numbers and groups of such a worksheet still find the submissions', async () => {
  expect(await listOf('name,Identificador,Grupo,Nota\nana,Participante 7,A,')).toMatchObject([
    { isInUnknownWorksheet: true, worksheet: { number: '7', group: 'A' } },
  ]);
});

// prettier-ignore
test.each([
  sheet('Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (grade)', 'Participant '),
  sheet('ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung,Zuletzt geändert (Bewertung)', 'Teilnehmer/in'),
  sheet('Identifiant,Nom complet,Adresse de courriel,Statut,Note,Note maximale,Dernière modification (note)', 'Participant '),
  sheet('Identificador,Nombre completo,Dirección de correo,Estado,Calificación,Calificación máxima,Última modificación (calificación)', 'Participante'),
  sheet('Identificativo,Nome completo,Indirizzo email,Stato,Valutazione,Voto massimo,Ultima modifica (valutazione)', 'Partecipante '),
  sheet('Username,First name,Email address,Institution,Lab 1 (Letter),Lab 1 (Real),Lab 2 (Real)', 's'),
  sheet('ID,Student name,Email,Remark,Room,Fee,Paid', 's'),
  'Identifier,Full name\nParticipant 7,Ana',
])('%j is no such worksheet', async (text) => {
  expect(unreadWorksheetText(await listOf(text))).toBe(false);
});
