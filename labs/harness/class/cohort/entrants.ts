/**
 * Collects the files of every student for `npm run grade cohort`, and finds the labs that the class worked on. An
 * entrant is a student together with the files that are graded.
 */
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { LABS, type Lab } from '#labs/catalog.ts';
import { type ClassFile, isOfClass } from '#labs/harness/context/class-file.ts';
import { labsOfClass } from '../labs.ts';
import { NAME_DAMAGED } from '../submissions/contents.ts';
import { ARCHIVE } from '../submissions/layout.ts';
import { isWritten, type Taken, takeSubmission } from '../submissions/submission.ts';
import { type TakenFiles, takeFiles } from '../submissions/take-files.ts';
import type { Decision } from './decisions.ts';
import type { Reading } from './history.ts';
import type { Listed } from './list.ts';
import { deliveriesIn, type Delivery, type Folder, onlyArchiveIn } from './owners/download.ts';
import { type Claim, type Opened, type Owner, type Owners, ownersOf } from './owners/owners.ts';
import type { WerePartners } from './owners/teams.ts';

/** The download and the settings of a class, before any submission is opened. */
export interface Download {
  /** The folder or archive that the teacher named. */
  readonly submissions: string;
  /** The folder with all submissions. For an archive it is temporary, so messages do not name it. */
  readonly folder: Folder;
  /** The labs that count, or undefined for all labs that somebody worked on. */
  readonly labs: readonly Lab[] | undefined;
  /** Whether the labs come from an earlier run, because the teacher named none. */
  readonly areLabsKept?: boolean;
  readonly werePartners?: WerePartners;
  /** The class list. If it is undefined, the students are derived from the submissions. */
  readonly list: readonly Listed[] | undefined;
  readonly classFile: ClassFile | undefined;
}

/** How late one lab of a student is. */
export interface Lateness {
  /** The minutes after the deadline. It is 0 if the lab was in time, or if nothing shows how late it was. */
  readonly lateMinutes: number;
  /** The time of the commit in ISO 8601, if a commit decided the lateness. */
  readonly commitTime?: string;
  /** Which version counts, and a text about it. It is set if the student has handed in several. */
  readonly versions?: { readonly counts: 'punctual' | 'earlier' | 'later'; readonly text: string };
  /** Why an earlier version cannot be graded. It may be the best one, so the lab has no mark. */
  readonly whyUncompared?: string;
  /** Why the commit time is not believed. The lab then has no mark. */
  readonly backdated?: string;
  /** Why the lab may be later than `lateMinutes` says. */
  readonly doubt?: string;
  /** Whether the times are known, so that the platform's flag for late work adds nothing. */
  readonly isOverruled?: boolean;
}

/** A version of one lab that may count in place of the one that was handed in last. */
export interface Candidate {
  readonly lateness: Lateness;
  /** Its files, or the reason why they cannot be read. */
  readonly taken: TakenFiles | string;
}

/** A student with the files that are graded. */
export interface Entrant extends Owner {
  readonly taken: Taken;
  readonly decisions?: readonly Decision[];
  /** For each lab, what the first run after its deadline found in the student's repositories. */
  readonly readings?: ReadonlyMap<Lab, Reading>;
  /** The lateness of each lab after the search for earlier versions. It replaces the lateness that the times give. */
  readonly lateness?: ReadonlyMap<Lab, Lateness>;
  /** The earlier versions of each lab whose files differ from the present ones. */
  readonly candidates?: ReadonlyMap<Lab, readonly Candidate[]>;
}

export interface Entrants extends Omit<Owners, 'owners'>, Pick<Download, 'classFile'> {
  readonly entrants: readonly Entrant[];
  /** The labs that are graded. */
  readonly labs: readonly Lab[];
  /** Those of `labs` that do not count, because their dates have not come. */
  readonly earlyLabs?: readonly Lab[];
  /** Whether no lab is due yet. All of them then count in the report, and nothing goes to a platform. */
  readonly isPreview?: boolean;
  /** The labs that would count in a new folder, and do not count in this one. */
  readonly labsLeftOut?: readonly Lab[];
}

