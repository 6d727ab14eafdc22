/** `node:timers/promises` for a browser. */

/** Resolves in a later turn of the event loop. */
export const setImmediate = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));
