/**
 * Prepares a worker's global object for `closeRealm`, which removes forbidden globals, so that the code under test
 * finds the same names in a browser as in Node.js.
 */

/** The functions and attributes of the platform that Node.js has as globals. `closeRealm` keeps or refuses each. */
const OF_NODE =
  `atob btoa clearImmediate clearInterval clearTimeout crypto fetch global performance process
  queueMicrotask setImmediate setInterval setTimeout structuredClone`.split(/\s+/);

/** A worker inherits `fetch`, `indexedDB` and many more from prototypes, where `closeRealm` does not look. */
export const imitateNodeGlobals = (): void => {
  const kept = OF_NODE.map((name): [string, unknown] => [name, Reflect.get(globalThis, name)]);
  let owner: object = globalThis;
  for (; owner !== EventTarget.prototype; owner = Reflect.getPrototypeOf(owner)!) {
    // The platform's functions and attributes are enumerable. Classes and the names of the language are not.
    for (const name of Object.keys(owner)) {
      if (!name.startsWith('__')) Reflect.deleteProperty(owner, name);
    }
  }
  Object.assign(globalThis, Object.fromEntries(kept), { Buffer });
};

export const isEvalAllowed = (): boolean => {
  try {
    // oxlint-disable-next-line no-eval -- only an attempt shows what the page's policy allows
    return globalThis.eval('true') as boolean;
  } catch {
    return false;
  }
};
