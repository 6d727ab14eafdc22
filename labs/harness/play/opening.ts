/** Opens the page of a play for the person at this terminal, or says how to reach it from where they are. */
import { randomBytes } from 'node:crypto';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { openInBrowser } from '#reference/picture/show.ts';

type Environment = { readonly [name: string]: string | undefined };

/** Whether a browser that is opened here can be seen. */
export const hasDisplay = (environment: Environment, platform: string): boolean => {
  const { DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME, SSH_CONNECTION } = environment;
  if (DISPLAY || WAYLAND_DISPLAY) return true;
  return (platform !== 'linux' || WSL_DISTRO_NAME !== undefined) && SSH_CONNECTION === undefined;
};

/** What to do where no browser can be seen. */
export const remoteLines = (address: string, environment: Environment = {}): readonly string[] => {
  const { port, hash } = new URL(address);
  const { CODESPACE_NAME: name, GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: domain } = environment;
  if (name && domain) {
    return [
      '          In a codespace, open',
      `          https://${name}-${port}.${domain}/${hash}`,
    ];
  }
  if (environment['TERM_PROGRAM'] === 'vscode') {
    return ['          Open the address above:', '          VS Code forwards its port.'];
  }
  return [
    '          No browser was opened: this terminal has no display. On your own computer, type',
    `          ssh -L ${port}:127.0.0.1:${port} ${hostname()}`,
    '          and open the address above there.',
  ];
};

/** A page that goes on to this address. */
const redirectTo = (address: string): string => `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url=${address}">
<title>Play</title>
<p><a href="${address}">Go on to the page</a></p>
`;

/**
 * Opens the address without naming it to the program that opens the browser: other accounts on this machine can read
 * the words of every command, and the token is in them. A file that only this person can read leads there.
 *
 * @returns removes the file.
 */
export const openPrivately = async (
  address: string,
  folder: string,
): Promise<() => Promise<void>> => {
  const file = join(folder, `play-${randomBytes(6).toString('hex')}.html`);
  try {
    await mkdir(folder, { recursive: true });
    await writeFile(file, redirectTo(address), { mode: 0o600, flag: 'wx' });
    await openInBrowser(file);
  } catch {
    // The terminal shows the address.
  }
  return () => rm(file, { force: true });
};
