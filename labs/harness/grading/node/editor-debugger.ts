/** How the debugger of VS Code follows this process into the child that runs a learner's code. */
import { createRequire } from 'node:module';
import type * as inspector from 'node:inspector';

/**
 * The environment variables with which a child attaches itself to VS Code: the first preloads the editor's script, and
 * the second tells that script where the editor listens. undefined if VS Code does not debug this process.
 */
export const editorVariables = (): NodeJS.ProcessEnv | undefined => {
  const { NODE_OPTIONS, VSCODE_INSPECTOR_OPTIONS } = process.env;
  if (!NODE_OPTIONS || !VSCODE_INSPECTOR_OPTIONS) return undefined;
  // Loaded late, because Node.js can be built without it.
  const { url } = createRequire(import.meta.url)('node:inspector') as typeof inspector;
  // With "auto attach", every terminal has the variables, also where no debugger attaches.
  return url() === undefined ? undefined : { NODE_OPTIONS, VSCODE_INSPECTOR_OPTIONS };
};
