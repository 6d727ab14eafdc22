/**
 * Formats a student's grade as `result.json` for the platform Classroom 50. The details of the submission come from the
 * environment variables that the platform sets.
 */
import { totalsOf, type Grade } from '../document.ts';
import { plain } from './plain.ts';
import { isPass, messageOf, nameOf, verdictsOf } from './told.ts';

type Environment = { readonly [name: string]: string | undefined };

const EPOCH = '1970-01-01T00:00:00Z';
const UNKNOWN = 'unknown';

/** The time in a tag such as `submit/2027-03-01T10-00-00Z-a1b2c3d`. It stays the same in later gradings. */
const timeIn = (tag: string): string | undefined => {
  const [, day, hours, minutes, seconds] =
    /^submit\/(\d{4}-\d\d-\d\d)T(\d\d)-?:?(\d\d)-?:?(\d\d)Z/.exec(tag) ?? [];
  return day === undefined ? undefined : `${day}T${hours}:${minutes}:${seconds}Z`;
};

export const classroom50 = (grade: Grade, environment: Environment = {}): string => {
  const { labs, student, submission, ...rest } = plain(grade);
  const { points, pointsMax } = totalsOf(labs);
  const known = (name: string, otherwise: string): string => environment[name] || otherwise;
  const handedIn = submission.handedIn?.replace(/\.\d+Z$/, 'Z');
  const tag = known('SUBMISSION_TAG', `submit/${(handedIn ?? EPOCH).replaceAll(':', '-')}`);
  const result = {
    schema: 'classroom50/result/v1',
    classroom: known('CLASSROOM', rest.class ?? UNKNOWN),
    assignment: known('ASSIGNMENT', labs.map(({ lab }) => `lab-${lab}`).join(',')),
    assignment_type: known('ASSIGNMENT_TYPE', 'individual'),
    owner: known('OWNER', student),
    submission: tag,
    commit: known('COMMIT_URL', UNKNOWN),
    release: known('RELEASE_URL', UNKNOWN),
    review: known('REVIEW_URL', UNKNOWN),
    datetime: timeIn(tag) ?? handedIn ?? EPOCH,
    score: points,
    'max-score': pointsMax,
    tests: verdictsOf(labs).flatMap(({ checks }) =>
      checks.map((check) => ({
        'test-name': nameOf(check),
        passed: isPass(check),
        score: check.points,
        'max-score': check.pointsMax,
        ...(!isPass(check) && { message: messageOf(check) }),
      })),
    ),
  };
  return `${JSON.stringify(result, undefined, 2)}\n`;
};