const opened = (delivery: Delivery, taken: TakenFiles, labs: readonly Lab[]): Opened => {
  const filesOf = (lab: Lab): string =>
    Object.entries(taken.files)
      .filter(([file]) => file.startsWith(`${lab.name}/`))
      .join();
  return {
    ...delivery,
    seeds: [...new Set(labs.flatMap((lab) => taken.seedOf(lab) ?? []))].filter(isOfClass),
    work: new Map(labs.filter(taken.folderOf).map((lab) => [lab, filesOf(lab)])),
  };
};

/**
 * Matches a file name that unpacking has damaged. `unzip` turns `ü` into bytes that are not UTF-8, into `#U00fc`, or
 * into `++`. Other tools produce box-drawing characters.
 */
const GARBLED = /[\uFFFD\u2500-\u259F]|#U[\da-f]{4}|\+.*_assignsubmission_/;

/** Returns the likely reason why a file name matches no student, if that reason is how the download was unpacked. */
const causeOf = ({ files: [name = ''] }: Delivery, { folder }: Download): string | undefined => {
  if (GARBLED.test(name)) return NAME_DAMAGED;
  return ARCHIVE.test(name) && onlyArchiveIn(folder.path)
    ? `if ${name} holds the whole class, name that file in place of its folder`
    : undefined;
};

/**
 * Finds the owners, and adds the reason from `causeOf` to each remark, or to the error that no submission has a
 * student.
 */
const explainedOwners = (deliveries: readonly Opened[], request: Download): Owners => {
  const explained = (claim: Claim): Claim => {
    const cause = claim.remark && causeOf(claim.delivery, request);
    return cause ? { ...claim, remark: `${claim.remark}; ${cause}` } : claim;
  };
  try {
    const found = ownersOf(deliveries, request.list, request.classFile, request.werePartners);
    const owners = found.owners.map((each) => ({
      ...each,
      own: each.own.map(explained),
      disputed: each.disputed.map(explained),
    }));
    return { ...found, owners, strays: found.strays.map(explained) };
  } catch (error) {
    const cause = deliveries.map((each) => causeOf(each, request)).find(Boolean);
    if (!cause || !(error instanceof Fault)) throw error;
    throw new Fault('usage', `${error.message}. Note: ${cause}`, { cause: error });
  }
};

/**
 * Finds the owner of each submission, and takes the files of the labs that were named, or else of all labs that
 * somebody worked on. Throws Fault `usage` if there are no submissions or no labs.
 *
 * @param into An empty folder.
 */
export const takeAll = async (request: Download, into: string): Promise<Entrants> => {
  const { submissions, folder, classFile } = request;
  let count = 0;
  const nextFolder = (): string => path.join(into, String(count++));

  const ofClass = labsOfClass(classFile);
  const { labs: named = LABS, areLabsKept } = request;
  const sought = areLabsKept && !ofClass ? [...new Set([...LABS, ...named])] : named;
  // seed.txt follows from the name that a student typed, and so helps to find the owner. Therefore each submission is
  // opened before it has an owner.
  const looks: (readonly [Delivery, TakenFiles])[] = [];
  for (const delivery of await deliveriesIn(folder.path, folder.skipped)) {
    looks.push([delivery, await takeFiles(delivery.uploads, nextFolder(), sought)]);
  }
  if (looks.length === 0) throw new Fault('usage', `${submissions} has no submissions`);
  const begun = sought.filter((lab) => looks.some(([, taken]) => isWritten(taken, lab)));
  const labs = request.labs ?? begun;
  const labsLeftOut = (ofClass ?? begun).filter((lab) => !labs.includes(lab));
  const deliveries = looks.map(([delivery, taken]) => opened(delivery, taken, labs));
  const { owners, strays, roster } = explainedOwners(deliveries, request);
  if (labs.length === 0) {
    throw new Fault('usage', 'nobody wrote anything of a lab: name the labs, such as labs 07,08');
  }

  const entrants: Entrant[] = [];
  for (const owner of owners) {
    const uploads = owner.own.flatMap(({ delivery }) => delivery.uploads);
    entrants.push({ ...owner, taken: await takeSubmission(uploads, nextFolder(), labs) });
  }
  return { entrants, labs, labsLeftOut, strays, roster, classFile };
};
