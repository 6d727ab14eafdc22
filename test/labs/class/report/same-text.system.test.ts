/** Copies are found, and programs that were written independently are not taken for copies. */
import path from 'node:path';
import { expect, it } from 'vitest';
import { LABS, type Lab } from '#labs/catalog.ts';
import type { GradedStudent } from '#labs/harness/class/cohort/graded.ts';
import { sameText } from '#labs/harness/class/report/same-text.ts';
import { piecesOf } from '#labs/harness/class/report/structure.ts';
import { solutionOf, wheatsOf } from '#labs/harness/matrix/subjects.ts';

const structure = (text: string) => piecesOf(text).map(({ fingerprint }) => fingerprint);

it('takes no correct program of the kit for a copy of another one', async () => {
  const groupsOf = async (lab: Lab) => {
    const students = wheatsOf(lab).map((name) => ({
      student: { name, also: [] },
      folderOf: () => path.join(solutionOf(lab), 'wheats', name),
    }));
    const groups = await sameText({
      labs: [lab],
      students: students as unknown as GradedStudent[],
    });
    return groups.map(({ students, kit }) => [kit, ...students.map(({ student }) => student.name)]);
  };
  const groups = (await Promise.all(LABS.map(groupsOf))).flat();
  // Each is found, and is equal to itself only.
  expect(groups.length).toBeGreaterThan(LABS.length);
  expect(groups).toEqual(groups.map(([, name]) => [`correct program "${name}"`, name]));
});

it('compares neither names, types, comments, layout nor the order of functions', () => {
  const add = 'export const add = (left: number, right: number): number => left + right;';
  const log = 'function log(text: string) { console.log({ text, more: `a ${text}` }); }';
  const copy =
    'function say(x) {\n  // says it\n  console.log({ text: x, more: `a ${x}` })\n}\nconst sum = (a, b) => (a + b)';
  expect(structure(`${add}\n${log}`).toSorted()).toEqual(structure(copy).toSorted());
  expect(structure(add)).not.toEqual(structure(add.replace('+ right', '+ left')));
  expect(structure(log)).not.toEqual(structure(log.replace('`a ', '`b ')));
});
