/**
 * The tests of one lab's matrix with one seed, and of the feedback and the picture for each mutant.
 *
 * The feedback is recorded in `feedback/`. After a change of lab 07, type `npm run renew lab-07`, and read the
 * difference as a learner would.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { allLabs, findLab, type Lab } from '#labs/catalog.ts';
import type { Check } from '#labs/checkpoint.ts';
import { feedback } from '#labs/harness/commands/verdict/feedback.ts';
import { TYPE_ROWS } from '#labs/harness/commands/verdict/types.ts';
import { plain } from '#labs/harness/context/layout.ts';
import { gradeSeeds } from '#labs/harness/matrix/grade-seeds.ts';
import { mutantsOf, solutionOf, wheatsOf } from '#labs/harness/matrix/subjects.ts';
import { runMatrix, type Matrix } from '#labs/harness/matrix/matrix.ts';
import { NO_RESULT, type Mutant } from '#labs/harness/matrix/mutant.ts';
import { gradePairs } from '#labs/harness/matrix/mutant-pairs.ts';
import type { CheckResult, Remark } from '#labs/harness/grading/result.ts';
import { drawFor } from '#labs/harness/grading/target.ts';
import { expectRecorded } from '#test/support/recorded.ts';
import { textOf } from '#test/support/text.ts';
import { runsVariants, VARIANT, variantUnless } from '#test/support/variants.ts';
import { context, results } from './harness/commands/results.ts';
import { onScreen, squeezed } from './harness/commands/screen.ts';
import { describePictures } from './pictures/every-lab.ts';

/** The check with all of its fixed inputs, and every fifth random one. `npm run matrix` tries all, every night. */
const sample = (check: Check): Check => ({
  ...check,
  inputs(draw) {
    const others = check.inputs(drawFor(check, { seed: 'other', ownSeed: 'own1' }));
    const fixed = new Set(others.map((input) => JSON.stringify(input)));
    let drawn = 0;
    return check
      .inputs(draw)
      .filter((input) => fixed.has(JSON.stringify(input)) || drawn++ % 5 === 0);
  },
  // The words of a pass may need all inputs.
  proves: () => 'a sample',
  goal: undefined,
});

export const TERMS = { seeds: 1, mutantSeeds: 1, sample, atOnce: 2 };

/** The mutants whose tests are no variants: all of lab 07, and of other labs the first one that each check fails. */
const sampleOf = async (lab: Lab): Promise<ReadonlySet<string>> => {
  const mutants = await mutantsOf(lab);
  const isFirst = (mutant: Mutant): boolean =>
    mutant ===
    mutants.find(({ killedBy, remark }) => killedBy === mutant.killedBy && remark === undefined);
  return new Set(
    mutants.filter((each) => lab.number === '07' || isFirst(each)).map(({ name }) => name),
  );
};

const gradeLab = async (lab: Lab): Promise<Matrix> => {
  const names = await sampleOf(lab);
  const only = ({ kind, name }) => kind !== 'mutant' || runsVariants() || names.has(name);
  return runMatrix({ labs: [lab], ...TERMS, only });
};

/** A lab is graded when the first test asks for it. */
const matrices = new Map<Lab, Promise<Matrix>>();
const matrixOf = (lab: Lab): Promise<Matrix> => {
  if (!matrices.has(lab)) matrices.set(lab, gradeLab(lab));
  return matrices.get(lab)!;
};

const folderOf = ({ name }: Lab): string => `solutions/${name}`;

/** The feedback about one check, as it is printed; a token changes with every letter of the code. */
const printed = (
  lab: Lab,
  check: CheckResult,
  remarks: readonly Remark[] = [],
): readonly string[] =>
  feedback(
    {
      schema: 'murmuration/result/1',
      lab: lab.number,
      subject: 'mine',
      seed: '1',
      code: '',
      checks: [check],
      remarks,
      points: 0,
      pointsMax: check.pointsMax,
      notCovered: '',
    },
    {
      lab,
      ofWords: '',
      pathOf: (file) => `${folderOf(lab)}/${file}`,
      afterPass: '',
      watching: false,
      all: true,
      paint: plain,
    },
  )
    .map((line) => line.replace(/(npm run lab replay) \S+/, '$1 TOKEN'))
    .slice(3);

const resultOf = async (lab: Lab, { name }: Mutant) => {
  const { rows } = await matrixOf(lab);
  const row = rows.find((each) => each.kind === 'mutant' && each.name === name);
  return row!.first!;
};

/** The check that killed a mutant. */
const killOf = async (lab: Lab, mutant: Mutant): Promise<CheckResult> => {
  const check = (await resultOf(lab, mutant)).checks.find(({ verdict }) => verdict === 'fail');
  if (!check) throw new Error(`${mutant.name} is not found out`);
  return check;
};

