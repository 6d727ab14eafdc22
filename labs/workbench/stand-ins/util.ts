/**
 * `node:util` for a browser. The labs' simulated network imports `inspect`, and calls it only for what a learner's code
 * prints.
 */
import { unsupported } from './unsupported.ts';

/** Always throws. */
export const inspect = (): string => unsupported('inspect');
