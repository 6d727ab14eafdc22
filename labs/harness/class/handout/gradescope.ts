/** `npm run grade gradescope`: makes an autograder for Gradescope. */
import { cpSync, createWriteStream, existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { Fault } from '#contracts/faults.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { LABS } from '#labs/catalog.ts';
import { hanging, listed } from '../../context/layout.ts';
import { shown } from '../../context/places.ts';
import { CLASS_FILE, readClassFile } from '#labs/harness/context/class-file.ts';
import { LIST_FILE, readClassList } from '../cohort/list.ts';
import type { Command } from '../command.ts';
import { labsNamed, labsOfClass } from '../labs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { graderFiles } from './kit-files.ts';
import { checkStarts } from './start-check.ts';

const PROGRAM = { mode: 0o100755 };
const AUTOGRADER = 'labs/harness/class/handout/autograder.ts';

export const gradescope: Command = {
  usage: 'OUT.zip',
  summary: 'makes an autograder for Gradescope',
  words: {
    labs: { value: 'NUMBERS', summary: 'such as 07,08', byDefault: 'those of the class, or all' },
    list: {
      value: 'FILE',
      summary: 'the class list: a table with the columns "name" and "also"',
      byDefault: `${LIST_FILE} in this folder`,
    },
  },
  restMax: 1,
  async run({ values, rest: [typed] }, { places, say, note }) {
    if (typed === undefined || !typed.endsWith('.zip')) {
      throw new Fault(
        'usage',
        'OUT.zip: name a new file: npm run grade gradescope ../autograder.zip',
      );
    }
    const { root, here } = places;
    const out = resolve(here, typed);
    if (existsSync(out)) {
      throw new Fault('usage', `${typed} exists. Choose another name, or delete it`);
    }
    const classFile = readClassFile(root);
    if (!classFile) {
      throw new Fault(
        'usage',
        `the kit has no ${CLASS_FILE}: make the handout first, with npm run grade handout`,
      );
    }
    const labs = values.has('labs')
      ? labsNamed(values.get('labs')!)
      : (labsOfClass(classFile) ?? LABS);
    const list = resolve(here, values.get('list') ?? LIST_FILE);
    const hasList = values.has('list') || existsSync(list);

    const files = graderFiles(root);
    const folder = temporaryFolder();
    for (const file of files) cpSync(join(root, file), join(folder, file), { dereference: true });
    await checkStarts({ kind: 'autograder', root, folder, programs: [AUTOGRADER] });

    const zip = new ZipFile();
    const add = (name: string, text: string | Buffer, options = {}): void =>
      zip.addBuffer(Buffer.from(text), name, options);
    const own = (name: string): string =>
      readFileSync(join(root, 'labs/harness/class/handout/files', name), 'utf8');
    add('setup.sh', own('setup.sh'), PROGRAM);
    const numbers = labs.map(({ number }) => number).join(',');
    add('run_autograder', own('run_autograder').replace('LABS', numbers), PROGRAM);
    for (const file of files) add(`kit/${file}`, readFileSync(join(root, file)));
    add(`kit/${CLASS_FILE}`, readFileSync(join(root, CLASS_FILE)));
    if (hasList) {
      // The list is read here, so that a damaged one is reported to the teacher and not to the first student.
      await readClassList(list);
      add(LIST_FILE, readFileSync(list));
    }
    zip.end();
    await pipeline(zip.outputStream, createWriteStream(out, { flags: 'wx' }));

    const checkpoints = await Promise.all(labs.map((lab) => lab.checkpoint()));
    const pointsMax = checkpoints
      .flatMap(({ checks }) => checks)
      .reduce((sum, { points }) => sum + points, 0);
    say(
      ...hanging(
        '',
        `${shown(places, out)} grades lab ${listed(labs.map(({ number }) => number))}. On Gradescope, make a programming assignment with ${pointsMax} points, and upload this file on its page "Configure Autograder".`,
      ),
    );
    if (classFile.weights ?? classFile.penalty) {
      const text =
        'Gradescope shows raw points. For marks with weights and penalties, export the submissions, and type: npm run grade cohort SUBMISSIONS OUT';
      note(hanging('', text).join('\n'));
    }
    if (!hasList) {
      note(
        hanging(
          '',
          'There is no class list. So each student has to type the e-mail address of Gradescope as the name: npm run lab name anna@example.org',
        ).join('\n'),
      );
    }
    return EXIT.ok;
  },
};
