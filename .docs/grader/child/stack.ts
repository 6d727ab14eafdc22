/** Stack traces of any browser, in the form that the grader reads. */

/** Firefox and Safari write a frame as `name@place`. */
const OTHER_FRAME = /^([^@\n]*)@(.*:\d+:\d+)$/gm;

/** @param filenames The name of each bundle, by the URL from which it was loaded. */
export const toV8Stack = (stack: string, filenames: ReadonlyMap<string, string>): string =>
  [...filenames]
    .reduce((text, [url, filename]) => text.replaceAll(url, filename), stack)
    .replaceAll(OTHER_FRAME, (_, name: string, place: string) =>
      /^[\w$]+$/.test(name) ? `    at ${name} (${place})` : `    at ${place}`,
    );
