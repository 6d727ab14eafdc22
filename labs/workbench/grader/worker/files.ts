/** The grader's file system in a browser: a Map with the kit's files and the learner's. */
import type { HostFiles } from '../../../harness/grading/host.ts';
import type { Texts } from '../protocol.ts';

export const KIT_ROOT = '/kit';

const below = (folder: string, texts: Texts): (readonly [string, string])[] =>
  Object.entries(texts).map(([name, text]) => [`${folder}/${name}`, text]);

export interface MemoryFiles extends HostFiles {
  /** Replaces the learner's files. */
  write(learners: Texts): void;
}

/** @param folder The absolute path under which the grader finds the learner's files. */
export const createMemoryFiles = (kit: Texts, folder: string, learners: Texts): MemoryFiles => {
  const textsWith = (own: Texts): ReadonlyMap<string, string> =>
    new Map([...below(KIT_ROOT, kit), ...below(folder, own)]);
  let texts = textsWith(learners);
  const list = (parent: string): readonly string[] => {
    const inside = [...texts.keys()].filter((file) => file.startsWith(`${parent}/`));
    return [...new Set(inside.map((file) => file.slice(parent.length + 1).split('/')[0]!))];
  };
  return {
    write: (own) => void (texts = textsWith(own)),
    root: KIT_ROOT,
    exists: (path) => path === folder || texts.has(path) || list(path).length > 0,
    isFile: (path) => texts.has(path),
    list,
    realPath: (path) => path,
    async readText(file) {
      const text = texts.get(file);
      if (text === undefined) throw new Error(`${file} is not there`);
      // A replay token contains a hash of this text, so it must be the same text that the grader reads in the terminal.
      return text.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');
    },
    readTextOrEmpty: (file) => texts.get(file) ?? '',
    urlOf: (file) => `file://${file}`,
  };
};
