/** `npm run grade handout`: makes the kit as students get it. */
import { join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Fault } from '#contracts/faults.ts';
import { textKind } from '#reference/host/output-file.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import { CLASS_FILE, type ClassFile, readClassFile } from '#labs/harness/context/class-file.ts';
import type { Command } from '../command.ts';
import { field } from '../../context/layout.ts';
import { shown } from '../../context/places.ts';
import { unreadFieldLines } from '../../context/schedule.ts';
import { classOf, writtenClassFile } from './class-of.ts';
import { refuseCopies } from './copies.ts';
import { commitOnto, earlierIn, subjectOf } from './earlier.ts';
import { commitAll } from './git.ts';
import { kitFiles, programsAmong } from './kit-files.ts';
import { labsNamed } from '../labs.ts';
import { writeReportFile } from '../reports.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import {
  classLines,
  divergedLines,
  firstLines,
  headLines,
  leftOutLines,
  updateLines,
} from './lines.ts';
import { makeFolder } from './new-folder.ts';
import { checkStarts } from './start-check.ts';
import { writeKit } from './write.ts';

const CLASS_KIND = textKind('a class file', /"murmuration\/class\/1"/);

const zoneText = ({ timeZone }: ClassFile): string =>
  timeZone
    ? `${timeZone}, for dates and times that name none. It is the field timeZone of ${CLASS_FILE}.`
    : `not known, so marking uses the offset of each lab's date. You can add a field like "timeZone": "Europe/Berlin" to ${CLASS_FILE}.`;

/** Writes these files into an empty folder, checks them, and returns that folder. */
const build = async (
  root: string,
  files: readonly string[],
  classFile: ClassFile,
  draft: string,
): Promise<string> => {
  await writeKit(root, files, draft, classFile);
  const programs = programsAmong(files);
  const ofLabs = await checkStarts({ kind: 'handout', root, folder: draft, programs });
  // The labs' sources and stubs may be copies of a solution's files: the reference of a teacher's lab may be its
  // solution, and a solution may keep a file of the stub. So only the other files are checked.
  const others = files.filter((file) => !ofLabs.has(file) && !/^labs\/[^/]+\/stub\//.test(file));
  refuseCopies(root, others);
  return draft;
};

export const handout: Command = {
  usage: 'OUT',
  summary:
    'makes the kit as students get it, without the folder `solutions`: a git repository in the new folder OUT, or a further commit if OUT is an earlier handout',
  words: {
    class: { value: 'NAME', summary: 'the name of the class', byDefault: 'the name of the folder' },
    due: {
      value: 'TEXT',
      summary:
        'when labs without a date of their own are due: 2027-03-01, or 2027-03-01T23:59+01:00',
    },
    labs: { value: 'NUMBERS', summary: 'the labs that count, such as 02,07', byDefault: 'all' },
    dates: {
      value: 'LIST',
      mayBeValue: true,
      summary: 'when single labs are due: 02=2027-03-22,07=2027-04-05T12:00',
    },
    weights: {
      value: 'LIST',
      mayBeValue: true,
      summary: 'what the points of single labs are multiplied by: 02=0.5,07=2',
      byDefault: '1',
    },
    penalty: {
      value: 'PERCENT',
      mayBeValue: true,
      summary: 'what a late lab loses of its points for each started day',
      byDefault: '0',
    },
  },
  restMax: 1,
  async run({ values, rest: [typed] }, { places, say, note }) {
    if (typed === undefined) {
      throw new Fault('usage', 'OUT: name a new folder: npm run grade handout ../icn-2027');
    }
    const { root, here } = places;
    const out = resolve(here, typed);
    const known = readClassFile(root, (name) => note(unreadFieldLines(name).join('\n')));
    const earlier = earlierIn(out, typed, known);
    const labs = values.has('labs') ? labsNamed(values.get('labs')!) : undefined;
    const classFile = classOf(known ?? earlier?.classFile, {
      name: values.get('class'),
      due: values.get('due'),
      labs: labs?.map(({ number }) => number),
      dates: values.get('dates'),
      weights: values.get('weights'),
      penalty: values.get('penalty'),
      out,
    });
    const kit = kitFiles(root);
    const fill = (draft: string): Promise<string> => build(root, kit.files, classFile, draft);
    const update = earlier && commitOnto(earlier, await fill(temporaryFolder()));
    if (!update) {
      await makeFolder(out, typed, root, async (draft) =>
        commitAll(await fill(draft), subjectOf(classFile)),
      );
    }
    const file = join(root, CLASS_FILE);
    const replaced =
      !isDeepStrictEqual(classFile, known) &&
      writeReportFile(file, CLASS_KIND, writtenClassFile(classFile));
    say(
      ...headLines(shown(places, out), classFile, update),
      ...classLines(classFile, known ?? earlier?.classFile),
      ...field('zone', zoneText(classFile)),
      ...divergedLines(known, earlier),
      ...replacedLinesOf({ file: shown(places, file), replaced }).flatMap((line) =>
        field('note', line),
      ),
    );
    for (const line of leftOutLines(kit)) note(line);
    say(...(update ? updateLines(earlier, update) : firstLines(known !== undefined)));
    return EXIT.ok;
  },
};
