/** Runs before every test file: properties that name no seed of their own begin with a known one. */
import * as fc from 'fast-check';
import { seedFrom } from '../seed.ts';

fc.configureGlobal({ seed: Number(seedFrom('PROPERTY_SEED')) });
