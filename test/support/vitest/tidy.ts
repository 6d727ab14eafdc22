/** Runs before every test file: the next file in the same process finds no child and no folder of this one. */
import { afterAll } from 'vitest';
import { cleanUp } from '../cleanups.ts';

afterAll(cleanUp);
