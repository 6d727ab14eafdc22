/** Opens the `play` page in the user's browser, or explains how to reach it from a remote terminal. */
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

/** Returns the instructions for a terminal without a display. */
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

/** Returns an HTML page that redirects to this address. */
const redirectTo = (address: string): string => `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url=${address}">
<title>Play</title>
<p><a href="${address}">Go on to the page</a></p>
`;

/**
 * Opens the address without passing it to the program that opens the browser. The address contains the server's secret
 * token, and other accounts on this machine can read the arguments of every command. So the browser opens a file that
 * only this user can read, and that file redirects to the address.
 *
 * @returns a function that removes the file.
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
