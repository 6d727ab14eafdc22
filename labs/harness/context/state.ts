/**
 * Reads and writes a learner's progress in `.state/labs.json`, a small, sorted and readable file.
 *
 * The file is read again for every use, because a `watch` may run beside other commands, and it is replaced as a whole.
 * Fields of a newer kit are kept. A damaged file is set aside and never ends a command.
 */
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeStateFolder } from '#reference/host/state-folder.ts';
import { PROJECT } from '#start/typed-in-clone.mjs';
import { removeFile, renameSync, retryWhileBusySync } from '#start/busy-files.mjs';
import type { CheckVerdict } from './verdict.ts';

/** The result of a grading by checks that an upgrade of the kit has since replaced. */
export type Earlier = Pick<LabProgress, 'code' | 'verdicts' | 'points'>;

/** The learner's best figure (the lab's measurement) in a pass of all checks. */
export interface Best {
  readonly value: number;
  /** The other side of the trade-off, which the figure does not show. */
  readonly price?: string | undefined;
  /** The best that it replaced. */
  readonly before?: number | undefined;
  /** Hash of the code that reached it. */
  readonly code: string;
  /** The edition (a hash of the source) of the checks that measured the figure. */
  readonly edition: string;
}

/** What the last grading of one check found. */
export interface Outcome {
  readonly verdict: CheckVerdict;
  /** Hash of the learner's files at that time. */
  readonly files: string;
  readonly diagnosis?: string;
  readonly headline?: string;
  /** The id of another check whose hints fit this failure better. */
  readonly explainedBy?: string;
  /** The cause of a failure other than a violated property, such as an exception. */
  readonly reason?: string;
  readonly where?: {
    readonly file: string;
    readonly line: number;
    readonly symbol?: string;
    readonly or?: readonly string[];
    readonly isLineUnknown?: boolean;
  };
}

/** The last result that the learner saw, which may be that of a single check. Only hints depend on it. */
export interface LastGrading {
  /** Why the files did not load. */
  readonly problem?: string;
  /** The id of the check, if only one was graded. */
  readonly alone?: string;
  /** The outcomes of the checks that did not pass, and of those that were graded alone since. */
  readonly outcomes?: { readonly [check: string]: Outcome };
}

/** The learner's progress in one lab. */
export interface LabProgress {
  /** The verdicts of the last grading. */
  readonly verdicts?: { readonly [check: string]: CheckVerdict };
  readonly points?: number;
  readonly pointsMax?: number;
  /** Hash of the code that was graded. */
  readonly code?: string;
  /** Hash of the whole folder at that time, with its seed. Versions up to 1.0.0 stored none. */
  readonly files?: string | undefined;
  /**
   * The edition of the checks that gave the verdicts, or with which a gate was passed. The first releases stored none.
   */
  readonly edition?: string | undefined;
  /** The result from before an upgrade. It is kept while the files fail a check that they passed then. */
  readonly earlier?: Earlier | undefined;
  /** Why the files did not load at the last grading; empty if they did. The verdicts are then older. */
  readonly problem?: string;
  /** Orders the labs by their last change. The lab with the highest number was changed last. */
  readonly turn?: number;
  /** Every check passed, once at least. */
  readonly passed?: boolean;
  readonly best?: Best;
  /** The layer ran in the real node, once at least. */
  readonly grafted?: boolean;
  readonly gaveUp?: boolean;
  /** The example test was in the learner's folder, once at least. */
  readonly gotExample?: boolean;
  /** The number of hints shown, by check, or by check and diagnosis: `02.1 little-endian`. */
  readonly hints?: { readonly [ladder: string]: number };
  readonly lastGrading?: LastGrading | undefined;
  /** Number of the copy that `undo` brings back. */
  readonly attic?: number;
  /** The grading result of the files in that copy. */
  readonly aside?: Pick<
    LabProgress,
    'verdicts' | 'points' | 'passed' | 'code' | 'files' | 'edition' | 'earlier'
  >;
}

export interface LearnerState {
  /** The learner's own seed, which is chosen at random once. */
  readonly ownSeed?: string;
  /** The learner's name in a class, as it was typed. */
  readonly student?: string;
  /** The name of the lab that a command means if it names none. */
  readonly lastLab?: string;
  /** The progress in each lab, by the lab's name. */
  readonly labs: { readonly [lab: string]: LabProgress };
}

export interface StateFile {
  read(): LearnerState;
  progress(lab: string): LabProgress;
  /** The learner's own seed; drawn and remembered if there is none yet. */
  ownSeed(): string;
  /** Stores the change, or notes in one line that it cannot. */
  update(lab: string, change: LabProgress): void;
  /** Remembers that the learner works on this lab now. */
  workOn(lab: string): void;
  /** Stores the learner's name in a class. If it cannot, it notes that in one line and returns false. */
  name(student: string): boolean;
}

