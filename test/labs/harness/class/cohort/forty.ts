/** A class of forty as Moodle and Canvas give it to a teacher, with what goes wrong in real ones. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findLab } from '#labs/catalog.ts';
import { questionsSeed } from '#labs/harness/context/class-file.ts';
import { sheetOf } from '#reference/terminal/sheet.ts';
import { below, CLASS, NAMES, programsOf, zipped } from '../classes.ts';

export const LAB = findLab('02')!;

const SPECIAL = [
  ['Wei Wang', 'stub'],
  ['Wei Wang', 'solution'],
  ["Siobhán O'Neil", 'late'],
  ['Łukasz Żak', 'locked'],
  ['José García', 'missing'],
  ['王 芳', 'loose'],
  ['Jean-Luc Picault', 'copied seed'],
  ['Åsa Sjöberg', 'no name typed'],
] as const;
/** All further students hand in the stub. It is not run, which keeps the class quick to grade. */
const ORDINARY = ['solution', 'no answers'] as const;

export const FORTY = [
  ...SPECIAL,
  ...NAMES.slice(SPECIAL.length).map((name, at) => [name, ORDINARY[at] ?? 'stub'] as const),
].map(([name, kind], at) => ({
  name,
  kind,
  number: String(101 + at),
  login: `u${at}`,
  email: `u${at}@example.org`,
}));

type Member = (typeof FORTY)[number];

const sortable = ({ name }: Member) => name.split(' ').reverse().join(', ');

const STATUS = { late: 'Submitted for grading - 2 hours 5 mins late', missing: 'No submission' };

const PLATFORMS = {
  moodle: {
    fileOf: ({ name, number }: Member, file: string) =>
      `${name.replace("'", '')}_${number}_assignsubmission_file/${file}`,
    // prettier-ignore
    list: [
      ['Identifier', 'Full name', 'Email address', 'Status', 'Grade', 'Maximum grade', 'Grade can be changed', 'Last modified (submission)', 'Last modified (grade)', 'Feedback comments'],
      ...FORTY.map(({ name, number, email, kind }) => [`Participant ${number}`, name, email, STATUS[kind as 'late'] ?? 'Submitted for grading', '', '20.00', 'Yes', '', { amount: '-' }, '']),
    ],
  },
  canvas: {
    fileOf(member: Member, file: string) {
      const name = sortable(member).toLowerCase().replaceAll(/\P{L}/gu, '');
      return `${name}${member.kind === 'late' ? '_LATE' : ''}_${member.number}_9000${file.length}_${file}`;
    },
    list: [
      ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', 'Essay (5)', 'Current Score'],
      ['    Points Possible', '', '', '', '', '10.00', '(read only)'],
      ...FORTY.map((each) => [sortable(each), each.number, '', each.login, 'A', '7.00', '70']),
      ['Student, Test', '999', '', '0af3c2', 'A', '', ''],
    ],
  },
};

/** Sets the bit by which the directory of a zip file says that an entry has a password. */
const locked = (zip: Buffer): Buffer => {
  const ENTRY = 'PK\u0001\u0002';
  for (let at = zip.indexOf(ENTRY); at !== -1; at = zip.indexOf(ENTRY, at + 1)) zip[at + 8]! |= 1;
  return zip;
};

/** Writes `submissions/`, the platform's list as `students.csv`, and `class.json`. Students typed their logins. */
export const makeForty = async (folder: string, platform: keyof typeof PLATFORMS) => {
  const { fileOf, list } = PLATFORMS[platform];
  const [solution, stub] = (await programsOf(LAB)).map(({ files }) => files);
  for (const member of FORTY.filter(({ kind }) => kind !== 'missing')) {
    const { kind, login } = member;
    const seed = questionsSeed(CLASS, kind === 'copied seed' ? 'u1' : login);
    const files = {
      'frames.ts': (kind === 'stub' ? stub : solution)!['frames.ts']!,
      'answers.ts': (kind === 'stub' || kind === 'no answers' ? stub : solution)!['answers.ts']!,
      'seed.txt': kind === 'no name typed' ? '0123456789ab' : seed,
    };
    const zip = await zipped(below(`mine/${LAB.name}`, files));
    const uploads =
      kind === 'loose' ? files : { 'mine.zip': kind === 'locked' ? locked(zip) : zip };
    for (const [name, content] of Object.entries(uploads)) {
      const file = join(folder, 'submissions', fileOf(member, name));
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, content);
    }
  }
  writeFileSync(join(folder, 'students.csv'), sheetOf(list));
  writeFileSync(join(folder, 'class.json'), JSON.stringify(CLASS));
};
