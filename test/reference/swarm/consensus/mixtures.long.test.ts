/** The laws of each algorithm under many mixtures of faults. */
import { describeLaws } from './mixtures.ts';

describeLaws(4, 1_000);
describeLaws(5, 200);
describeLaws(7, 1_000);