const FILE = 'labs.json';
/** The error codes for a missing file, or a missing folder above it. */
const ABSENT = ['ENOENT', 'ENOTDIR'];

const isRecord = (value: unknown): value is { readonly [name: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const TYPES: {
  readonly [Name in keyof LabProgress]-?: 'number' | 'string' | 'boolean' | 'object';
} = {
  verdicts: 'object',
  points: 'number',
  pointsMax: 'number',
  code: 'string',
  files: 'string',
  edition: 'string',
  earlier: 'object',
  problem: 'string',
  turn: 'number',
  passed: 'boolean',
  best: 'object',
  grafted: 'boolean',
  gaveUp: 'boolean',
  gotExample: 'boolean',
  hints: 'object',
  lastGrading: 'object',
  attic: 'number',
  aside: 'object',
};

const isProgress = (value: unknown): value is LabProgress =>
  isRecord(value) &&
  Object.entries(TYPES).every(([name, type]) => {
    const found = value[name];
    if (found === undefined) return true;
    return type === 'object' ? isRecord(found) : typeof found === type;
  });

const isState = (value: unknown): value is LearnerState =>
  isRecord(value) &&
  ['ownSeed', 'student', 'lastLab'].every((name) =>
    ['undefined', 'string'].includes(typeof value[name]),
  ) &&
  isRecord(value['labs']) &&
  Object.values(value['labs']).every(isProgress);

/** Sorts `07.2` before `07.10`, on every machine. */
const inOrder = (left: string, right: string): number =>
  left.localeCompare(right, 'en', { numeric: true });

/** The same value with the names of every object in order. */
const sorted = (value: unknown): unknown =>
  isRecord(value)
    ? Object.fromEntries(
        Object.keys(value)
          .sort(inOrder)
          .map((name) => [name, sorted(value[name])]),
      )
    : value;

const messageOf = (error: unknown): string =>
  (error as NodeJS.ErrnoException).code ?? (error as Error).message;

/** Opens the state file in that directory. `note` gets a line for each problem with the file. */
export const createStateFile = (directory: string, note: (line: string) => void): StateFile => {
  const path = join(directory, FILE);

  const discard = (draft: string): void => {
    try {
      removeFile(draft);
    } catch {
      // Where the draft could not be written, it cannot be removed either.
    }
  };

  const setAside = (): void => {
    try {
      renameSync(path, `${path}.damaged`);
      note(`${FILE} was damaged: it is kept as ${FILE}.damaged, and the map starts empty`);
    } catch (error) {
      note(`${FILE} is damaged and cannot be set aside (${messageOf(error)})`);
    }
  };

  const read = (): LearnerState => {
    let text: string;
    try {
      text = retryWhileBusySync(() => readFileSync(path, 'utf8'));
    } catch (error) {
      if (!ABSENT.includes(messageOf(error))) setAside();
      return { labs: {} };
    }
    try {
      const value: unknown = JSON.parse(text);
      if (isState(value)) return value;
    } catch {
      // A file that is not JSON counts as damaged too.
    }
    setAside();
    return { labs: {} };
  };

  const write = (state: LearnerState): boolean => {
    const draft = `${path}.${process.pid}.tmp`;
    try {
      makeStateFolder(directory);
      writeFileSync(draft, `${JSON.stringify(sorted(state), undefined, 2)}\n`);
      renameSync(draft, path);
      return true;
    } catch (error) {
      discard(draft);
      note(
        `${FILE} cannot be written (${messageOf(error)}): the map will not show this result. Make room on the disk, or copy ${PROJECT} to a folder that is yours`,
      );
      return false;
    }
  };

  const seedOf = (state: LearnerState): string => state.ownSeed ?? randomBytes(6).toString('hex');

  return {
    read,
    progress: (lab) => read().labs[lab] ?? {},
    ownSeed() {
      const state = read();
      const ownSeed = seedOf(state);
      if (state.ownSeed === undefined) write({ ...state, ownSeed });
      return ownSeed;
    },
    update(lab, change) {
      const state = read();
      const labs = { ...state.labs, [lab]: { ...state.labs[lab], ...change } };
      write({ ...state, ownSeed: seedOf(state), labs });
    },
    workOn(lastLab) {
      const state = read();
      if (state.lastLab !== lastLab) write({ ...state, lastLab });
    },
    name: (student) => write({ ...read(), student }),
  };
};
