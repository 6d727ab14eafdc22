/**
 * Stores a lab's last grading in the browser, so that the workbench can show it in a reopened lab without running the
 * learner's code. It is only a cache: it is valid only for the grader that made it, and the lab also opens without it.
 */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import type { LabEntry, RecordedRun } from '../data.ts';
import type { Texts } from '../grader/protocol.ts';
import type { Learner } from './learner.ts';
import { hashOfTexts } from './work.ts';

export interface LastRun extends RecordedRun {
  readonly files: Texts;
}

/** A browser stores about 5 MB for all labs. A failure of lab 07 takes about 13 000 characters, with its picture. */
const CHARACTERS_MAX = 50_000;

/**
 * The prefix ties a stored run to one grader, because the name of the grader's script contains a hash of its content.
 */
const prefixOf = (lab: LabEntry): string => `${lab.grader[0]} `;

const packed = (run: LastRun): string =>
  Buffer.from(deflateSync(strToU8(JSON.stringify(run)), { level: 1 })).toString('base64');

/** A run that is too large is kept without its pictures, or not at all. */
export const keepRun = (learner: Learner, lab: LabEntry, run: LastRun): void => {
  const whole = packed(run);
  const text = whole.length > CHARACTERS_MAX ? packed({ ...run, pictures: {} }) : whole;
  try {
    learner.runSlotOf(lab).write(text.length > CHARACTERS_MAX ? '' : prefixOf(lab) + text);
  } catch {
    // The storage is full or blocked.
  }
};

/** Returns the kept run, if the lab's progress is still about that run. */
export const lastRunOf = (learner: Learner, lab: LabEntry): LastRun | undefined => {
  try {
    const text = learner.runSlotOf(lab).read();
    if (!text?.startsWith(prefixOf(lab))) return undefined;
    const bytes = inflateSync(Buffer.from(text.slice(prefixOf(lab).length), 'base64'));
    const run = JSON.parse(strFromU8(bytes)) as LastRun;
    return hashOfTexts(run.files) === learner.progressOf(lab).checked ? run : undefined;
  } catch {
    return undefined;
  }
};
