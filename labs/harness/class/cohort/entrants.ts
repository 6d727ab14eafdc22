/** The files of everybody in a class, and which labs they worked on. */
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { LABS, type Lab } from '#labs/catalog.ts';
import { type ClassFile, isOfClass } from '#labs/harness/context/class-file.ts';
import { isWritten, type Taken, takeSubmission } from '../submissions/submission.ts';
import type { Decision } from './decisions.ts';
import type { Listed } from './list.ts';
import { deliveriesIn, type Delivery } from './owners/download.ts';
import { type Opened, type Owner, type Owners, ownersOf } from './owners/owners.ts';

/** A class before anything is opened. */
export interface Download {
  /** The folder with all submissions. */
  readonly submissions: string;
  /** undefined: all that somebody worked on. */
  readonly labs: readonly Lab[] | undefined;
  /** undefined: the submissions are the class. */
  readonly list: readonly Listed[] | undefined;
  readonly classFile: ClassFile | undefined;
}

/** A student with the files that are graded. */
export interface Entrant extends Owner {
  readonly taken: Taken;
  readonly decisions?: readonly Decision[];
}

export interface Entrants extends Omit<Owners, 'owners'>, Pick<Download, 'classFile'> {
  readonly entrants: readonly Entrant[];
  readonly labs: readonly Lab[];
}

const opened = (delivery: Delivery, taken: Taken, labs: readonly Lab[]): Opened => {
  const filesOf = (lab: Lab): string =>
    Object.entries(taken.submission.files)
      .filter(([file]) => file.startsWith(`${lab.name}/`))
      .join();
  return {
    ...delivery,
    seeds: [...new Set(labs.flatMap((lab) => taken.seedOf(lab) ?? []))].filter(isOfClass),
    work: new Map(labs.filter(taken.folderOf).map((lab) => [lab, filesOf(lab)])),
  };
};

/**
 * Finds out whose each submission is, and takes the files of the labs that were named, or else of all that somebody
 * worked on. Throws Fault `usage` if there are none.
 *
 * @param into an empty folder
 */
export const takeAll = async (request: Download, into: string): Promise<Entrants> => {
  const { submissions, list, classFile } = request;
  let count = 0;
  const take = (deliveries: readonly Delivery[], labs: readonly Lab[]): Promise<Taken> => {
    const uploads = deliveries.flatMap((delivery) => delivery.uploads);
    return takeSubmission(uploads, path.join(into, String(count++)), labs);
  };

  // seed.txt is evidence, so each submission is opened before it has an owner.
  const looks: (readonly [Delivery, Taken])[] = [];
  for (const delivery of await deliveriesIn(submissions)) {
    looks.push([delivery, await take([delivery], request.labs ?? LABS)]);
  }
  if (looks.length === 0) throw new Fault('usage', `${submissions} has no submissions`);
  const labs =
    request.labs ??
    LABS.filter((lab) => looks.some(([, { submission }]) => isWritten(submission, lab)));
  const deliveries = looks.map(([delivery, taken]) => opened(delivery, taken, labs));
  const { owners, strays, roster } = ownersOf(deliveries, list, classFile);
  if (labs.length === 0) {
    throw new Fault('usage', 'nobody wrote anything of a lab: name the labs, such as labs 07,08');
  }

  const entrants: Entrant[] = [];
  for (const owner of owners) {
    const own = owner.own.map(({ delivery }) => delivery);
    entrants.push({ ...owner, taken: await take(own, labs) });
  }
  return { entrants, labs, strays, roster, classFile };
};
