/**
 * The clocks, timers and sources of randomness of Node.js 26, which the guard refuses to a user's protocol. Signatures
 * are allowed, although some algorithms add randomness to them, because a signature is valid either way.
 */
import nodeCrypto from 'node:crypto';
import os from 'node:os';
import perfHooks from 'node:perf_hooks';
import timers from 'node:timers';
import timersPromises from 'node:timers/promises';
import util from 'node:util';
import { basicSources, type Source } from '#reference/sim/guard.ts';

const TIMERS = ['setTimeout', 'setInterval', 'setImmediate'];

/** Node.js calls some functions of `process` itself, as for `console.log`. The third frame is the guarded call's. */
const isCalledByNode = (): boolean =>
  util.getCallSites(3, { sourceMap: false })[2]?.scriptName.startsWith('node:') === true;

const clocks = (): Source[] => [
  {
    name: 'Temporal.Now',
    // Some builds of Node.js lack Temporal.
    object: globalThis.Temporal?.Now ?? {},
    functions: ['instant', 'zonedDateTimeISO', 'plainDateTimeISO', 'plainDateISO', 'plainTimeISO'],
  },
  {
    name: 'Intl.DateTimeFormat',
    object: Intl.DateTimeFormat.prototype,
    functions: ['formatToParts'],
    getters: ['format'],
    allows: ([date]) => date !== undefined,
  },
  {
    name: 'performance',
    object: performance,
    functions: ['mark', 'measure', 'toJSON', 'timerify', 'eventLoopUtilization'],
  },
  {
    name: 'performance',
    object: perfHooks.Performance.prototype,
    getters: ['timeOrigin', 'nodeTiming'],
  },
  {
    object: perfHooks,
    functions: ['PerformanceMark', 'timerify', 'eventLoopUtilization', 'monitorEventLoopDelay'],
  },
  { object: globalThis, functions: ['PerformanceMark'] },
  {
    object: globalThis,
    functions: ['File'],
    allows: ([, , options]) => Object.hasOwn(options ?? {}, 'lastModified'),
  },
  { name: 'event', object: Event.prototype, getters: ['timeStamp'] },
  {
    name: 'process',
    object: process,
    functions: ['hrtime', 'uptime', 'cpuUsage', 'threadCpuUsage', 'resourceUsage'],
    statics: ['bigint'],
    allows: isCalledByNode,
  },
  { name: 'os', object: os, functions: ['uptime'] },
];

/** Code that these functions call later would run after the simulation. */
const schedulers = (): Source[] => [
  { object: globalThis, functions: ['queueMicrotask'] },
  { name: 'process', object: process, functions: ['nextTick'], allows: isCalledByNode },
  { object: timers, functions: TIMERS },
  { object: timersPromises, functions: TIMERS },
  { name: 'scheduler', object: timersPromises.scheduler, functions: ['wait', 'yield'] },
  { name: 'AbortSignal', object: AbortSignal, functions: ['timeout'] },
  { name: 'Array', object: Array, functions: ['fromAsync'] },
  { name: 'util', object: util, functions: ['debounce', 'throttle'] },
];

const randomness = (): Source[] => [
  {
    name: 'crypto',
    object: nodeCrypto,
    functions: [
      ...['Bytes', 'Fill', 'FillSync', 'Int', 'UUID', 'UUIDv7'].map((end) => `random${end}`),
      ...['Key', 'KeyPair', 'Prime'].flatMap((end) => [`generate${end}`, `generate${end}Sync`]),
      'encapsulate',
      'publicEncrypt',
    ],
    getters: ['pseudoRandomBytes', 'prng', 'rng'],
  },
  ...[nodeCrypto.ECDH, nodeCrypto.DiffieHellman, nodeCrypto.DiffieHellmanGroup].map((kind) => ({
    name: kind.name,
    object: kind.prototype as object,
    functions: ['generateKeys'],
  })),
  { name: 'URL', object: URL, functions: ['createObjectURL'] },
];

/** Every source. The list is made anew for each guard, because a test runner may have replaced some of the objects. */
export const allSources = (): Source[] => [
  ...basicSources(),
  ...clocks(),
  ...schedulers(),
  ...randomness(),
];