const linesOf = async (lab: Lab, mutant: Mutant) => {
  if (mutant.remark === undefined) return printed(lab, await killOf(lab, mutant));
  const { checks, remarks } = await resultOf(lab, mutant);
  const lines = printed(
    lab,
    checks.find(({ id }) => id === mutant.killedBy)!,
    remarks,
  );
  const at = (label: string) => lines.findIndex((line) => line.startsWith(`     ${label}`));
  return lines.slice(at('remark'), at('where') + 1);
};

/** The place at which a stack overflows, and the smallest such input, depend on what the compiler has optimised. */
const repeatable = (lines: readonly string[]): readonly string[] =>
  lines.some((line) => line.includes('Maximum call stack size'))
    ? lines.map((line) =>
        line
          .replace(/\.ts:\d+(?: {2}\S+$)?/, '.ts:LINE')
          .replace(/(?<=a body of )\d+ bytes?/, 'SIZE'),
      )
    : lines;

/** A file of the solution with the edits of a mutant. */
const edited = (lab: Lab, { edits }: Mutant, file: string): string =>
  edits
    .filter((edit) => file === `${folderOf(lab)}/${edit.file}`)
    .reduce(
      (text, { find, replace }) => text.split(find).join(replace),
      readFileSync(file, 'utf8'),
    );

const BANNED = /\b(?:just|simply|obviously|easy|easily|you forgot)\b/i;
const INSIDE =
  /node_modules|node:internal|\/(?:home|Users|work|root|tmp)\/|\b(?:observe|judge|harness|vitest|mutant|specimen|demands)\b/;

/** Above a report, `watch` names its folder and the check that was red. */
const WATCH_ROWS = 2;

const RUN_WORDS = 12;

/** Every run of so many words in a text. */
const runsOf = (text: string): readonly string[] => {
  const words = text.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  return words.slice(RUN_WORDS - 1).map((_, end) => words.slice(end, end + RUN_WORDS).join(' '));
};

const layers = new Set([
  ...allLabs().map(({ layer }) => `reference/layers/${layer}`),
  'reference/layers/reconciliation',
]);
const sources = [...layers].filter(existsSync).flatMap((layer) =>
  readdirSync(layer, { encoding: 'utf8', recursive: true })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => `${layer}/${file}`),
);
const known = new Set(sources.flatMap((file) => runsOf(readFileSync(file, 'utf8'))));

