/** A key of version 1 claims that only its schedules are right. This test gives the labs' judges all that a student can write. */
import { expect, test } from 'vitest';
import { SCHEMA_1 } from '#labs/harness/class/exam/files.ts';
import { TEMPLATES_1 } from '#labs/harness/class/exam/questions/questions.ts';
import { examLabs, findingOf } from '../../paper.ts';

const EXAM_LABS = await examLabs(SCHEMA_1);

const THREE = ['ann', 'ben', 'cleo'];
const FOUR = [...THREE, 'dan'];
const ordered = (step: string) =>
  step.startsWith('meet') ? `meet ${step.split(' ').slice(1).sort().join(' ')}` : step;

/** All steps of a form from the sheet's table, such as `meet X Y`. */
const stepsLike = (form: string, names: readonly string[]) =>
  names.flatMap((one) =>
    names
      .filter((other) => other !== one)
      .flatMap((other) =>
        ['A', 'B'].map((rival) =>
          ordered(
            form.replaceAll('*', '').replace('X', one).replace('Y', other).replace(/[EP]/, rival),
          ),
        ),
      ),
  );

const schedulesOf = (steps: readonly string[], length: number): string[][] =>
  length === 0
    ? [[]]
    : [
        [],
        ...schedulesOf(steps, length - 1).flatMap((rest) => steps.map((step) => [step, ...rest])),
      ];

test.each([
  ['07', 0, THREE, { fault: 'counts-over-holes', lacks: 'ben', silent: 'cleo' }],
  ['07', 1, THREE, { fault: 'drops-what-waits', lacks: 'ben', silent: 'cleo' }],
  ['09', 0, THREE, { node: 'ann', entry: 'a', second: 'ben', apart: 'ben' }],
  ['12', 0, FOUR, { a: ['ann', 'ben'], b: ['cleo', 'dan'] }],
  ['15', 0, ['s1', 's2', 's3'], { fault: 'forgets-vote', first: 's1', second: 's2' }],
  ['15', 1, ['s1', 's2', 's3'], { fault: 'votes-for-any-log', first: 's1', second: 's2' }],
])(
  'the key of lab %s lists every right schedule for fault %i',
  { timeout: 600_000 },
  (number, fault, names, input) => {
    const { name, solve } = EXAM_LABS.find((lab) => lab.name.includes(number))!;
    const template = TEMPLATES_1.get(name)!.faults[fault]!;
    const question = solve(template, input);
    const {
      figure,
      parts: [part],
    } = question;
    const forms = figure?.kind === 'table' ? figure.rows : [];
    const steps = [...new Set(forms.flatMap(([form]) => stepsLike(form!, names)))];
    const right = schedulesOf(steps, part!.columns!.length)
      // A Raft schedule reaches its goal in this step. If more steps follow, its beginning is found here.
      .filter((schedule) => number !== '15' || schedule.at(-1) === 'timeout s2')
      .filter((schedule) => {
        // The sheet does not ask that a schedule spares correct nodes, or those with the other fault.
        const found = findingOf(template.check, input, [schedule]);
        return !found || (number === '07' && /two-faults|too-strong/.test(found.diagnosis));
      });
    expect(right.map(String).sort()).toEqual(
      part!.schedules!.map((each) => each.map(ordered).join()).sort(),
    );
  },
);
