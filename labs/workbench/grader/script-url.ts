/** Scripts are loaded from Blobs, because a page that is opened as a file cannot start a worker from another file. */

// The global is read now, because the child's closed realm does not have it.
const { Blob } = globalThis;

/** Returns a URL from which a worker can load this script. */
export const scriptUrl = (script: string): string =>
  URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
