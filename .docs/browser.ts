/** Finds the browser in which mermaid-cli draws, and says what to install if there is none. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const COMMANDS = ['google-chrome', 'chromium', 'chromium-browser', 'microsoft-edge'];
const ON_MACOS = ['Google Chrome', 'Chromium', 'Microsoft Edge'];
const ON_WINDOWS = [
  'Google/Chrome/Application/chrome.exe',
  'Microsoft/Edge/Application/msedge.exe',
];

/** The program that PUPPETEER_EXECUTABLE_PATH names, or else the first that is in a usual place. */
export const findBrowser = (env: NodeJS.ProcessEnv): string | undefined => {
  const within = (folders: readonly (string | undefined)[], files: readonly string[]): string[] =>
    files.flatMap((file) => folders.flatMap((folder) => (folder ? join(folder, file) : [])));
  const places = [
    ...within(env['PATH']?.split(delimiter) ?? [], COMMANDS),
    ...ON_MACOS.map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`),
    ...within([env['ProgramFiles'], env['ProgramFiles(x86)'], env['LOCALAPPDATA']], ON_WINDOWS),
  ];
  return env['PUPPETEER_EXECUTABLE_PATH'] || places.find(existsSync);
};

const INSTALL: Partial<Record<NodeJS.Platform, string>> = {
  darwin: 'With Homebrew:\n  brew install --cask google-chrome',
  win32: 'On Windows:\n  winget install Google.Chrome',
};

/** Its lines fit a terminal of 40 columns. */
export const adviceFor = (platform: NodeJS.Platform): string =>
  `Install Chrome, Chromium or Edge.
${INSTALL[platform] ?? 'On Debian: sudo apt install chromium\nOn Ubuntu: sudo snap install chromium'}
If you have one, put the path of its
program into PUPPETEER_EXECUTABLE_PATH.
Until then, diagrams and slides are not
checked. Each reader's browser draws the
diagrams.`;
