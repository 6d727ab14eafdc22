/** The error that all stand-ins throw. A stand-in replaces a module of Node.js in a browser. */

/** Throws: the stand-in cannot do what Node.js does here. */
export const unsupported = (what: string): never => {
  throw new Error(`${what} is not supported in a browser: see labs/workbench/stand-ins`);
};
