/** `node:path` for a browser, for the paths of the simulator's disks. */

/** The folder of a path whose parts are separated by `/`. */
export const dirname = (path: string): string => {
  const folder = path.replace(/\/?[^/]*\/*$/, '');
  return folder || (path.startsWith('/') ? '/' : '.');
};
