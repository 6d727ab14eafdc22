/**
 * Hides changes of line breaks from a diff. A learner's formatter makes such changes, and so does an upgrade of the kit
 * that wraps a stub at another width.
 */

/** A whole comment, or one line of anything else, with its line end. */
const UNIT = /^[ \t]*\/\*(?:[^*]|\*(?!\/))*\*\/[ \t]*\n|(?:^[ \t]*\/\/.*\n)+|[^\n]*\n|[^\n]+/gm;

/** The marks of a comment, rules of dashes, and white space. */
const COMMENT_LAYOUT = /^[ \t]*(?:\/\/|\/\*+|\*(?!\/))|\*\/|-{3,}|\s/gm;

/** Returns a unit without its layout. A trailing comma in a list counts as layout. */
const essenceOf = (unit: string, next = ''): string => {
  if (/^\s*\/[/*]/.test(unit)) return `//${unit.replaceAll(COMMENT_LAYOUT, '')}`;
  const code = unit.replaceAll(/\s/g, '');
  return /^\s*[)\]}]/.test(next) ? code.replace(/,$/, '') : code;
};

interface Unit {
  readonly text: string;
  readonly essence: string;
}

const unitsOf = (source: string): readonly Unit[] =>
  (source.replaceAll('\r\n', '\n').match(UNIT) ?? []).map((text, index, all) => ({
    text,
    essence: essenceOf(text, all[index + 1]),
  }));

const joined = (units: readonly Unit[]): string => units.map(({ text }) => text).join('');

/** The shortest beginnings of both lists that have the same essence, if there are any. */
const commonStart = (
  left: readonly Unit[],
  right: readonly Unit[],
): readonly [readonly Unit[], readonly Unit[]] | undefined => {
  let [leftText, rightText, leftCount, rightCount] = ['', '', 0, 0];
  do {
    const isLeftShorter = leftText.length <= rightText.length;
    const essence = (isLeftShorter ? left[leftCount++] : right[rightCount++])?.essence;
    if (!essence) return undefined;
    if (isLeftShorter) leftText += essence;
    else rightText += essence;
    if (!leftText.startsWith(rightText) && !rightText.startsWith(leftText)) return undefined;
  } while (leftText !== rightText);
  return [left.slice(0, leftCount), right.slice(0, rightCount)];
};

/** `source`, in which each comment or piece of code that `model` has with other line breaks is laid out as there. */
export const withLineBreaksOf = (model: string, source: string): string => {
  const [models, units] = [unitsOf(model), unitsOf(source)];
  let result = '';
  for (let at = 0; at < units.length;) {
    const rest = units.slice(at);
    const pairs = models.map((_, index) => commonStart(rest, models.slice(index)));
    const isKept = pairs.some((pair) => pair && joined(pair[0]) === joined(pair[1]));
    // One line of code that has changed within itself is a real change, perhaps in a string.
    const wrapped = pairs.find((pair) => pair?.some((side) => /\n.|^\s*\/\//.test(joined(side))));
    const [own, laidOut] = wrapped && !isKept ? wrapped : [[rest[0]!], [rest[0]!]];
    result += joined(laidOut);
    at += own.length;
  }
  return result;
};
