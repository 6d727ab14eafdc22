/** A setup file for Vitest that undoes `install.mjs`, so that a learner's tests have the real clock and timers. */
import { setTimeout } from 'node:timers';

Object.assign(globalThis, { setTimeout });
Reflect.deleteProperty(performance, 'now');
