/** The version of the kit, for `--version`. Old versions of Node.js read this file too. */
import { readFileSync } from 'fs';

/** @returns {string} such as `1.1.0` */
export const kitVersion = () =>
  JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')).version;
