/** The server of a play, with a world that is told what to answer. */
import { request as httpRequest } from 'node:http';
import { afterEach, describe, expect, it } from 'vitest';
import { Fault } from '#contracts/faults.ts';
import {
  BODY_BYTES_MAX,
  type PlayServer,
  startPlayServer,
  STEP_CHARACTERS_MAX,
  STEPS_MAX,
} from '#labs/harness/play/server.ts';
import type { PlayedSchedule, PlayWorld } from '#labs/harness/play/world.ts';
import { within } from '#test/support/command.ts';
import { later } from './later.ts';

const NOTHING: PlayedSchedule = {
  recording: { format: 'run/1', title: 'x', names: ['ann'], written: {}, events: [], endMs: 0 },
};
const BEGINNING = {
  title: 'Lab 07',
  examples: 'wait 30',
  names: ['ann', 'ben'],
  steps: ['</script><script>window.hacked=1</script>'],
};

let server: PlayServer | undefined;
afterEach(async () => {
  await server?.close();
  server = undefined;
});

const start = async (answers: Partial<PlayWorld> = {}) => {
  const world: PlayWorld = {
    play: () => Promise.resolve(NOTHING),
    keep: () => Promise.resolve({ line: 'a line', file: 'a file' }),
    standing: () => Promise.resolve({}),
    saved: () => () => {},
    close: () => Promise.resolve(),
    ...answers,
  };
  const page = { script: 'void 0;', style: 'p{}' };
  server = await startPlayServer({ world, page, beginning: BEGINNING });
  const { origin, hash } = new URL(server.address);
  const headers = { authorization: `Bearer ${hash.slice(1)}` };
  const post = (path: string, body: unknown, more: { readonly [name: string]: string } = {}) =>
    fetch(`${origin}${path}`, {
      method: 'POST',
      headers: { ...headers, ...more },
      body: typeof body === 'string' ? body : JSON.stringify(body),
    });
  return { origin, headers, post };
};

const statusOf = async (answer: Promise<Response>): Promise<number> => (await answer).status;

describe('the page', () => {
  it('is open, runs one script, and keeps every text inside its data', async () => {
    const { origin } = await start();
    const response = await fetch(origin);
    const policy = response.headers.get('content-security-policy')!;
    const nonce = /script-src 'nonce-([^']+)'/.exec(policy)![1]!;
    const text = await response.text();
    expect(policy).not.toMatch(/unsafe|\*/);
    expect(text.match(/<script/g)).toHaveLength(2);
    expect(text).toContain(`<script nonce="${nonce}">void 0;</script>`);
    const data = /id="beginning">(.*)<\/script>/.exec(text)![1]!;
    expect(JSON.parse(data)).toEqual(BEGINNING);
    expect(text).not.toContain(new URL(server!.address).hash.slice(1));
  });
});

describe('whoever asks', () => {
  it('is served with the token alone, and from no other page', async () => {
    const { post } = await start();
    expect(await statusOf(post('/play', { steps: [] }))).toBe(200);
    for (const path of ['/play', '/keep']) {
      expect(await statusOf(post(path, { steps: [] }, { authorization: 'Bearer x' }))).toBe(401);
      expect(await statusOf(post(path, { steps: [] }, { origin: 'http://evil.example' }))).toBe(
        403,
      );
    }
  });

  it.each([
    ['without the token', {}, 401],
    ['under another name', { host: 'evil.example' }, 403],
    ['from another page', { origin: 'null' }, 403],
  ])('is refused %s before a byte of the body is read', async (_name, headers, status) => {
    const { origin } = await start();
    const answered = later<number | undefined>();
    const request = httpRequest(`${origin}/play`, {
      method: 'POST',
      headers: { 'content-length': '10', ...headers },
    });
    request.on('response', (response) => answered.resolve(response.statusCode));
    request.on('error', () => undefined);
    // The body never comes.
    request.flushHeaders();
    expect(await within('an answer', answered.promise)).toBe(status);
    request.destroy();
  });

  it.each([
    ['no JSON', 'hello'],
    ['null', null],
    ['no steps', {}],
    ['a step that is none', { steps: [7] }],
    ['a long step', { steps: ['x'.repeat(STEP_CHARACTERS_MAX + 1)] }],
    ['too many steps', { steps: Array.from({ length: STEPS_MAX + 1 }, () => 'write ann') }],
    ['the code of somebody else', { steps: [], whose: 'yours' }],
  ])('is told what was expected instead of %s', async (_name, body) => {
    const { post } = await start();
    const response = await post('/play', body);
    expect(response.status).toBe(400);
    expect(((await response.json()) as { readonly error: string }).error).toMatch(/^expected /);
  });

  it('is told what the world refuses, and that a body is too long', async () => {
    const refuse = () => Promise.reject(new Fault('usage', 'no step of a schedule: fly'));
    const { post } = await start({ play: refuse });
    const response = await post('/play', { steps: ['fly'] });
    expect([response.status, await response.json()]).toEqual([
      400,
      { error: 'no step of a schedule: fly' },
    ]);
    expect(await statusOf(post('/play', 'x'.repeat(BODY_BYTES_MAX + 1)))).toBe(413);
  });
});

describe('a play', () => {
  it('is replaced by a newer one while it waits', async () => {
    const asked: string[] = [];
    const { promise, resolve } = later<PlayedSchedule>();
    const begun = later<undefined>();
    const { post } = await start({
      play(steps) {
        asked.push(steps.join());
        begun.resolve(undefined);
        return promise;
      },
    });
    const first = post('/play', { steps: ['one'] });
    await within('the first play', begun.promise);
    const second = post('/play', { steps: ['two'] });
    // Either of the two may arrive first: one of them is replaced by the other.
    const third = post('/play', { steps: ['three'] });
    expect(await statusOf(Promise.race([second, third]))).toBe(409);
    resolve(NOTHING);
    const statuses = await Promise.all([first, second, third].map(statusOf));
    expect(statuses.sort((left, right) => left - right)).toEqual([200, 200, 409]);
    expect(asked).toHaveLength(2);
  });
});

describe('a tab', () => {
  it('hears of every save, and of the end', async () => {
    let save = () => {};
    const { origin, headers } = await start({
      saved(changed) {
        save = changed;
        return () => {};
      },
    });
    const response = await fetch(`${origin}/saved`, { headers });
    const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
    const next = async () => (await within('a word', reader.read())).value;
    expect(await next()).toBe('here\n');
    save();
    expect(await next()).toBe('saved\n');
    await server!.close();
    server = undefined;
    expect(await next()).toBeUndefined();
  });
});
