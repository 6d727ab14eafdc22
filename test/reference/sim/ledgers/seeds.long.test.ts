/** The three ledgers over more seeds than in seeds.system.test.ts. */
import { describeSeeds } from './seeds.ts';

describeSeeds(41, 200);
