/** Lets the debugger of VS Code attach to the child that runs a learner's code. */
import { createRequire } from 'node:module';
import type * as inspector from 'node:inspector';

/**
 * Returns the environment variables with which a child attaches to VS Code, or undefined if VS Code is not debugging
 * this process. The first variable preloads the editor's script, and the second holds the editor's address.
 */
export const editorVariables = (): NodeJS.ProcessEnv | undefined => {
  const { NODE_OPTIONS, VSCODE_INSPECTOR_OPTIONS } = process.env;
  if (!NODE_OPTIONS || !VSCODE_INSPECTOR_OPTIONS) return undefined;
  // The inspector is loaded late, because Node.js can be built without it.
  const { url } = createRequire(import.meta.url)('node:inspector') as typeof inspector;
  // With "auto attach", every terminal has the variables, even if no debugger is attached.
  return url() === undefined ? undefined : { NODE_OPTIONS, VSCODE_INSPECTOR_OPTIONS };
};
