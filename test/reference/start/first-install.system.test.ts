/** `npm start`, `npm test` and the first command install the packages of a fresh clone, or say why they cannot. */
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { cloneOf } from '#test/labs/harness/class/clone.ts';
import { launch, ROOT, temporary } from '#test/support/command.ts';
import { npmDone, pack } from '#test/support/installed.ts';
import { itSampled } from '#test/support/variants.ts';

const cloneWithoutPackages = () => {
  const clone = join(temporary(), 'my work, Größe 1');
  for (const name of ['package.json', 'package-lock.json', 'reference/start']) {
    cpSync(join(ROOT, name), join(clone, name), { recursive: true });
  }
  return clone;
};

const smallPackage = async (name: string) => {
  const source = temporary();
  writeFileSync(join(source, 'package.json'), JSON.stringify({ name, version: '1.0.0' }));
  return { [name]: (await pack(source)).file };
};

/** A clone that needs two packages from files: `needed` for a node, and `small` for development. */
const makeSmallClone = async () => {
  const clone = cloneWithoutPackages();
  const { engines, scripts } = JSON.parse(readFileSync(join(clone, 'package.json'), 'utf8'));
  const [dependencies, devDependencies] = [
    await smallPackage('needed'),
    await smallPackage('small'),
  ];
  const manifest = { engines, scripts, dependencies, devDependencies };
  writeFileSync(join(clone, 'package.json'), JSON.stringify(manifest));
  rmSync(join(clone, 'package-lock.json'));
  await npmDone(clone, 'install', '--package-lock-only');
  return clone;
};

let original: Promise<string> | undefined;

const smallClone = async () => {
  const clone = cloneWithoutPackages();
  cpSync(await (original ??= makeSmallClone()), clone, { recursive: true });
  return clone;
};

const install = (clone: string, env = {}, ...words: readonly string[]) =>
  launch(process.execPath, [join(clone, 'reference/start/start.mjs'), 'install', ...words], { env })
    .ended;

const npmRun = (clone: string, script: string, env = {}) =>
  launch('npm', ['run', '--silent', script], { cwd: clone, env, detached: true });

const has = (clone: string, name: string) =>
  existsSync(join(clone, 'node_modules', name, 'package.json'));

