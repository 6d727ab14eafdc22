/** `node:fs`, `node:os`, `node:v8` and `node:vm` for a browser. The kit imports these names, and needs none of them there. */
import { unsupported } from './unsupported.ts';

/** Always throws. */
export const existsSync = (): boolean => unsupported('existsSync');

/** Always throws. */
export const homedir = (): string => unsupported('homedir');

/** Always throws. */
export const networkInterfaces = (): never => unsupported('networkInterfaces');

/** Always throws. */
export const setFlagsFromString = (): never => unsupported('setFlagsFromString');

/** Always throws. */
export const runInNewContext = (): never => unsupported('runInNewContext');

/** Throws if a property is read. */
export const constants = new Proxy({}, { get: () => unsupported('os.constants') });
