/**
 * The settings for VS Code and for a dev container. `new` writes them into a course folder. A clone has them in git,
 * and a test compares those files with this one.
 */
import { KIT } from '../context/manifest.ts';

/** What differs between a clone and a course folder. */
export interface Project {
  /** The script that `npm run lab` starts, from the project's root. */
  readonly program: string;
  /** The script's first argument. */
  readonly command: string;
  readonly install: string;
}

export const CLONE: Project = {
  program: 'reference/start/start.mjs',
  command: 'labs/cli.ts',
  install: 'npm ci',
};

export const COURSE_FOLDER: Project = {
  program: `node_modules/${KIT}/reference/start/${KIT}.mjs`,
  command: 'lab',
  install: 'npm install',
};

const configuration = ({ program, command }: Project, name: string, operand: string): object => ({
  name,
  type: 'node',
  request: 'launch',
  // The script starts without npm and without a terminal, so no shell interprets the arguments.
  program: `\${workspaceFolder}/${program}`,
  args: [command, 'debug', operand],
  console: 'internalConsole',
  outputCapture: 'std',
  internalConsoleOptions: 'openOnSessionStart',
  // The learner's code is bundled in memory, so breakpoints can only be placed while it loads.
  pauseForSourceMap: true,
  outFiles: [],
  resolveSourceMapLocations: ['**', '!**/node_modules/**'],
  skipFiles: ['<node_internals>/**'],
});

/** The contents of the JSON files, by path. */
export const editorFilesOf = (project: Project): { readonly [path: string]: object } => ({
  '.vscode/launch.json': {
    version: '0.2.0',
    configurations: [
      configuration(project, 'Debug the lab of this file', '${file}'),
      configuration(project, 'Debug one check', '${input:check}'),
    ],
    inputs: [{ id: 'check', type: 'promptString', description: 'A check, such as 07.4' }],
  },
  '.devcontainer/devcontainer.json': {
    name: 'Murmuration',
    image: 'mcr.microsoft.com/devcontainers/javascript-node:26-bookworm',
    postCreateCommand: project.install,
    waitFor: 'postCreateCommand',
    // Each node of a demo or a graft opens ports, and each port would bring a notification.
    otherPortsAttributes: { onAutoForward: 'silent' },
  },
});
