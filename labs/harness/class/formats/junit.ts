/**
 * Formats a student's grade as JUnit XML, in the form that Ant and Jenkins both accept: it has each attribute and
 * element that one of them requires, and none that the other forbids. So no test names its file and line. A check whose
 * code is not written yet is a failure, because some programs count a skipped test as passed. The points are properties
 * of each suite.
 */
import { escaped } from '../page.ts';
import type { Grade } from '../document.ts';
import type { ExplainedCheck } from '../../verdict/check.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import { plain } from './plain.ts';
import { isPass, isUntried, linesOf, messageOf, nameOf, verdictsOf } from './told.ts';

/** The timestamp if the time of the submission is unknown. Ant and Jenkins require a time, and a grade has no other. */
const NO_TIME = '1970-01-01T00:00:00';

const tag = (
  name: string,
  attributes: { readonly [name: string]: string | number },
  inside = '',
): string => {
  const words = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${escaped(`${value}`)}"`,
  );
  return `<${name}${words.join('')}>${inside}</${name}>\n`;
};

const testcase = (lab: string, check: ExplainedCheck): string => {
  const attributes = { name: nameOf(check), classname: `lab-${lab}`, time: 0 };
  if (isPass(check)) return tag('testcase', attributes);
  const { finding, verdict } = check;
  const what = { message: messageOf(check), type: finding?.diagnosis ?? verdict };
  const kind = isUntried(check) ? 'error' : 'failure';
  return tag('testcase', attributes, tag(kind, what, escaped(linesOf(check, lab).join('\n'))));
};

const testsuite = (
  { kit, student, submission }: Grade,
  { lab, checks, points, pointsMax, seed }: Verdict,
  id: number,
): string => {
  const name = `lab-${lab}`;
  const errors = checks.filter(isUntried).length;
  const properties = { student, points, pointsMax, seed, kit: kit.version };
  const attributes = {
    name,
    package: 'murmuration',
    id,
    timestamp: submission.handedIn?.slice(0, NO_TIME.length) ?? NO_TIME,
    hostname: 'localhost',
    tests: checks.length,
    failures: checks.filter((check) => !isPass(check)).length - errors,
    errors,
    time: 0,
  };
  return tag(
    'testsuite',
    attributes,
    [
      tag(
        'properties',
        {},
        Object.entries(properties)
          .map(([name, value]) => tag('property', { name, value }))
          .join(''),
      ),
      ...checks.map((check) => testcase(lab, check)),
      tag('system-out', {}),
      tag('system-err', {}),
    ].join(''),
  );
};

export const junit = (grade: Grade): string => {
  const known = plain(grade);
  const suites = verdictsOf(known.labs).map((result, id) => testsuite(known, result, id));
  return `<?xml version="1.0" encoding="UTF-8"?>\n${tag('testsuites', {}, suites.join(''))}`;
};
