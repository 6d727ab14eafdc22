/** A protocol cannot take time or chance from outside of the simulation, and cannot depend on a promise. */
import { Console } from 'node:console';
import * as crypto from 'node:crypto';
import { uptime } from 'node:os';
import { eventLoopUtilization } from 'node:perf_hooks';
import { hrtime } from 'node:process';
import { Writable } from 'node:stream';
import * as timers from 'node:timers';
import * as timersPromises from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { createSimulation, explore } from '#reference/library/sim.ts';
import { catching, pair } from './election.ts';

const nothing = () => {};
const failureOf = (code) => explore(pair(code), { runs: 5 });
const asked = (deed) => failureOf(() => ({ request: deed }));
const format = new Intl.DateTimeFormat('en');

describe('the guard', () => {
  it.each([
    ['Date', () => new Date()],
    ['Date', () => Date()],
    ['Temporal.Now.instant', () => Temporal.Now.instant()],
    ['Temporal.Now.plainDateISO', () => Temporal.Now.plainDateISO()],
    ['Intl.DateTimeFormat.format', () => format.format()],
    ['Intl.DateTimeFormat.formatToParts', () => format.formatToParts()],
    ['performance.timeOrigin', () => performance.timeOrigin],
    ['performance.nodeTiming', () => performance.nodeTiming],
    ['performance.mark', () => performance.mark('now')],
    ['eventLoopUtilization', () => eventLoopUtilization()],
    ['event.timeStamp', () => new Event('now').timeStamp],
    ['File', () => new File([], 'now')],
    ['process.hrtime', () => hrtime()],
    ['process.hrtime.bigint', () => process.hrtime.bigint()],
    ['process.uptime', () => process.uptime()],
    ['process.cpuUsage', () => process.cpuUsage()],
    ['os.uptime', () => uptime()],
    ['setTimeout', () => timers.setTimeout(nothing)],
    ['setTimeout', () => timersPromises.setTimeout(1)],
    ['scheduler.wait', () => timersPromises.scheduler.wait(1)],
    ['AbortSignal.timeout', () => AbortSignal.timeout(1)],
    ['queueMicrotask', () => queueMicrotask(nothing)],
    ['process.nextTick', () => process.nextTick(nothing)],
    ['crypto.randomUUID', () => crypto.randomUUID()],
    ['crypto.randomUUIDv7', () => crypto.randomUUIDv7()],
    ['crypto.randomBytes', () => crypto.randomBytes(1)],
    ['crypto.randomInt', () => crypto.randomInt(2)],
    ['crypto.getRandomValues', () => crypto.getRandomValues(new Uint8Array(1))],
    ['crypto.generateKeyPairSync', () => crypto.generateKeyPairSync('ed25519')],
    ['ECDH.generateKeys', () => crypto.createECDH('prime256v1').generateKeys()],
  ])('refuses %s, even if the node catches the error, and gives it back', (name, deed) => {
    expect(failureOf(catching(deed)).text).toContain(`Error: ${name} cannot be used`);
    expect(deed).not.toThrow();
  });

  it.each([
    ['a given date', () => format.format(new Date(0))],
    ['a given instant', () => Temporal.Instant.fromEpochMilliseconds(0).add({ hours: 1 })],
    ['a file with a date', () => new File([], 'then', { lastModified: 0 })],
    ['a hash', () => crypto.hash('sha256', 'apples')],
    [
      'a console, which uses the clock and nextTick itself',
      () => {
        const quiet = new Console(new Writable({ write: (_, __, done) => done() }));
        quiet.time();
        quiet.timeEnd();
      },
    ],
  ])('allows %s', (_, deed) => {
    expect(asked(() => void deed())?.text).toBeUndefined();
  });

  it('lets a function work that was saved during the search', () => {
    let random;
    asked(() => void ({ random } = Math));
    expect(random()).toBeLessThan(1);
  });
});

describe('a promise', () => {
  it('is harmless if nothing waits for it', () => {
    const code = () => {
      const [loaded] = [Promise.withResolvers(), new Promise(nothing)];
      return { request: () => loaded.resolve('late') };
    };
    expect(failureOf(code)?.text).toBeUndefined();
  });

  it.each([
    ['is returned', () => new Promise(nothing)],
    ['comes from an async handler', async () => {}],
    ['has a callback', () => void new Promise(nothing).then(nothing)],
    ['is awaited', () => void (async () => await Promise.resolve())()],
    ['rejects', () => void Promise.reject(new Error('late'))],
  ])('fails the run if it %s', (_, deed) => {
    expect(asked(deed).text).toMatch(/^The code of a makes a promise.*\nLook at .*guard\.test\.ts/);
  });

  it('fails the run in which a later handler rejects it, and names the reason', () => {
    const code = () => {
      const { reject } = Promise.withResolvers();
      return { request: () => reject(new RangeError('too late')) };
    };
    expect(failureOf(code).text).toContain('This promise rejects with RangeError: too late\n');
  });
});

describe('createSimulation', () => {
  const run = (deed) => {
    const world = createSimulation({ seed: 1 });
    world.after(1, deed);
    world.run();
    return world.now();
  };

  it('has the same guard, and allows the same promises', () => {
    expect(() => run(catching(() => crypto.randomInt(2))().request)).toThrow('crypto.randomInt');
    expect(run(() => void new Promise(nothing))).toBe(60_000);
  });
});
