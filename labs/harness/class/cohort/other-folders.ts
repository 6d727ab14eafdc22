/**
 * Finds a teacher's decisions (overrides and extensions) in neighbouring folders of marks. They would be missed if the
 * teacher marked week by week, and then marks the same labs again in a new folder.
 */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { listed } from '../../context/layout.ts';
import { DECISIONS_FILE } from './decisions.ts';
import type { Entrant, Entrants } from './entrants.ts';
import { readHistory } from './history.ts';
import { gradeFileOf, storedGrade } from './last-run.ts';

/** Ignores any error, because the neighbouring folders can hold anything, and must not stop the marking. */
const orNothing = <Value>(read: () => Value): Value | undefined => {
  try {
    return read();
  } catch {
    return undefined;
  }
};

/** The students who have a decision in that folder, and none about its labs in this run. */
const undecidedOf = (
  folder: string,
  { entrants, labs, classFile }: Entrants,
): readonly Entrant[] => {
  const decided = (readHistory(folder)?.decided ?? []).filter(
    ({ decisions }) => decisions.length > 0,
  );
  const names = new Set(decided.map(({ student }) => student));
  return entrants.filter(({ student, decisions = [] }) => {
    const grade = names.has(student.name) && storedGrade(gradeFileOf(folder, student.name));
    if (!grade || grade.class !== classFile?.class) return false;
    const shared = labs.filter(({ number }) => grade.labs.some(({ lab }) => lab === number));
    return (
      shared.length > 0 && !decisions.some((each) => each.labs.some((lab) => shared.includes(lab)))
    );
  });
};

/** A sentence for each folder next to `out` whose decisions this run lacks. */
export const decisionsNextTo = (out: string, entrants: Entrants): readonly string[] => {
  const parent = path.dirname(out);
  const folders = entrants.classFile?.dates && orNothing(() => readdirSync(parent));
  return (folders ?? [])
    .filter((name) => name !== path.basename(out))
    .flatMap((name) => {
      const students = orNothing(() => undecidedOf(path.join(parent, name), entrants)) ?? [];
      const names = listed(students.map(({ student }) => student.name));
      return names ? `your decisions about ${names} in ${path.join(name, DECISIONS_FILE)}` : [];
    });
};
