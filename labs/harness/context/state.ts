/**
 * What the kit remembers of a learner: `.state/labs.json`, small, sorted, readable.
 *
 * It is read anew for every use, since a `watch` may run beside other commands, and replaced as a whole.
 * Fields of a newer kit are kept. A damaged file is set aside and never ends a command.
 */
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeStateFolder } from '#start/state-folder.mjs';
import { PROJECT } from '#start/typed-in-clone.mjs';
import { removeFile, renameSync, retryWhileBusySync } from '#start/busy-files.mjs';
import type { CheckVerdict } from './verdict.ts';

/** A grading by checks that an upgrade has replaced since. */
export type Earlier = Pick<LabProgress, 'code' | 'verdicts' | 'points'>;

/** The best figure that a whole pass has reached. */
export interface Best {
  readonly value: number;
  /** What that figure left out. */
  readonly price?: string | undefined;
  /** The best that it replaced. */
  readonly before?: number | undefined;
  /** Hash of the code that reached it. */
  readonly code: string;
  /** Of the checks that measured it. */
  readonly edition: string;
}

/** What the last grading of one check found. */
export interface Outcome {
  readonly verdict: CheckVerdict;
  /** Hash of the learner's files at that time. */
  readonly files: string;
  readonly diagnosis?: string;
  readonly headline?: string;
  /** What the code did wrong where no law was needed to see it, such as an exception. */
  readonly reason?: string;
  readonly where?: {
    readonly file: string;
    readonly line: number;
    readonly symbol?: string;
    readonly or?: readonly string[];
  };
}

/** What the learner saw last, also of one check alone. Only hints depend on it. */
export interface LastGrading {
  /** Why the files did not load. */
  readonly problem?: string;
  /** The id of the check, if only one was graded. */
  readonly alone?: string;
  /** Of the checks that did not pass, and of those that were graded alone since. */
  readonly outcomes?: { readonly [check: string]: Outcome };
}

/** Of one lab. */
export interface LabProgress {
  /** Of the last grading. */
  readonly verdicts?: { readonly [check: string]: CheckVerdict };
  readonly points?: number;
  readonly pointsMax?: number;
  /** Hash of the code that was graded. */
  readonly code?: string;
  /** Hash of the whole folder at that time, with its seed. Versions up to 1.0.0 stored none. */
  readonly files?: string | undefined;
  /** Of the checks that gave the verdicts, or the pass of a gate. The first releases stored none. */
  readonly edition?: string | undefined;
  /** Kept while the files fail a check that they passed before an upgrade. */
  readonly earlier?: Earlier | undefined;
  /** Why the files did not load at the last grading; empty if they did. The verdicts are then older. */
  readonly problem?: string;
  /** Of all labs, the one with the highest number here was changed last. */
  readonly turn?: number;
  /** Every check passed, once at least. */
  readonly passed?: boolean;
  readonly best?: Best;
  /** The layer ran in the real node, once at least. */
  readonly grafted?: boolean;
  readonly gaveUp?: boolean;
  /** The example test was in the learner's folder, once at least. */
  readonly gotExample?: boolean;
  /** Rungs of the ladder shown, by check, or by check and diagnosis: `02.1 little-endian`. */
  readonly hints?: { readonly [ladder: string]: number };
  readonly lastGrading?: LastGrading | undefined;
  /** Number of the copy that `undo` brings back. */
  readonly attic?: number;
  /** What was known of the files in it. */
  readonly aside?: Pick<
    LabProgress,
    'verdicts' | 'points' | 'passed' | 'code' | 'files' | 'edition' | 'earlier'
  >;
}

export interface LearnerState {
  /** Drawn once: the chance of this learner. */
  readonly ownSeed?: string;
  /** The learner's name in a class, as it was typed. */
  readonly student?: string;
  /** The name of the lab that a command means if it names none. */
  readonly lastLab?: string;
  /** By the lab's name. */
  readonly labs: { readonly [lab: string]: LabProgress };
}

export interface StateFile {
  read(): LearnerState;
  progress(lab: string): LabProgress;
  /** The learner's own seed; drawn and remembered if there is none yet. */
  ownSeed(): string;
  /** Remembers, or says in one line that it cannot. */
  update(lab: string, change: LabProgress): void;
  /** Remembers that the learner works on this lab now. */
  workOn(lab: string): void;
  /** Remembers the learner's name in a class; false: it cannot, which is said in one line. */
  name(student: string): boolean;
}

const FILE = 'labs.json';
/** No file, or no folder that could hold one. */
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

/** `07.2` before `07.10`, on every machine. */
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

/** The state in that directory. `note` is told, a line each, what is not as it should be. */
export const createStateFile = (directory: string, note: (line: string) => void): StateFile => {
  const path = join(directory, FILE);

  const discard = (draft: string): void => {
    try {
      removeFile(draft);
    } catch {
      // What cannot be written cannot be removed either.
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
      // Not even JSON: damaged all the same.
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
