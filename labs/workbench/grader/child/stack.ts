/** Converts the stack traces of any browser into V8's format, which the grader reads. */

/** Firefox and Safari write a frame as `name@place`. */
const OTHER_FRAME = /^([^@\n]*)@(.*:\d+:\d+)$/gm;

/** Safari leaves the frames of the realm's guard in the stack, so a forbidden name would look like the kit's own use. */
const GUARD_FRAMES = /^(?:(?:Forbidden|refuse\d*)@.*\n)+/;

/**
 * Safari drops the frame of a function that ends with a call, and with it the line of `return todo('07.1')`. This takes
 * such calls out of the tail position. Values and line numbers stay the same.
 */
export const keepStubFrames = (bundle: string): string =>
  bundle.replaceAll(/(return|=>|\.call\(\),) (todo\d*\("[\d.]+"\))/g, '$1 [$2][0]');

/** @param filenames The name of each bundle, by the URL from which it was loaded. */
export const withFilenames = (text: string, filenames: ReadonlyMap<string, string>): string =>
  [...filenames].reduce((named, [url, filename]) => named.replaceAll(url, filename), text);

export const toV8Stack = (stack: string, filenames: ReadonlyMap<string, string>): string =>
  withFilenames(stack, filenames)
    .replace(GUARD_FRAMES, '')
    .replaceAll(OTHER_FRAME, (_, name: string, place: string) =>
      /^[\w$]+$/.test(name) ? `    at ${name} (${place})` : `    at ${place}`,
    );