export const describeMatrix = (number: string): void => {
  const lab = findLab(number)!;
  describe(`the matrix of ${lab.name}`, async () => {
    const { checks } = await lab.checkpoint();
    const mutants = await mutantsOf(lab);
    const killed = mutants.filter(({ remark }) => remark === undefined);
    const names = await sampleOf(lab);
    const isInSample = ({ name }: Mutant): boolean => names.has(name);
    const feedbackOf = async (mutant: Mutant): Promise<string> =>
      [`== ${mutant.name}`, ...repeatable(await linesOf(lab, mutant)), ''].join('\n');
    const record = `test/labs/feedback/${lab.number}.txt`;

    it('finds every subject as it should be, and no check idle', async () => {
      const { rows, idle, unreached } = await matrixOf(lab);
      const wrong = rows.filter(({ problems }) => problems.length > 0);
      expect(wrong.map(({ name, problems }) => ({ name, problems }))).toEqual([]);
      expect(idle).toEqual([]);
      expect(unreached).toEqual([]);
      const subjects = [
        ...wheatsOf(lab),
        ...(runsVariants() ? mutants.map(({ name }) => name) : names),
      ];
      expect(rows.map(({ name }) => name)).toEqual(expect.arrayContaining(subjects));
    });

    it(
      'gives a second mistake no points, and charges neither of two mistakes again',
      variantUnless(number === '07'),
      async () => {
        const pairs = await gradePairs(lab);
        expect(pairs.filter(({ problems }) => problems.length > 0)).toEqual([]);
        expect(pairs.filter(({ exception }) => !exception).length).toBeGreaterThanOrEqual(2);
      },
    );

    it('has at least three wheats, eight mutants, and one for every check', () => {
      expect(wheatsOf(lab).length).toBeGreaterThanOrEqual(3);
      expect(mutants.length).toBeGreaterThanOrEqual(8);
      expect(new Set(mutants.map(({ killedBy }) => killedBy))).toEqual(
        new Set(checks.map(({ id }) => id)),
      );
      expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
    });

    it('gives the last mutant of a shared child the feedback that a new child gives it', async () => {
      const mutant = killed.findLast((each) => runsVariants() || isInSample(each))!;
      const [alone] = await gradeSeeds(
        { lab, subject: mutant.name, folder: solutionOf(lab), edits: mutant.edits },
        {
          checks: checks.filter(({ id }) => id === mutant.killedBy),
          seeds: ['1'],
          untilFirst: true,
        },
      );
      expect(repeatable(await linesOf(lab, mutant))).toEqual(
        repeatable(printed(lab, alone!.checks[0]!)),
      );
    });

    it('gives the recorded feedback', VARIANT, async () => {
      const byName = mutants.toSorted((left, right) => (left.name < right.name ? -1 : 1));
      expectRecorded(record, (await Promise.all(byName.map(feedbackOf))).join('\n'));
    });

    it('gives the recorded feedback to the sample', async () => {
      const recorded = `${textOf(record)}\n`.split(/^(?=== )/m);
      for (const mutant of mutants.filter(isInSample)) {
        expect(
          `${await feedbackOf(mutant)}\n`,
          `If the code is right, type "npm run renew lab-${number}"`,
        ).toBe(recorded.find((text) => text.startsWith(`== ${mutant.name}\n`)));
      }
    });

    it.each(mutants.filter(({ remark }) => remark))(
      '$name gets a remark that fits 80 columns',
      variantUnless(number === '07'),
      async (mutant) => {
        const lines = await linesOf(lab, mutant);
        expect(lines[0]).toMatch(/^ {5}remark {4}[ -~]{1,65}$/);
        expect(lines[1]).toMatch(/^ {5}input/);
        expect(lines.join('\n')).not.toMatch(BANNED);
        expect(lines.join('\n')).not.toMatch(INSIDE);
      },
    );

    describe.each(killed)('$name', (mutant) => {
      const options = variantUnless(isInSample(mutant));

      it(
        'is told it shortly, with what was seen, where, and nothing of the kit',
        options,
        async () => {
          const lines = await linesOf(lab, mutant);
          const text = lines.join('\n');
          expect(lines.length).toBeLessThanOrEqual(25);
          expect(lines.filter((line) => line.length > 100)).toEqual([]);
          expect(text).toMatch(/^[\n -~]*$/);
          expect(text).not.toMatch(BANNED);
          expect(text).not.toMatch(INSIDE);
          const said = /^ {5}saw {7}\S[^]*^ {5}expected {2}\S/m;
          expect(text).toMatch(mutant.diagnosis === NO_RESULT ? /^\S+ FAIL {2}\S/ : said);
          expect(text).toMatch(/^ {5}(?:input|t=)/m);
          expect(lines.at(-1)).toMatch(/^ {5}next {6}npm run lab (?:replay TOKEN|\d\d hint)$/);
          expect(runsOf(text).filter((run) => known.has(run))).toEqual([]);
        },
      );

      it(
        'fits 80 by 24 under watch, with its first bad event, if all later checks fail too',
        options,
        async () => {
          const kill = await killOf(lab, mutant);
          const place = checks.findIndex(({ id }) => id === kill.id);
          const rules = checks[place]!.rules?.map(({ name }, index) => ({
            name,
            holds: index > 0,
          }));
          const graded = checks.map(({ id }, index): CheckResult => ({
            ...kill,
            ...(rules && { rules }),
            id,
            verdict: index < place ? 'pass' : 'fail',
          }));
          const takenRows = WATCH_ROWS + TYPE_ROWS;
          const rows = onScreen(80, () =>
            feedback(
              { ...results['fails']!, checks: graded },
              {
                ...context,
                lab,
                takenRows,
                pathOf: (file) => `labs/mine/${lab.name}/${file}`,
                page: `node_modules/murmuration-kit/labs/${lab.name}/README.md`,
              },
            ),
          );
          expect(rows.length + takenRows).toBeLessThanOrEqual(23);
          const bad = kill.finding?.trace?.find((event) => event.bad)?.text ?? '';
          expect(squeezed(...rows)).toContain(squeezed(bad));
        },
      );

      it('has a headline of one line, and a place that is there', options, async () => {
        const { finding, where: found } = await killOf(lab, mutant);
        expect(finding?.headline.length ?? 0).toBeLessThanOrEqual(90);
        const where =
          /^ {5}where {5}(?<file>[^\s:]+)(?::(?<line>\d+))? {2}(?<symbol>\w+)(?: or \w+)*$/m.exec(
            (await linesOf(lab, mutant)).join('\n'),
          )!.groups!;
        expect(where['file']).toMatch(new RegExp(`^${folderOf(lab)}/\\w+\\.ts$`));
        expect(where['line']).toBe(found!.isLineUnknown ? undefined : String(found!.line));
        const line = edited(lab, mutant, where['file']!).split('\n')[found!.line - 1];
        // Where the code throws, the line is that of the throw.
        const isThrown = !finding || ['throws', 'misuses-host'].includes(finding.diagnosis);
        // If the place has no line but the verdict has one, that is a store which a crash has cut off.
        const word = finding?.place?.isLineUnknown && where['line'] ? 'store' : where['symbol'];
        expect(line).toMatch(isThrown ? /\S/ : new RegExp(`\\b${word}\\b`));
      });
    });

    if (lab.pictures) describePictures(lab, (mutant) => killOf(lab, mutant), isInSample);
  });
};
