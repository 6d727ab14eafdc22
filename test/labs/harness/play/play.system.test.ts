/** `npm run lab 07 play` as it is typed. */
import { cpSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { hasDisplay, openPrivately, remoteLines } from '#labs/harness/play/opening.ts';
import { cleanUp, launch, ROOT, temporary, within } from '#test/support/command.ts';

afterAll(cleanUp);

it('serves a page until Ctrl-C, and begins with the stub where nothing is written', async () => {
  const home = temporary();
  const env = { MURMURATION_LABS: join(home, 'mine'), MURMURATION_STATE: join(home, 'state') };
  const words = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts', '07', 'play'];
  const { child, said, ended } = launch(process.execPath, words, { env, detached: true });
  const [, address = '', token] = await said(/(http:\/\/127\.0\.0\.1:\d+)\/#(\S+)/);
  expect(await (await fetch(address)).text()).toContain('Lab 07, gossip sync');
  const headers = { authorization: `Bearer ${token}` };
  const body = JSON.stringify({ steps: ['write ann'] });
  const answer = await fetch(`${address}/play`, { method: 'POST', headers, body });
  expect(await answer.json()).toMatchObject({ problem: { task: '07.4' } });
  expect(existsSync(join(home, 'mine/lab-07-gossip-sync/gossip.ts'))).toBe(true);
  // A terminal sends the signal to the whole group.
  process.kill(-child.pid!, 'SIGINT');
  const { code, err } = await within('the end of the command', ended);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  await expect(fetch(address)).rejects.toThrow('fetch failed');
});

it('names the wrong line of the schedules with which it should begin', async () => {
  const folder = temporary();
  cpSync(join(ROOT, 'labs/lab-00-rumor/stub'), folder, { recursive: true });
  writeFileSync(join(folder, 'schedules.txt'), 'calm\nfly ann\n');
  const words = ['reference/start/start.mjs', 'labs/cli.ts', '00.4', 'play', 'of', folder];
  const env = { MURMURATION_LABS: temporary(), MURMURATION_STATE: temporary() };
  const { err } = await launch(process.execPath, words, { env }).ended;
  expect(err).toMatch(/schedules\.txt:2\s+"fly\s+ann"\s+is\s+no\s+step/);
});

it('says how to reach the page where no browser can be seen', () => {
  expect(hasDisplay({ DISPLAY: ':0', SSH_CONNECTION: 'x' }, 'linux')).toBe(true);
  expect(hasDisplay({}, 'linux')).toBe(false);
  expect(hasDisplay({ WSL_DISTRO_NAME: 'Debian' }, 'linux')).toBe(true);
  expect(hasDisplay({}, 'darwin')).toBe(true);
  expect(hasDisplay({ SSH_CONNECTION: 'x' }, 'darwin')).toBe(false);
  const text = remoteLines('http://127.0.0.1:4711/#token').join('\n');
  expect(text).toContain('ssh -L 4711:127.0.0.1:4711 ');
});

it('leads the browser to the page by a file of this person alone, and removes it', async () => {
  const folder = join(temporary(), 'state');
  const forget = await openPrivately('http://127.0.0.1:4711/#token', folder);
  const [file = ''] = readdirSync(folder);
  expect(statSync(join(folder, file)).mode & 0o777).toBe(0o600);
  expect(readFileSync(join(folder, file), 'utf8')).toContain('url=http://127.0.0.1:4711/#token');
  await forget();
  expect(readdirSync(folder)).toEqual([]);
});
