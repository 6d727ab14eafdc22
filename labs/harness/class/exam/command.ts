/**
 * `npm run grade exam`: writes the sheets of a paper exam, their answer key, and the record from which both can be made
 * again.
 */
import { basename, join } from 'node:path';
import { EXIT } from '#reference/terminal/exit.ts';
import { replacedLines } from '#reference/terminal/replaced.ts';
import { counted, field, fieldLine, hanging, listed } from '../../context/layout.ts';
import { shown } from '../../context/places.ts';
import { LIST_FILE } from '../cohort/list.ts';
import type { Command } from '../command.ts';
import { checkReportFile, writeReportFile } from '../reports.ts';
import { minutesOf, pagesOf, pointsOf, type Question } from './content.ts';
import { drawSheets } from './draw.ts';
import { EXAM_FILE, EXAM_KIND, PAGE_KIND, SCHEMA_1 } from './files.ts';
import { examPages } from './pages.ts';
import { PAGES } from './questions/questions.ts';
import type { ExamRecord } from './record.ts';
import {
  anotherExam,
  isSecret,
  labsForPaper,
  numbersOf,
  readRequest,
  type ExamRequest,
} from './request.ts';
import { solverIn } from './solver.ts';

/** A sheet about this number of labs can be marked in five minutes. */
const LABS_ADVISED = 3;

const summaryLines = (
  { labs, owners, earlier, unlisted, schema, seed }: ExamRequest,
  questions: readonly Question[],
): string[] => {
  const pages = pagesOf(questions).length;
  const before = earlier?.sheets.length ?? 0;
  const added = owners.length - before;
  const names = owners.slice(before).flatMap(({ name }) => name ?? []);
  const news =
    added === 0
      ? 'no sheet'
      : `${counted(added, 'sheet')}${names.length > 0 ? ` (${listed(names)})` : ''}, on pages ${before * pages + 1} to ${owners.length * pages}`;
  return [
    ...hanging(
      '',
      `An exam of ${counted(owners.length, 'sheet')} about ${labs.length === 1 ? 'lab' : 'labs'} ${numbersOf(labs)}. A sheet has ${questions.length} questions, ${pointsOf(questions)} points and ${pages} pages, and takes about ${minutesOf(questions)} minutes.`,
    ),
    ...(earlier ? field('added', `${news}. Earlier sheets keep their questions.`) : []),
    ...(unlisted.length > 0 ? field('kept', `although not in the list: ${listed(unlisted)}`) : []),
    ...(schema === SCHEMA_1
      ? field(
          'note',
          'This exam keeps the questions of an earlier version of the kit, in which nearly half of the points can be learned by heart. For new questions, name a new folder and leave out "seed".',
        )
      : []),
    ...(schema !== SCHEMA_1 && labs.length > LABS_ADVISED
      ? field(
          'note',
          `Each lab adds about 1½ minutes to the marking of a sheet. For a shorter exam, name a new folder and add "labs", with ${LABS_ADVISED} of them.`,
        )
      : []),
    ...(isSecret(seed)
      ? []
      : field(
          'warning',
          `A student who guesses this seed can compute the key. For marks, name a new folder and leave out "seed".${earlier ? '' : ` If you used this seed with an earlier version of the kit, it now gives other questions. For those of before, put that exam's ${EXAM_FILE} into a new folder, and name that.`}`,
        )),
  ];
};

export const exam: Command = {
  usage: 'OUT',
  summary:
    'writes an exam on paper into the folder OUT: a different sheet for each student, and a key',
  words: {
    labs: {
      value: 'NUMBERS',
      summary: `some of ${labsForPaper()}, such as 05,07`,
      byDefault: 'those that count in the class',
    },
    list: {
      value: 'FILE',
      summary: 'the class list',
      byDefault: `${LIST_FILE} in this folder, unless you type "variants"`,
    },
    variants: { value: 'N', summary: 'so many sheets without names' },
    seed: {
      value: 'TEXT',
      summary: `makes an exam again, from the seed in its ${EXAM_FILE}`,
      byDefault: 'that of OUT, or a new secret one',
    },
  },
  restMax: 1,
  async run(args, { places, say }) {
    const request = await readRequest(args, places);
    const { out, schema, seed, labs, owners, earlier } = request;
    const solvers = labs.map(async (lab) => ({
      name: lab.name,
      page: PAGES[schema].get(lab.name)!,
      solve: await solverIn(places.solution(lab)),
    }));
    const sheets = drawSheets(seed, await Promise.all(solvers), owners.length).map(
      (sheet, place) => ({
        ...sheet,
        student: owners[place]!.student,
      }),
    );
    if (earlier?.sheets.some(({ code }, place) => code !== sheets[place]?.code)) {
      throw anotherExam(`from another version of the kit, or with an edited ${EXAM_FILE}`);
    }
    const record: ExamRecord = {
      schema,
      seed,
      labs: labs.map(({ name }) => name),
      sheets: sheets.map(({ code }, place) => ({ code, ...owners[place] })),
    };
    const pages = await examPages(basename(out), sheets);
    // In this order, a run that is interrupted leaves no sheet without its key.
    const outputs = [
      {
        label: 'seed',
        file: join(out, EXAM_FILE),
        kind: EXAM_KIND,
        text: `${JSON.stringify(record, undefined, 2)}\n`,
      },
      { label: 'key', file: join(out, 'key.html'), kind: PAGE_KIND, text: pages.key },
      { label: 'sheets', file: join(out, 'sheets.html'), kind: PAGE_KIND, text: pages.sheets },
    ];
    for (const { file, kind } of outputs) checkReportFile(file, kind);
    const replaced = outputs.flatMap(({ file, kind, text }) =>
      writeReportFile(file, kind, text) ? basename(file) : [],
    );
    say(
      ...summaryLines(request, sheets[0]!.questions),
      ...replacedLines(replaced).flatMap((line) => field('note', line)),
      ...outputs.map(({ label, file }) => fieldLine(label, shown(places, file))),
      ...field(
        'next',
        'open sheets.html in a browser, and print it on A4 or Letter. Keep the seed and the key to yourself.',
      ),
    );
    return EXIT.ok;
  },
};
