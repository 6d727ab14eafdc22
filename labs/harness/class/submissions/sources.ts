/** The program of one lab in a submission: the files that a learner is asked to write, and what these import. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import { unmarked } from '#reference/host/plain-text.ts';
import { ROOT } from '#start/built.mjs';
import type { Lab } from '#labs/catalog.ts';
import { type File, FILE_BYTES_MAX } from './contents.ts';
import { isSameName } from './layout.ts';

export interface Sources {
  /** Texts by their names in the lab's folder. */
  readonly handedIn: ReadonlyMap<string, string>;
  /** The stub's texts in place of files that are missing. */
  readonly added: ReadonlyMap<string, string>;
  readonly notes: readonly string[];
}

/** The kit has its own, also for folders of earlier versions that hold them. */
const GIVEN = ['given.ts', 'questions.ts'];
/** Modules that a learner may add to a lab. */
const MODULES_MAX = 100;
const IMPORTED = /\b(?:from|import)\s*(['"])(\.{1,2}\/[^'"\n]+)\1/g;

/** A text as the grader reads it: equal programs are equal bytes, whatever editor saved them. */
const textOf = async (file: File): Promise<string> => {
  const bytes = await file.read();
  if (bytes.length > FILE_BYTES_MAX) throw new Error(`it has more than ${FILE_BYTES_MAX} bytes`);
  return unmarked(bytes).toString().replaceAll(/\r\n?/g, '\n');
};

/** The file that a learner begins with. */
export const stubText = (lab: Lab, file: string): string =>
  readFileSync(path.join(ROOT, 'labs', lab.name, 'stub', file), 'utf8').replaceAll('\r\n', '\n');

/** The names of the files that a module imports from its own folder, as the grader finds them. */
const importsOf = (name: string, text: string): readonly string[] =>
  [...text.matchAll(IMPORTED)].flatMap(([, , way = '']) => {
    const file = path.posix.join(path.posix.dirname(name), way);
    return [file.replace(/(?<=\.[cm]?)js$/, 'ts'), file];
  });

/** @param files those of the lab's folder, named from there */
export const readSources = async (lab: Lab, files: readonly File[]): Promise<Sources> => {
  const byName = new Map(files.map((file) => [file.path, file]));
  const handedIn = new Map<string, string>();
  const added = new Map<string, string>();
  const notes: string[] = [];
  const imported: string[] = [];

  const take = async (name: string, file: File): Promise<boolean> => {
    try {
      const text = await textOf(file);
      handedIn.set(name, text);
      imported.push(...importsOf(name, text));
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
  for (let name = imported.shift(); name !== undefined; name = imported.shift()) {
    const file = byName.get(name);
    const isKnown = GIVEN.includes(name) || handedIn.has(name) || added.has(name);
    if (!file || isKnown || handedIn.size >= MODULES_MAX) continue;
    await take(name, file);
  }
  return { handedIn, added, notes };
};
