/** Creates TypeScript's language service for the workbench. It gets all files through the function `read`. */
import ts from '@typescript/typescript6';
import { KIT } from './protocol.ts';

export const createService = (
  options: ts.CompilerOptions,
  roots: () => string[],
  read: (path: string) => string | undefined,
): ts.LanguageService =>
  ts.createLanguageService({
    getCompilationSettings: () => options,
    getCurrentDirectory: () => '/',
    getDefaultLibFileName: () => `${KIT}node_modules/@typescript/old/lib/lib.d.ts`,
    getScriptFileNames: roots,
    // The text of a file serves as its version, so each change makes a new version.
    getScriptVersion: (path) => read(path) ?? '',
    getScriptSnapshot(path) {
      const text = read(path);
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
    },
    useCaseSensitiveFileNames: () => true,
    fileExists: (path) => read(path) !== undefined,
    readFile: read,
  });
