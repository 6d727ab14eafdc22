/** `node:util` for the grader in a browser: the parts that the checks and the console of the code under test use. */
import { inspect as extracted, type InspectOptions } from 'node-inspect-extracted';

export { circularDeepEqual as isDeepStrictEqual } from 'fast-equals';

/**
 * A script cannot look into an iterator or a promise. The package prints them as empty and pending, which may be false,
 * so that text is replaced.
 */
export const inspect = Object.assign(
  (value: unknown, options?: InspectOptions): string =>
    extracted(value, options).replaceAll(
      /(Iterator\]|Promise) \{ (?:<pending>)? \}/g,
      '$1 { <unknown in a browser> }',
    ),
  { custom: extracted.custom },
);

type TypeTest = (value: unknown) => boolean;

const sameKindAs =
  (sample: object): TypeTest =>
  (value) =>
    Object.getPrototypeOf(Object(value)) === Object.getPrototypeOf(sample);

export const types: { readonly [name: string]: TypeTest } = {
  isMap: (value) => value instanceof Map,
  isSet: (value) => value instanceof Set,
  isMapIterator: sameKindAs(new Map().keys()),
  isSetIterator: sameKindAs(new Set().keys()),
  isNativeError: (value) => value instanceof Error,
  isPromise: (value) => value instanceof Promise,
  isTypedArray: (value) => ArrayBuffer.isView(value) && !(value instanceof DataView),
  // A script cannot recognise a proxy, so printing one runs its handlers.
  isProxy: () => false,
};
