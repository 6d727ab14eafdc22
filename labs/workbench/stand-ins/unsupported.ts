/** The error of all stand-ins. */

/** Throws: the stand-in cannot do what Node.js does here. */
export const unsupported = (what: string): never => {
  throw new Error(`${what} is not supported in a browser: see labs/workbench/stand-ins`);
};
