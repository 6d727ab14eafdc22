/** Distinguishes a student's work in a submission from stub files that the student has not changed. */
import type { Lab } from '#labs/catalog.ts';
import { hashOf, isReleasedStub } from '../../context/released-stubs.ts';
import type { Submission } from '../document.ts';
import { stubText } from './sources.ts';

/** Whether the text with this hash is the stub of this file, or a stub of an earlier release. */
export const isStub = (lab: Lab, file: string, hash: string): boolean =>
  hash === hashOf(stubText(lab, file)) || isReleasedStub(hash);

/** A hash of what a student wrote for these labs. Untouched stubs do not change it. */
export const codeOf = (files: Submission['files'], ...labs: readonly Lab[]): string => {
  const isWork = (lab: Lab, [file, hash]: readonly [string, string]): boolean => {
    const name = file.slice(`${lab.name}/`.length);
    return (
      file.startsWith(`${lab.name}/`) && !(lab.files.includes(name) && isStub(lab, name, hash))
    );
  };
  const work = Object.entries(files).filter((entry) => labs.some((lab) => isWork(lab, entry)));
  return hashOf(work.map(String).sort().join('\n'));
};
