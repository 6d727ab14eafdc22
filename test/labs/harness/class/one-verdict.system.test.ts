/** The same code gets the same verdict where a learner wrote it, and wherever a teacher grades it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { gradeStudent } from '#labs/harness/class/grade-student.ts';
import { takeSubmission } from '#labs/harness/class/submissions/submission.ts';
import { restoreMissing } from '#labs/harness/learner/restore.ts';
import { placesFor } from '#labs/harness/context/places.ts';
import { seedFor } from '#labs/harness/context/seed.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import type { Result } from '#labs/harness/grading/result.ts';
import { findSandbox, type Sandbox } from '#labs/harness/grading/node/sandbox.ts';
import { cleanUp, ROOT, temporary } from '#test/support/command.ts';
import { write } from './clone.ts';

const WHOLE = findLab('01')!;
/** The first check and the last question are enough to see how the code was read. */
const LAB: typeof WHOLE = {
  ...WHOLE,
  async checkpoint() {
    const { checks, ...rest } = await WHOLE.checkpoint();
    return { ...rest, checks: [checks[0]!, checks.at(-1)!] };
  },
};
const textIn = (...parts: string[]): string => readFileSync(join(ROOT, ...parts), 'utf8');
const CODE = textIn('solutions', LAB.name, 'content.ts');
const ANSWERS = textIn('labs', LAB.name, 'stub/answers.ts');

type Files = { readonly [name: string]: string | Buffer };
const adding = (line: string, more: Files = {}): Files => ({
  'content.ts': `${CODE}\n${line}\n`,
  ...more,
});
const importing = (path: string, more?: Files): Files => adding(`import '${path}';`, more);
/** All the code is in a helper. */
const via = (path: string, file: string): Files => ({
  'content.ts': `export * from ${path};`,
  [file]: CODE,
});
const CHAIN = Object.fromEntries(
  Array.from({ length: 120 }, (_, index) => [`${index + 1}.ts`, `import './${index}.ts';`]),
);

const PASSING: { readonly [name: string]: Files } = {
  'the kit by its path in a clone': importing('../../checkpoint.ts'),
  'a contract by its path in a clone': importing('../../../reference/contracts/faults.ts'),
  "a lab's helpers by their path": importing(`../../${LAB.name}/given.ts`),
  'the kit by its path in a course folder': importing(
    '../node_modules/murmuration-kit/labs/given.ts',
  ),
  'the kit from a subfolder': importing('./a/b.ts', { 'a/b.ts': "import '../../../given.ts';" }),
  'a path out of the folder and back': via(`'../../mine/${LAB.name}/a.ts'`, 'a.ts'),
  'a comment in an import': via("/* mine */ // all\n'./a.ts'", 'a.ts'),
  'an apostrophe in a name': via(`"./ann's.ts"`, "ann's.ts"),
  'an accent of two characters': via("'./e\u0301.ts'", 'e\u0301.ts'),
  'a backslash': via(String.raw`'./a\\b.ts'`, 'a/b.ts'),
  '.js for .ts': { ...via("'./a.js'", 'a.ts'), 'a.js': 'throw 1;' },
  'an own given.ts': via("'./given.ts'", 'given.ts'),
  'an own questions.ts': via("'./questions.ts'", 'questions.ts'),
  JSON: adding("export { default } from './a.json' with { type: 'json' };", {
    'a.json': '\uFEFF[1]',
  }),
  'a text with CRLF': adding("import a from './a.txt'; if (a.length !== 2) throw a;", {
    'a.txt': 'a\r\n',
  }),
  'a computed path': adding("((name) => require('./a/' + name))('b.ts');", { 'a/b.ts': '' }),
  'many modules': importing('./120.ts', { ...CHAIN, '0.ts': '' }),
  'a file of the lab in other letters': {
    'Content.ts': CODE,
    'answers.ts': `${ANSWERS}import './Content.ts';`,
  },
  'UTF-16 with CR': {
    'content.ts': Buffer.from(`\uFEFF${CODE.replaceAll('\n', '\r')}`, 'utf16le'),
  },
  'settings in the folder': adding('', {
    'package.json': '{ "type": "commonjs", "imports": { "#*": "./none.ts" } }',
    'tsconfig.json': '{ "compilerOptions": { "paths": { "#*": ["./none.ts"] } } }',
  }),
  'damaged settings': adding('', { 'package.json': '{', 'tsconfig.json': '{' }),
};

const REFUSED: typeof PASSING = {
  'no extension': via("'./a'", 'a.ts'),
  "a folder's index": via("'./a'", 'a/index.ts'),
  'a helper in other letters': via("'./A.ts'", 'a.ts'),
  'a missing helper': importing('./a.ts'),
  "another lab's folder": via("'../lab-02-frames/a.ts'", '../lab-02-frames/a.ts'),
  'the solution': importing(`../../../solutions/${LAB.name}/content.ts`),
  "a lab's checks": importing(`../../${LAB.name}/checkpoint.ts`),
  'import()': adding("void import('./a.ts');", { 'a.ts': '' }),
  'require()': adding("require('./a.ts');", { 'a.ts': '' }),
  'a computed path out of the folder': adding("((name) => require('../a/' + name))('b.ts');", {
    '../a/b.ts': '',
  }),
};

const UNWRITTEN: typeof PASSING = {
  'the stub': { 'content.ts': textIn('labs', LAB.name, 'stub/content.ts') },
  'a missing file': { 'answers.ts': `${ANSWERS}// begun` },
};

let sandbox: Sandbox;
beforeAll(async () => void (sandbox = await findSandbox()));
afterAll(cleanUp);

const verdictOf = ({ points, problem, checks, code }: Result): object => ({
  points,
  problem: problem && [problem.kind, problem.where],
  verdicts: checks.map(({ verdict }) => verdict),
  // A token fits the code only if both have read the same texts.
  code: points > 0 && code,
});

test.each(
  Object.entries({ pass: PASSING, fail: REFUSED, unfinished: UNWRITTEN }).flatMap(
    ([verdict, rows]) =>
      Object.entries(rows).map(([name, files]) => [name, verdict, files] as const),
  ),
)('%s: %s in both', async (_, verdict, files) => {
  const places = placesFor({ MURMURATION_LABS: join(temporary(), 'labs/mine') });
  const folder = places.learners(LAB);
  for (const [name, content] of Object.entries(files)) write(folder, name, content);

  const { submission, folderOf } = await takeSubmission([folder], temporary(), [WHOLE]);
  const terms = { student: 'ann', questions: 'own', labs: [LAB], children: 1 } as const;
  const marked = await gradeStudent({
    ...terms,
    submission,
    folderOf: () => folderOf(WHOLE),
    sandbox,
    ownSeedOf: () => 'a',
  });

  restoreMissing(places, LAB);
  const seen = await grade({
    lab: LAB,
    folder,
    subject: 'mine',
    seed: seedFor('a', LAB),
    ownSeed: 'a',
    children: 1,
  });
  expect(seen.checks[0]).toMatchObject({ verdict });
  expect(verdictOf(marked.labs[0]!)).toEqual(verdictOf(seen));
});
