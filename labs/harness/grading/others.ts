/**
 * The learner's other labs, `with mine`: bundled under the same rules as the lab that is graded, so that a
 * stack leads to the line of whichever lab it was.
 */
import type { Lab } from '#labs/catalog.ts';
import type { Place } from '#checkpoint';
import { type Bundle, bundleOnce } from './bundle.ts';
import type { GraderHost } from './host.ts';
import type { LoadProblem, SourceLine } from './result.ts';
import { folderSubject, type Subject, withoutAnswers } from './subject.ts';

/** A lab, and the folder with the learner's files of it. */
export interface LabFolder {
  readonly lab: Lab;
  readonly folder: string;
  /** Its own checks fail. If the labs fail together, it is tried before the others. */
  readonly isSuspect?: boolean;
}

/** The same, bundled. */
export interface BundledLab extends LabFolder {
  readonly subject: Subject;
  readonly bundle: Bundle;
}

/** The same, if it cannot be bundled. */
export interface BrokenLab extends LabFolder {
  readonly problem: LoadProblem;
}

export const isBundled = (other: BundledLab | BrokenLab): other is BundledLab => 'bundle' in other;

/** Bundles the code of a folder once. A layer needs no answers. */
export const bundleOf = async (
  host: GraderHost,
  written: LabFolder,
): Promise<BundledLab | BrokenLab> => {
  const whole = folderSubject(host.files, written.lab, written.folder);
  if ('kind' in whole) return { ...written, problem: whole };
  const subject = withoutAnswers(whole);
  const bundle = await bundleOnce(host, subject);
  return bundle.ok ? { ...written, subject, bundle } : { ...written, problem: bundle.problem };
};

/** The topmost line of a stack that belongs to one of them, and to which. */
export const blame = <Code extends { readonly bundle: Pick<Bundle, 'filename' | 'locate'> }>(
  stack: string,
  codes: readonly Code[],
): { readonly code: Code; readonly where: SourceLine } | undefined => {
  for (const line of stack.split('\n')) {
    const code = codes.find(({ bundle }) => line.includes(bundle.filename));
    const where = code?.bundle.locate(line);
    if (code && where) return { code, where };
  }
  return undefined;
};

/** The function in which all of a lab comes together: the place of the last check that looks at code. */
export const placeOf = async (lab: Lab): Promise<Place> => {
  const { checks } = await lab.checkpoint();
  return checks.findLast(({ verb }) => verb === 'implement')!.place;
};
