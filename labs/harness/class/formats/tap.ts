/**
 * Formats a student's grade in the Test Anything Protocol, version 14. A check whose code is not written yet is
 * `not ok`, without the word TODO, because programs count a test with that word as passed.
 */
import { totalsOf, type Grade } from '../document.ts';
import { plain } from './plain.ts';
import { checksOf, isPass, linesOf, nameOf, verdictsOf } from './told.ts';

/** A description is one line, in which `#` would begin a directive. */
const description = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\\#]/g, String.raw`\$&`);

export const tap = (grade: Grade): string => {
  const { labs } = plain(grade);
  const checks = checksOf(verdictsOf(labs));
  const tests = checks.flatMap((check, index) => {
    const { lab, verdict, points, pointsMax } = check;
    // The values are written as JSON, which is also valid YAML.
    const facts = { verdict, points, pointsMax, message: linesOf(check, lab).join('\n') };
    const lines = Object.entries(facts).map(
      ([name, value]) => `  ${name}: ${JSON.stringify(value)}`,
    );
    const ok = isPass(check) ? 'ok' : 'not ok';
    return [`${ok} ${index + 1} - ${description(nameOf(check))}`, '  ---', ...lines, '  ...'];
  });
  const { points, pointsMax } = totalsOf(labs);
  const sum = `# ${points} of ${pointsMax} points`;
  return ['TAP version 14', `1..${checks.length}`, ...tests, sum, ''].join('\n');
};
