/** `node:buffer` and the global `Buffer` for a browser: the package `buffer`, and what it lacks. */
import { Buffer as Packaged } from 'buffer/index.js';

type Method = (this: unknown, ...values: unknown[]) => unknown;

/** Replaces a method by one that is made from it. */
const extend = (owner: object, name: string, extended: (method: Method) => Method): void =>
  void Reflect.set(owner, name, extended(Reflect.get(owner, name) as Method));

/** Adds base64url to a method that takes a text and then an encoding. The package's base64 reads both alphabets. */
const readingBase64url = (method: Method): Method =>
  function (text, ...rest) {
    return method.call(this, text, ...rest.map((one) => (one === 'base64url' ? 'base64' : one)));
  };

extend(Packaged, 'from', readingBase64url);
extend(Packaged, 'byteLength', readingBase64url);
extend(Packaged.prototype, 'write', readingBase64url);
extend(
  Packaged.prototype,
  'toString',
  (toString) =>
    function (encoding, ...range) {
      if (encoding !== 'base64url') return toString.call(this, encoding, ...range);
      const base64 = toString.call(this, 'base64', ...range) as string;
      return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
    },
);

/** Lets a method take any Uint8Array as its first argument, as in Node.js. The package demands a Buffer there. */
const takingBytes = (method: Method): Method =>
  function (first, ...rest) {
    if (!(first instanceof Uint8Array)) return method.call(this, first, ...rest);
    const view = Packaged.from(first.buffer as ArrayBuffer, first.byteOffset, first.byteLength);
    return method.call(this, view, ...rest);
  };

for (const name of ['copy', 'equals', 'indexOf', 'lastIndexOf']) {
  extend(Packaged.prototype, name, takingBytes);
}

/** The class `Buffer`, as in Node.js. An unknown encoding throws. */
export const Buffer = Packaged as unknown as BufferConstructor;

/** Whether the bytes are valid UTF-8. */
export const isUtf8 = (bytes: Uint8Array): boolean => {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
};
