/** Checks how a mark follows from times, dates, weights and the teacher's decisions. */
import { describe, expect, it } from 'vitest';
import { adjustmentsOf } from '#labs/harness/class/cohort/adjustments.ts';
import { flagsIn } from '#labs/harness/class/cohort/flags.ts';
import { markMaxOf, markOf } from '#labs/harness/class/cohort/graded.ts';
import { checkDecisionsFit } from '#labs/harness/class/cohort/last-run.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { scheduleOf } from '#labs/harness/context/schedule.ts';
import { CLASS } from '../classes.ts';

const LABS = labsNamed('01,02');
const [FIRST, SECOND] = LABS;
const at = (time: string) => new Date(`2026-01-${time}Z`).toISOString();
const TERM = {
  ...CLASS,
  due: at('18T23:59'),
  dates: { '01': at('11T23:59') },
  weights: { '02': 2 },
  penalty: { percentPerDay: 10, percentMax: 50 },
};

/** A student with 80 raw points in each lab that is written. */
const graded = ({
  classFile = TERM,
  labs = LABS,
  written = labs,
  commits = [],
  student = {},
  delivery = {},
  decisions = [],
  checks = [],
}) => {
  const files = Object.fromEntries(written.map((lab) => [`${lab.name}/${lab.files[0]}`, 'work']));
  const times = commits.map((time, place) => [
    labs[place],
    typeof time === 'string' ? { authored: at(time), committed: at(time) } : time,
  ]);
  const entrant = {
    student: { name: 'ann', ...student },
    own: [{ delivery: { files: ['ann'], ...delivery }, sender: { platform: 'Canvas' } }],
    disputed: [],
    partners: [],
    decisions,
    taken: {
      submission: { files },
      commitTimes: new Map(times),
      seedOf: () => undefined,
      doubtsOf: () => [],
    },
  };
  const setting = { labs, classFile, entrants: [entrant] };
  const grade = {
    labs: labs.map((lab) => ({ points: written.includes(lab) ? 80 : 0, pointsMax: 100, checks })),
  };
  const flags = flagsIn(setting)(entrant, grade);
  const all = { ...entrant, grade, flags, adjustments: adjustmentsOf(entrant, setting) };
  return {
    setting,
    mark: `${markOf(all)} of ${markMaxOf(all)}`,
    labs: labs.map((lab) => markOf(all, lab)),
    notes: flags.map(({ text }) => text).join('; '),
  };
};

it.each([
  ['11T23:59:59', 80],
  ['12T00:00:00', 72],
  ['12T23:59:59', 72],
  ['13T00:00:00', 64],
  ['30T00:00:00', 40],
])('a commit on %s leaves %d points, and the other lab alone', (time, points) => {
  const { labs, mark } = graded({ commits: [time, '18T12:00'] });
  expect([labs, mark]).toEqual([[points, 80], `${points + 160} of 300`]);
});

it('notes a failure that a later Node.js would not have, and takes no further points', () => {
  const reason = 'a.ts:1 uses Set.prototype.next, which Node.js 26 lacks; Node.js 28 has it';
  const { notes, mark } = graded({ checks: [{ id: '01.1', verdict: 'fail', reason }] });
  expect([notes, mark]).toEqual([expect.stringContaining(reason), '240 of 300']);
});

it('takes no points in a class with only one date', () => {
  const classFile = { ...CLASS, due: at('11T23:59') };
  expect(graded({ classFile, commits: ['11T12:00', '14T00:59'] })).toMatchObject({
    mark: '160 of 200',
    notes: "lab 02: 2 days 1 hour late by the student's own commit time",
  });
  expect(graded({ classFile }).notes).toBe('');
});

it('orders the schedule by date', () => {
  const schedule = scheduleOf({ ...TERM, labs: ['1,7'], dates: { 7: at('05T12:00') } });
  expect(schedule.map(({ lab }) => lab)).toEqual(['07', '01']);
});

const moodle = (day: number, time: string, late?: string) => ({
  student: { late, worksheet: { submitted: `${day} January 2026, ${time}` } },
});

