/** The error for a call that a stand-in does not support. A stand-in replaces a module of Node.js in a browser. */

/** Throws: the stand-in cannot do what Node.js does here. */
export const unsupported = (what: string): never => {
  throw new Error(`${what} is not supported in a browser: see labs/workbench/stand-ins`);
};
