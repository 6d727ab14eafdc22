/**
 * Bundles the learner's other labs for a run `with mine`. They follow the same rules as the graded lab, so a stack
 * trace can be mapped to a line in any of the labs.
 */
import type { Lab } from '#labs/catalog.ts';
import type { Place } from '#checkpoint';
import { type Bundle, bundleOnce } from './bundle.ts';
import type { GraderHost } from './host.ts';
import type { LoadProblem, SourceLine } from './result.ts';
import { folderSubject, type Subject, withoutAnswers } from './subject.ts';

/** A lab, and the folder that holds the learner's files for it. */
export interface LabFolder {
  readonly lab: Lab;
  readonly folder: string;
  /** Whether this lab fails its own checks. If the labs fail together, such a lab is tested first. */
  readonly isSuspect?: boolean;
}

/** A learner's lab with its bundle. */
export interface BundledLab extends LabFolder {
  readonly subject: Subject;
  readonly bundle: Bundle;
}

/** A learner's lab that cannot be bundled, with the reason. */
export interface BrokenLab extends LabFolder {
  readonly problem: LoadProblem;
}

export const isBundled = (other: BundledLab | BrokenLab): other is BundledLab => 'bundle' in other;

/** Bundles the code in a folder once. `answers.ts` is left out, because a layer does not need it. */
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

/** Finds the topmost stack frame that belongs to one of `codes`, and returns that code and the source line. */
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

/** Returns a lab's main function, which is the place of its last `implement` check. */
export const placeOf = async (lab: Lab): Promise<Place> => {
  const { checks } = await lab.checkpoint();
  return checks.findLast(({ verb }) => verb === 'implement')!.place;
};