it.each([
  [
    'a late upload of an early commit',
    { delivery: { handedIn: at('12T00:09') }, commits: ['10T12:00'] },
    72,
    /^10 minutes late, which costs 10%$/,
  ],
  [
    'an early upload of a late commit',
    { delivery: { handedIn: at('11T23:59:30') }, commits: ['20T12:00'] },
    80,
    /^$/,
  ],
  ['the same in Moodle', { ...moodle(11, '9:00 AM'), commits: ['20T12:00'] }, 80, /^$/],
  [
    "the teacher's time",
    { student: { handedIn: at('11T12:00') }, delivery: { handedIn: at('20T12:00') } },
    80,
    /^$/,
  ],
  ["Moodle's last minute", moodle(11, '11:59 PM', '30 secs late'), 80, /^$/],
  ['a status without its minutes', moodle(13, '12:30 AM', '1 day late'), 64, /20%$/],
  ['a status in German', moodle(12, '01:59', '2 Stunden zu spät'), 72, /^2 hours late/],
  [
    'a later date in a German Moodle',
    moodle(14, '23:59', '30 Sekunden zu spät'),
    80,
    /in time by Moodle/,
  ],
  [
    'a status without a time',
    { student: { late: '2 days late' } },
    80,
    /2 days late; the time is not known/,
  ],
  ['a status in other units', moodle(14, '23:59', '3 d late'), 80, /cannot read/],
  [
    "an extension within Moodle's date",
    { ...moodle(14, '09:00'), decisions: [{ labs: LABS, due: at('12T23:59') }] },
    80,
    /in time by Moodle/,
  ],
  [
    "an extension beyond Moodle's date",
    { ...moodle(14, '23:59', '3 days late'), decisions: [{ labs: LABS, due: at('13T23:59') }] },
    72,
    /1 day late, which costs 10%$/,
  ],
  ['a later date in Moodle', moodle(14, '9:00 AM'), 80, /but in time by Moodle's/],
  ['an earlier date in Moodle', moodle(11, '9:00 AM', '3 days late'), 80, /^in time by your date/],
  [
    'a mark without a time',
    { delivery: { isLate: true } },
    80,
    /late by Canvas; the time is not known/,
  ],
  [
    'a mark beside an early commit',
    { delivery: { isLate: true }, commits: ['10T12:00'] },
    80,
    /late by Canvas$/,
  ],
  ['a shallow clone', { commits: [{ whyUnknown: 'shallow' }] }, 80, /not known: shallow/],
  [
    'a late rebase',
    { commits: [{ authored: at('10T12:00'), committed: at('13T23:59') }] },
    80,
    /amended 2 days late/,
  ],
])('%s', (_, facts, points, note) => {
  const { labs, notes } = graded({ labs: [FIRST], ...facts });
  expect([labs, notes]).toEqual([[points], expect.stringMatching(note)]);
});

it('does not make a lab late by the upload of the next one', () => {
  const delivery = { handedIn: at('19T12:00') };
  expect(graded({ delivery }).labs).toEqual([80, 72]);
  expect(graded({ delivery }).notes).toContain('lab 01: the time is not known');
  expect(graded({ delivery, written: [FIRST] }).labs[0]).toBe(40);
});

it.each([
  [{ timeZone: 'America/New_York', due: '2026-07-01T03:59:00Z' }, '2026-06-30T23:59:00', 80],
  [{ timeZone: 'America/New_York', due: '2026-07-01T03:59:00Z' }, '2026-07-01T00:00:00', 72],
  [{ due: '2026-07-01T23:59:00+09:00' }, '2026-07-01T23:59:00', 80],
  [{ due: '2026-07-01T23:59:00+09:00' }, '2026-07-01T23:59:00Z', 72],
  [{ dates: { '01': '2026-07-01T23:59:00-07:00' } }, '2026-07-02T00:00:00', 72],
])('in a class with %j, work of %s has %d points', (rules, handedIn, points) => {
  const classFile = { ...CLASS, penalty: TERM.penalty, ...rules };
  expect(graded({ classFile, labs: [FIRST], student: { handedIn } }).labs).toEqual([points]);
});

it("gives no 0 before the class's date, or before the student's own", () => {
  const due = '2999-01-01T00:00:00Z';
  expect(graded({ classFile: { ...TERM, due }, written: [FIRST] }).labs).toEqual([80, undefined]);
  expect(graded({ student: { due }, written: [FIRST] }).labs).toEqual([80, undefined]);
  expect(graded({ written: [FIRST] }).labs).toEqual([80, 0]);
  const student = { worksheet: { isOverdue: true } };
  expect(graded({ classFile: { ...TERM, due }, student, written: [FIRST] }).labs).toEqual([80, 0]);
});

describe('a decision', () => {
  const [ofAll, ofFirst] = [
    { labs: LABS, namesLabs: false },
    { labs: [FIRST], namesLabs: true },
  ];

  it.each([
    [{ ...ofFirst, points: 90 }, [90, 72], '234 of 300'],
    [{ labs: [SECOND], namesLabs: true, points: 90 }, [64, 90], '244 of 300'],
    [{ ...ofAll, points: 250 }, [83.33, 83.33], '250 of 300'],
    [{ ...ofFirst, due: at('25T23:59') }, [80, 72], '224 of 300'],
    [{ ...ofFirst, due: at('05T23:59') }, [64, 72], '208 of 300'],
    [{ ...ofAll, due: at('25T23:59') }, [80, 80], '240 of 300'],
    [{ ...ofAll, due: at('12T23:59') }, [72, 72], '216 of 300'],
  ])('wins over dates, penalty and weights: %#', (decision, labs, mark) => {
    expect(graded({ commits: ['13T12:00', '19T12:00'], decisions: [decision] })).toMatchObject({
      labs,
      mark,
    });
  });

  it('leaves a lab without a mark while its work may still come', () => {
    const decisions = [{ ...ofAll, due: '2999-01-01T00:00:00Z' }];
    expect(graded({ written: [FIRST], decisions }).labs).toEqual([80, undefined]);
  });

  it('about all labs holds when a further lab becomes due, unless it has points', () => {
    const check = (decision: object) => () =>
      checkDecisionsFit(
        [
          {
            student: 'ann',
            decisions: ['x'],
            weights: '2 for lab 02',
            result: { labs: [{ lab: '01' }] },
          },
        ],
        graded({ decisions: [{ ...ofAll, text: 'x', ...decision }] }).setting,
        true,
      );
    expect(check({ due: at('12T23:59') })).not.toThrow();
    expect(check({ points: 80 })).toThrow('was about lab 01');
  });

  it('about a whole mark needs its maximum when the weights change', () => {
    const check = (weights: string, hasScale: boolean) => () =>
      checkDecisionsFit(
        [{ student: 'ann', decisions: ['150'], weights }],
        graded({ decisions: [{ ...ofAll, points: 150, text: '150', hasScale }] }).setting,
      );
    expect(check('', false)).toThrow('under other weights');
    expect(check('', true)).not.toThrow();
    expect(check('2 for lab 02', false)).not.toThrow();
  });
});
