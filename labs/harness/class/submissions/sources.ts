/**
 * Reads the program of one lab in a student's submission: the files that a learner is asked to write, and the files
 * that these import.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { messageOf } from '#contracts/faults.ts';
import { ROOT } from '#start/built.mjs';
import type { Lab } from '#labs/catalog.ts';
import { importsIn, type RelativeImport } from '../../grading/bundle.ts';
import { candidatesOf, targetOf } from '../../grading/import-paths.ts';
import { nativeBundler } from '../../grading/node/bundler.ts';
import { sourceText } from '../../grading/node/source-text.ts';
import { type File, FILE_BYTES_MAX } from './contents.ts';
import { isSameName } from './layout.ts';

export interface Sources {
  /** Texts by their names in the lab's folder. */
  readonly handedIn: ReadonlyMap<string, string>;
  /** The stub's texts in place of files that are missing. */
  readonly added: ReadonlyMap<string, string>;
  readonly notes: readonly string[];
}

/** A folder with this file gets the questions of the first release, so the file is taken even if nothing imports it. */
const QUESTIONS = 'questions.ts';
/** Limits of one lab, which keep a hostile submission from filling memory and disk. */
const MODULES_MAX = 2_000;
const CHARACTERS_MAX = 100 * FILE_BYTES_MAX;

/** A text as the grader reads it: equal programs are equal bytes, whatever editor saved them. */
const textOf = async (file: File): Promise<string> => {
  const bytes = await file.read();
  if (bytes.length > FILE_BYTES_MAX) throw new Error(`it has more than ${FILE_BYTES_MAX} bytes`);
  return sourceText(Readable.from([bytes]), FILE_BYTES_MAX);
};

/** The file that a learner begins with. */
export const stubText = (lab: Lab, file: string): string =>
  readFileSync(path.join(ROOT, 'labs', lab.name, 'stub', file), 'utf8').replaceAll('\r\n', '\n');

/** The files of the lab's folder that the grader opens for an import. */
const filesFor = (
  lab: Lab,
  byName: ReadonlyMap<string, File>,
  importer: string,
  { specifier, isPrefix }: RelativeImport,
): readonly File[] => {
  const target = targetOf(lab.name, importer, specifier);
  if (target?.home !== 'lab') return [];
  if (!isPrefix)
    return candidatesOf(target.file)
      .flatMap((name) => byName.get(name) ?? [])
      .slice(0, 1);
  const prefix = target.file === './' ? '' : target.file;
  return [...byName.values()].filter((file) => file.path.startsWith(prefix));
};

/** @param files the files of the lab's folder, with paths relative to that folder */
export const readSources = async (lab: Lab, files: readonly File[]): Promise<Sources> => {
  const byName = new Map(files.map((file) => [file.path, file]));
  const handedIn = new Map<string, string>();
  const added = new Map<string, string>();
  const notes: string[] = [];
  const tried = new Set<File>();
  const wanted = new Set(files.filter((file) => file.path === QUESTIONS));
  let characters = 0;

  const take = async (name: string, file: File): Promise<boolean> => {
    tried.add(file);
    try {
      const text = await textOf(file);
      handedIn.set(name, text);
      characters += text.length;
      for (const imported of await importsIn(nativeBundler, name, text)) {
        for (const each of filesFor(lab, byName, name, imported)) wanted.add(each);
      }
      return true;
    } catch (error) {
      notes.push(`${file.path} of lab ${lab.number} cannot be read: ${messageOf(error)}`);
      return false;
    }
  };

  for (const name of lab.files) {
    const file = byName.get(name) ?? files.find((each) => isSameName(each.path, name));
    if (file && file.path !== name) notes.push(`${file.path} was graded as ${name}`);
    if (file && (await take(name, file))) continue;
    added.set(name, stubText(lab, name));
    notes.push(`${name} of lab ${lab.number} was missing: the stub's file was graded`);
  }
  // The loop also visits the files that `take` adds.
  for (const file of wanted) {
    if (tried.has(file)) continue;
    if (tried.size >= MODULES_MAX || characters > CHARACTERS_MAX) {
      const reason = `the lab has more than ${MODULES_MAX} files or ${CHARACTERS_MAX} characters`;
      notes.push(`${file.path} of lab ${lab.number} cannot be read: ${reason}`);
      break;
    }
    await take(file.path, file);
  }
  return { handedIn, added, notes };
};
