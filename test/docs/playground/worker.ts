/** Runs a script as a browser's Worker does: with the globals of the web, and without those of Node.js. */
import { createContext, runInContext } from 'node:vm';

/** The messages that the script posts until its top level ends. Rejects if the script throws. */
export const messagesOf = async (script: string): Promise<unknown[]> => {
  const messages: unknown[] = [];
  const context = createContext({
    TextDecoder,
    TextEncoder,
    URL,
    URLSearchParams,
    setTimeout,
    navigator: { userAgent: 'Chrome/120' },
    // The simulator replaces methods of these two while it runs.
    performance: { now: () => performance.now() },
    crypto: { getRandomValues: (bytes: Uint8Array) => crypto.getRandomValues(bytes) },
    postMessage: (message: unknown) => messages.push(structuredClone(message)),
    reportError(error: unknown) {
      throw error;
    },
  });
  // A context has its own Uint8Array, and `instanceof` must recognise the encoded bytes.
  runInContext(
    'TextEncoder = class extends TextEncoder { encode = (text) => new Uint8Array(super.encode(text)) }',
    context,
  );
  // The names are parameters, because a global of a context is slow to read.
  const names = 'Array, BigInt, Map, Math, Number, Object, Uint8Array';
  await runInContext(`((${names}) => eval(${JSON.stringify(script)}))(${names})`, context);
  return messages;
};