/** A registry that resets each connection, and the settings with which npm asks it. */
const brokenRegistry = async () => {
  const server = createServer((socket) => socket.resetAndDestroy()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const env = {
    npm_config_registry: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    npm_config_noproxy: '127.0.0.1',
    npm_config_cache: temporary(),
    npm_config_fetch_retries: '0',
  };
  return { server, env };
};

it('installs what is missing and says so, once, and again after an interrupted installation', async () => {
  const clone = await smallClone();
  const installs = { code: 0, out: '', err: expect.stringContaining('npm ci') };
  expect(await install(clone, { NODE_ENV: 'production' })).toEqual(installs);
  expect(has(clone, 'small')).toBe(true);
  expect(await install(clone)).toEqual({ code: 0, out: '', err: '' });
  rmSync(join(clone, 'node_modules/.package-lock.json'));
  expect(await install(clone)).toEqual(installs);
});

it('never empties an installation that can run the demo', async () => {
  const clone = await smallClone();
  await npmDone(clone, 'ci', '--omit=dev');
  expect(await install(clone, {}, 'demo')).toEqual({ code: 0, out: '', err: '' });

  const lock = readFileSync(join(clone, 'package-lock.json'), 'utf8');
  const source = join(clone, JSON.parse(lock).packages['node_modules/small'].resolved.slice(5));
  renameSync(source, `${source}.away`);
  expect(await install(clone, { npm_config_cache: temporary() })).toMatchObject({ code: 4 });
  expect([has(clone, 'needed'), has(clone, 'small')]).toEqual([true, false]);

  renameSync(`${source}.away`, source);
  expect(await install(clone, { NODE_ENV: 'production' })).toMatchObject({ code: 0 });
  expect([has(clone, 'needed'), has(clone, 'small')]).toEqual([true, true]);
  expect(readFileSync(join(clone, 'package-lock.json'), 'utf8')).toBe(lock);
});

it.each([{ NODE_ENV: 'production' }, { npm_config_omit: 'dev' }])(
  'advises a command that helps with %j',
  async (env) => {
    const clone = await smallClone();
    const typed = (program: string, words: string) =>
      launch(program, words.split(' '), { cwd: clone, env }).ended;
    await typed('npm', 'ci');
    const { err } = await typed(process.execPath, 'reference/start/start.mjs');
    await typed('npm', /^Type: npm (.*)$/m.exec(err)![1]!);
    expect(await typed(process.execPath, 'reference/start/start.mjs')).toMatchObject({ code: 0 });
  },
);

itSampled(
  ['start', 'test', 'docs', 'grade', 'workbench', 'lab', 'demo', 'sim', 'node'],
  (_, index) => index < 4,
)('npm run %s names a registry that does not answer', async (script) => {
  const { env } = await brokenRegistry();
  const ran = await npmRun(cloneWithoutPackages(), script, env).ended;
  expect(ran).toEqual({
    code: 4,
    out: '',
    err: expect.stringContaining(env.npm_config_registry),
  });
  expect(ran.err).toContain('network');
});

it('does not blame the network for another failure', async () => {
  const clone = cloneWithoutPackages();
  rmSync(join(clone, 'package-lock.json'));
  const { code, err } = await install(clone);
  expect({ code, err }).toEqual({ code: 4, err: expect.stringContaining('package-lock.json') });
  expect(err).not.toContain('network');
});

it('waits for npm after Ctrl-C, and reports no failure', async () => {
  const { server, env } = await brokenRegistry();
  const program = join(cloneWithoutPackages(), 'reference/start/start.mjs');
  const { child, ended } = launch(process.execPath, [program, 'install'], { env, detached: true });
  // The signal is sent before the connection is reset, so npm is still at work.
  server.prependOnceListener('connection', () => process.kill(-child.pid!, 'SIGINT'));
  const { code, err } = await ended;
  expect([code, child.signalCode]).toEqual([130, null]);
  expect(err).not.toContain('network');
});

describe('the first command', () => {
  it('installs on standard error, runs, and does so after a failure too', async () => {
    const clone = temporary();
    cloneOf(clone, /^(?:test|solutions|\.docs)\//);
    const { env } = await brokenRegistry();
    expect(await npmRun(clone, 'lab', env).ended).toMatchObject({ code: 4 });
    const words = ['run', '--silent', 'lab', '07', 'json'];
    const offline = { cwd: join(clone, 'labs'), env: { npm_config_prefer_offline: 'true' } };
    const { code, out, err } = await launch('npm', words, offline).ended;
    expect({ code, err }).toEqual({ code: 3, err: expect.stringContaining('are installed') });
    expect(JSON.parse(out)).toMatchObject({ lab: '07', points: 0 });
    expect(existsSync(join(clone, '.state/install.lock'))).toBe(false);
  });

  const ADVISES = { code: 4, out: '', err: expect.stringMatching(/\nType: npm ci\n$/) };

  it('leaves an installation alone, however incomplete', async () => {
    const clone = await smallClone();
    mkdirSync(join(clone, 'node_modules'));
    expect(await npmRun(clone, 'lab').ended).toEqual(ADVISES);
    await npmDone(clone, 'ci', '--omit=dev');
    expect(await npmRun(clone, 'lab').ended).toEqual(ADVISES);
    expect([has(clone, 'needed'), has(clone, 'small')]).toEqual([true, false]);
  });

  it('only advises if pnpm started it', async () => {
    const clone = await smallClone();
    const words = ['reference/start/start.mjs', 'labs/cli.ts'];
    const env = {
      npm_lifecycle_script: `node ${words.join(' ')}`,
      npm_config_user_agent: 'pnpm/10.0.0 npm/? node/v24.0.0',
    };
    expect(await launch(process.execPath, words, { cwd: clone, env }).ended).toEqual(ADVISES);
  });

  it('keeps others from installing beside it, until it is killed', async () => {
    const { server, env } = await brokenRegistry();
    // The registry never answers, so the installation stays under way.
    server
      .removeAllListeners('connection')
      .on('connection', (socket) => socket.on('error', () => {}).resume());
    const clone = cloneWithoutPackages();
    const first = npmRun(clone, 'lab', env);
    await once(server, 'connection');
    for (const script of ['sim', 'start']) {
      const refused = { code: 4, out: '', err: expect.stringMatching(/^Another command/) };
      expect(await npmRun(clone, script, env).ended).toEqual(refused);
    }
    process.kill(-first.child.pid!, 'SIGKILL');
    await first.ended;
    const { env: broken } = await brokenRegistry();
    await expect.poll(async () => (await install(clone, broken)).err).toContain('Installing');
  });
});
