/**
 * Wraps the `Tools` of lab 06 (signed record), for hashing and verifying, so that their calls are recorded. A finding
 * can then name a wrong call, and a replay shows all calls.
 */
import type { Finding, TraceLine } from '#checkpoint';
import type { Tools } from '../given.ts';
import { keyOf } from '../reference/did.ts';
import { tools } from '../tools.ts';

export type Call =
  | { readonly tool: 'idOf'; readonly fields: readonly string[]; readonly result: string }
  | {
      readonly tool: 'fits';
      /** The public key in hex. */
      readonly key: string;
      readonly text: string;
      readonly signature: string;
      readonly result: boolean;
    };

const hexOf = (bytes: Iterable<number>): string => Buffer.from([...bytes]).toString('hex');

const KNOWN_MAX = 1_000;
const known = new Map<string, boolean>();

/** A cached `tools.fits`, because a call takes milliseconds and the checks repeat the same calls. */
const fitsOnce: Tools['fits'] = (key, text, signature) => {
  if (!(key instanceof Uint8Array)) return tools.fits(key, text, signature);
  if (known.size > KNOWN_MAX) known.clear();
  const question = JSON.stringify([hexOf(key), text, signature]);
  return known.getOrInsertComputed(question, () => tools.fits(key, text, signature));
};

export const watch = (): { readonly tools: Tools; readonly calls: readonly Call[] } => {
  const calls: Call[] = [];
  return {
    calls,
    tools: {
      idOf(content) {
        const result = tools.idOf(content);
        calls.push({ tool: 'idOf', fields: Object.keys(content), result });
        return result;
      },
      fits(key, text, signature) {
        const result = fitsOnce(key, text, signature);
        calls.push({ tool: 'fits', key: hexOf(key), text, signature, result });
        return result;
      },
    },
  };
};

/** Shortens the ids in a text by cutting out their middle, because two ids can differ in the last character only. */
export const cut = (text: string): string =>
  text.replaceAll(/([0-9a-f]{4})[0-9a-f]{24,}([0-9a-f]{4})/gi, '$1...$2');

/** A message between quotes, and cut if it is long. A second space and characters beyond ASCII are escaped. */
export const quoted = (text: string): string =>
  text.length > 200
    ? `${quoted(text.slice(0, 20))}... (${text.length} characters)`
    : JSON.stringify(text).replaceAll(
        /[^ -~]|(?<= ) /g,
        (character) => `<U+${character.charCodeAt(0).toString(16).toUpperCase()}>`,
      );

/** Like `quoted`, but in at most 23 characters, to fit the one line of a probe's remark. */
export const briefly = (text: string): string =>
  quoted(text).replace(/^(.{12}).{4,}(.{8})$/, '$1...$2');

interface Signed {
  readonly author: string;
  readonly signature: string;
}

/** Formats the calls as trace lines that look like the caller's code. */
export const linesOf = (calls: readonly Call[], { author, signature }: Signed): TraceLine[] =>
  calls.map((call) => {
    if (call.tool === 'idOf') {
      return { text: `tools.idOf({ ${call.fields.join(', ')} }) gives ${cut(call.result)}` };
    }
    const key = call.key === hexOf(keyOf(author) ?? []) ? 'key of the author' : 'another key';
    const given = call.signature === signature ? 'signature' : 'another signature';
    const text = cut(quoted(call.text));
    return { text: `tools.fits(${key}, ${text}, ${given}) gives ${call.result}` };
  });

/** The headline for a wrong result of `isSignedBy`. `wrong` applies only to `true` and `false`. */
export const headlineFor = (result: string, wrong: string): string =>
  result === 'true' || result === 'false' ? wrong : 'isSignedBy must return true or false';

/** Explains that `isSignedBy` refused a genuine signature, and names a cause if the calls of `fits` show one. */
export const refusal = (
  given: Signed & { readonly text: string },
  result: string,
  calls: readonly Call[],
): Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'trace'> => {
  const times = calls.filter(
    (call) => call.tool === 'fits' && call.text === given.text && call.result,
  ).length;
  const because = [
    'the author has signed exactly this message, and isSignedBy did not ask tools.fits about it with her key and signature',
    'the signature is valid for this message and for no other one, so it must get true, whatever the message and the key look like',
    'isSignedBy asked tools.fits twice about the signed message; a second message must differ from the first, whatever the first is',
  ][Math.min(times, 2)]!;
  return {
    diagnosis: 'refuses-a-signature',
    headline: headlineFor(result, 'isSignedBy refuses a genuine signature'),
    because,
    trace: linesOf(calls, given).slice(-4),
  };
};
