/**
 * Makes Blob URLs for the scripts of the workbench's workers, because a page that is opened as a file cannot start a
 * worker from another file.
 */

// `Blob` is read at load time, because `closeRealm` later removes it from a child's globals.
const { Blob } = globalThis;

/** Returns a URL from which a worker can load this script. */
export const scriptUrl = (script: string): string =>
  URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
