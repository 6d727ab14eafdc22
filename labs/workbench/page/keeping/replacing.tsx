/**
 * Asks for confirmation before an import or a reset in the workbench. It shows what would change in each lab, and what
 * would be lost.
 */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { LabEntry } from '../../data.ts';
import { afterImport, type FoundWork } from '../../work/import.ts';
import { UNCHECKED, type Learner } from '../../work/learner.ts';
import {
  differences,
  isBegun,
  losesWork,
  replaced,
  writtenIn,
  type Folder,
  type Work,
} from '../../work/work.ts';
import { focus } from '../parts.tsx';
import type { Site } from '../site.ts';
import type { SiteProps } from './download.tsx';

export interface Replacement {
  readonly lab: LabEntry;
  next(present: Work): Folder;
  readonly notes?: readonly string[];
  /** Whether the learner has to tick this lab first. */
  readonly isDoubtful?: boolean;
}

export interface Proposal {
  readonly verb: 'Import' | 'Reset';
  readonly replacements: readonly Replacement[];
}

export const replacementOf = ({ course, learner }: Site, found: FoundWork): Replacement => {
  const { lab, files, seed, skipped } = found;
  const written = writtenIn(files, lab.stub);
  const isStub = !written.some((name) => name in lab.stub);
  const isAnswered = 'answers.ts' in files && written.includes('answers.ts');
  const notes = [
    isStub && 'These are the starter files, without any work.',
    isAnswered &&
      seed === undefined &&
      'There is no seed.txt, so these answers may be for other questions.',
    isAnswered &&
      seed &&
      course.class &&
      learner.name &&
      seed !== learner.seedOf(lab) &&
      `These answers are not for the questions of ${learner.name}.`,
    skipped.length > 0 &&
      `Left out, because only code and text are imported: ${skipped.slice(0, 3).join(', ')}${skipped.length > 3 ? ' and more' : ''}.`,
  ];
  return {
    lab,
    next: (present) => afterImport(present, found),
    notes: notes.flatMap((note) => note || []),
    isDoubtful: isStub,
  };
};

const consequenceOf = (learner: Learner, { lab, next }: Replacement): string => {
  const work = learner.workOf(lab);
  const after = next(work);
  const verbOf = (name: string): string => {
    if (!(name in work.files)) return 'adds';
    return name in after.files ? 'replaces' : 'removes';
  };
  const changes = ['replaces', 'adds', 'removes'].flatMap((verb) => {
    const names = differences(work.files, after.files).filter((name) => verbOf(name) === verb);
    return names.length === 0 ? [] : `${verb} ${names.join(', ')}`;
  });
  if (after.seed !== work.seed && learner.seedOf(lab) === work.seed)
    changes.push('takes the questions of the imported seed.txt');
  const copy = losesWork(work, lab.stub, after)
    ? `Your present files become the earlier copy${work.earlier && isBegun(work.earlier, lab.stub) ? ', and the copy before it is deleted' : ''}.`
    : 'None of your work is replaced.';
  return `This ${changes.join('. It ') || 'changes no file'}. ${copy}`;
};

/** Replaces the work on a lab, and clears its last points, which belong to the replaced files. */
export const replaceWork = (learner: Learner, lab: LabEntry, how: (work: Work) => Work): void => {
  learner.refresh();
  learner.change(lab, how);
  learner.note(lab, UNCHECKED);
};

interface ReplacingProps extends SiteProps, Proposal {
  onDone(message: string): void;
}

export const Replacing = ({
  site: { learner },
  verb,
  replacements,
  onDone,
}: ReplacingProps): JSX.Element => {
  const [ticked, setTicked] = useState(replacements.filter(({ isDoubtful }) => !isDoubtful));
  const toggle = (one: Replacement): void =>
    setTicked(replacements.filter((each) => ticked.includes(each) !== (each === one)));
  const confirm = (): void => {
    for (const { lab, next } of ticked)
      replaceWork(learner, lab, (work) => replaced(work, lab.stub, next(work)));
    onDone(
      `${verb} of lab ${ticked.map(({ lab }) => lab.number).join(', ')} is done. No code runs until you press Check.`,
    );
  };
  return (
    <fieldset>
      <legend>
        {verb === 'Reset'
          ? 'Go back to the starter files?'
          : 'Replace your files with the imported ones?'}
      </legend>
      {replacements.map((each) => (
        <label key={each.lab.name}>
          <input type="checkbox" checked={ticked.includes(each)} onChange={() => toggle(each)} />{' '}
          <b>Lab {each.lab.number}.</b>{' '}
          {[consequenceOf(learner, each), ...(each.notes ?? [])].join(' ')}
        </label>
      ))}
      <p class="row">
        <button class="first" disabled={ticked.length === 0} onClick={confirm}>
          {verb}
        </button>
        <button ref={focus} onClick={() => onDone('Nothing was changed.')}>
          Cancel
        </button>
      </p>
    </fieldset>
  );
};
