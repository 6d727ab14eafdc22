/**
 * Reads and writes `history.json` in the folder of the marks: the state that one run of `npm run grade cohort` leaves
 * for the next.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { Fault } from '#contracts/faults.ts';
import { textKind } from '#reference/host/output-file.ts';
import { NOT_UTF8, validText } from '#reference/host/text-encoding.ts';
import { writeReportFile } from '../reports.ts';

const HISTORY_FILE = 'history.json';
const HISTORY_SCHEMA = 'murmuration/marks-history/1';
const KIND = textKind('the history of these marks', new RegExp(`"${HISTORY_SCHEMA}"`));

const written = z.object({
  /** The platform, and its key for one student. */
  key: z.string(),
  /** The grades and comments that the kit wrote, the oldest first. The kit cannot know which of them were uploaded. */
  rows: z.array(z.object({ grade: z.number(), comment: z.string() })),
  /** The index of the newest row that a class list has shown to be on the platform. */
  seen: z.int().nonnegative(),
  /** When the grade was last changed on the platform, according to that list. */
  modified: z.string().exactOptional(),
});

const standing = z.object({
  student: z.string(),
  mark: z.number().nullable(),
  markMax: z.number().exactOptional(),
  /** The points of the checks, and the inputs that produced them. It is missing if the stored result is gone. */
  result: z
    .object({
      points: z.number(),
      pointsMax: z.number(),
      checks: z.string(),
      labs: z.array(z.object({ lab: z.string(), code: z.string(), seed: z.string() })),
    })
    .exactOptional(),
  decisions: z.array(z.string()),
  /** The weights and the penalties, as text. Each is missing or empty if there were none. */
  weights: z.string().exactOptional(),
  penalties: z.string().exactOptional(),
});

const kept = z.object({
  student: z.string(),
  lab: z.string(),
  /** Hashes of what the student wrote: for this lab, and for all labs of that run. */
  code: z.hex(),
  upload: z.hex(),
  /** When the version arrived, and its deadline at that run. Each is missing if it is not known. */
  time: z.string().exactOptional(),
  due: z.string().exactOptional(),
  /** How late it was at that run. It is missing for a punctual version. */
  lateMinutes: z.int().positive().exactOptional(),
  /** The evidence for whose work it is: each submission with its sender, and the text of its seed.txt. */
  from: z.array(z.object({ file: z.string(), account: z.string() })),
  seed: z.string().exactOptional(),
});

const reading = z.object({
  student: z.string(),
  /** The names of the student's repositories in the download. */
  from: z.string(),
  /** The time of the run. */
  time: z.string(),
  /** The labs whose deadlines had passed, each with the student's extensions in the table of decisions. */
  labs: z.record(z.string(), z.string()),
  /** For the hash of each text in the repositories, the time of its first commit. */
  blobs: z.record(z.string(), z.string()),
});

const history = z.object({
  schema: z.literal(HISTORY_SCHEMA),
  /** The labs of this folder. A history of an earlier release may lack this field and the next five. */
  labs: z.array(z.string()).exactOptional(),
  /** Whether the teacher named these labs, so that they count before their dates too. */
  areLabsNamed: z.boolean().exactOptional(),
  /** The zones in which the last run read times that name none. */
  zones: z.string().exactOptional(),
  punctual: z.array(kept).exactOptional(),
  late: z.array(kept).exactOptional(),
  readings: z.array(reading).exactOptional(),
  written: z.array(written),
  /** The decisions, weights and penalties that the last run applied. */
  decided: z.array(standing.omit({ mark: true, markMax: true, result: true })),
  /** The marks of the last run, kept here while this run replaces their files. An interrupted run leaves them here. */
  lastRun: z.array(standing).exactOptional(),
});

/** Every grade and comment that the kit wrote for one student into a platform's table. */
export type Written = z.infer<typeof written>;
/** A student's mark after a run, with its causes. */
export type Standing = z.infer<typeof standing>;
/** A version of a student's lab that a run has copied: the last punctual one, or a late one. */
export type Kept = z.infer<typeof kept>;
/** What a student's repositories held at the first run after a deadline. */
export type Reading = z.infer<typeof reading>;
export type History = z.infer<typeof history>;

/**
 * Returns undefined for a new folder, and for a folder of an earlier release. Throws Fault `usage` if the file cannot
 * be read.
 */
export const readHistory = (out: string): History | undefined => {
  const file = path.join(out, HISTORY_FILE);
  if (!existsSync(file)) return undefined;
  const text = validText(readFileSync(file));
  if (text === undefined) throw new Fault('usage', `${file}: ${NOT_UTF8}`);
  try {
    return history.parse(JSON.parse(text));
  } catch (error) {
    throw new Fault(
      'usage',
      `${file} is damaged, or from a later version of the kit. Restore it, or upgrade. If you delete it, the kit knows only the marks and files of the last run`,
      { cause: error },
    );
  }
};

export const writeHistory = (out: string, content: Omit<History, 'schema'>): void => {
  const text = JSON.stringify({ schema: HISTORY_SCHEMA, ...content }, undefined, 2);
  writeReportFile(path.join(out, HISTORY_FILE), KIND, `${text}\n`);
};
