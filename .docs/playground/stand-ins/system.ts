/** `node:fs` and `node:os` for a browser. The code that prints a swarm's run imports these names, and does not use them. */
import { unsupported } from './unsupported.ts';

/** Always throws. */
export const existsSync = (): boolean => unsupported('existsSync');

/** Always throws. */
export const homedir = (): string => unsupported('homedir');

/** Throws if a property is read. */
export const constants = new Proxy({}, { get: () => unsupported('os.constants') });
