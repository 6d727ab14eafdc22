/**
 * Installs the packed kit as a learner does, and runs its commands and the examples of the library:
 * `node .package/try-install.mjs`. It is for Linux, macOS and Windows, and works in a new temporary folder.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const folder = mkdtempSync(path.join(tmpdir(), 'murmuration-kit-'));
const project = path.join(folder, 'project');
const course = path.join(folder, 'my-course');

/** The exit code of a lab whose functions are still empty. */
const STUB = 3;
/** Ends a `play` that hangs. */
const PLAY_TIMEOUT_MS = 180_000;

/**
 * Types a command. A shell finds `npm.cmd` on Windows.
 *
 * @param {string} place the folder in which to type
 * @param {string} command
 * @param {number} expected the exit code
 */
const type = (place, command, expected = 0) => {
  process.stdout.write(`\n== ${path.basename(place)}> ${command}\n`);
  const { status, signal } = spawnSync(command, { cwd: place, shell: true, stdio: 'inherit' });
  if (status === expected) return;
  throw new Error(`"${command}" ended with ${status ?? signal}, expected ${expected}`);
};

/**
 * The programs that the page of the library shows, by names for their files.
 *
 * @param {string} installed the project that has the package
 */
const examplesIn = (installed) => {
  const page = path.join(installed, 'node_modules/murmuration-kit/reference/library/README.md');
  const programs = [...readFileSync(page, 'utf8').matchAll(/^```ts\n(.*?)^```$/gms)];
  if (programs.length === 0) throw new Error(`no example in ${page}`);
  return programs.map(
    ([, code = ''], index) => /** @type {const} */ ([`example-${index + 1}.mts`, code]),
  );
};

/**
 * The address of the page, which `play` prints.
 *
 * @param {import('node:stream').Readable} output
 */
const addressIn = async (output) => {
  for await (const line of createInterface({ input: output })) {
    process.stdout.write(`${line}\n`);
    const [address] = /http:\/\/127\.0\.0\.1:\S+/.exec(line) ?? [];
    if (address !== undefined) return new URL(address);
  }
  throw new Error('play ended before it printed its address');
};

/**
 * Does what a browser does: gets the page, and lets the grading process play one step.
 *
 * @param {URL} address
 */
const visit = async ({ origin, hash }) => {
  const page = await (await fetch(origin)).text();
  if (!page.includes('<script')) throw new Error(`play has no page: ${page}`);
  const answer = await fetch(`${origin}/play`, {
    method: 'POST',
    headers: { authorization: `Bearer ${hash.slice(1)}` },
    body: JSON.stringify({ steps: ['write ann'] }),
  });
  const text = await answer.text();
  const { recording, problem } = answer.ok ? JSON.parse(text) : {};
  if (problem || !recording?.events.length) throw new Error(`play answered: ${text}`);
  process.stdout.write(`the page got a run of ${recording.events.length} events\n`);
};

/**
 * Starts `play`, visits its page, and ends it. No shell and no npm stand in between, because on Windows the server
 * would outlive them.
 *
 * @param {string} place a course folder
 */
const tryPlay = async (place) => {
  const kit = 'node_modules/murmuration-kit/reference/start/murmuration-kit.mjs';
  const words = 'lab 07 play of solution';
  process.stdout.write(`\n== ${path.basename(place)}> murmuration-kit ${words}\n`);
  const child = spawn(process.execPath, [kit, ...words.split(' ')], {
    cwd: place,
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: PLAY_TIMEOUT_MS,
    killSignal: 'SIGKILL',
  });
  const ended = once(child, 'exit');
  try {
    await visit(await addressIn(child.stdout));
  } finally {
    child.kill('SIGTERM');
    await ended;
  }
  // Windows has no signals: it ends the process at once, together with its children.
  const expected = process.platform === 'win32' ? 'SIGTERM' : 0;
  const end = child.exitCode ?? child.signalCode;
  if (end !== expected) throw new Error(`play ended with ${end}, expected ${expected}`);
};

try {
  type(ROOT, `npm pack --pack-destination "${folder}"`);
  const [tarball] = readdirSync(folder);

  mkdirSync(project);
  type(project, 'npm init --yes');
  type(project, `npm install ../${tarball}`);
  type(project, 'npx --no murmuration-kit demo');
  type(project, 'npx --no murmuration-kit lab 01', STUB);
  type(project, 'npx --no murmuration-kit lab 07 of solution');
  for (const [name, code] of examplesIn(project)) {
    writeFileSync(path.join(project, name), code);
    type(project, `npx --no tsx ${name}`, code.includes('process.exitCode = 1') ? 1 : 0);
  }

  type(folder, `npx --yes --package=./${tarball} murmuration-kit new my-course`);
  type(course, 'npm install');
  // Without a terminal, it opens no browser.
  type(course, 'npm run lab read > read.log');
  type(course, 'npm run lab 01', STUB);
  type(course, 'npm run lab 07 of solution');
  type(course, 'npm run lab 10 graft of solution');
  await tryPlay(course);
} finally {
  await rm(folder, { recursive: true, force: true, maxRetries: 10 });
}
