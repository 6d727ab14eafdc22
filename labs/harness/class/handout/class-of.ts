/**
 * Makes the content of `class.json` from the options of `npm run grade handout`. The teacher keeps this file too,
 * because marking needs the same seed as the students have.
 */
import { randomBytes } from 'node:crypto';
import { basename } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import {
  CLASS_FILE,
  normalName,
  PERCENT_RANGE,
  WEIGHT_RANGE,
  type ClassFile,
} from '#labs/harness/context/class-file.ts';
import { byLabNumber, withLabNumbers } from '../labs.ts';
import { inZone, offsetIn, offsetOf, readDue } from './due.ts';

const SEED_BYTES = 16;
const NAME_LENGTH_MAX = 100;

export interface Wanted {
  /** The name of the class; by default that of the class in the clone, or else of the new folder. */
  readonly name?: string | undefined;
  readonly due?: string | undefined;
  /** Numbers of the labs that count. */
  readonly labs?: readonly string[] | undefined;
  /** The due dates of single labs, such as `02=2027-03-22,07=2027-04-05`. */
  readonly dates?: string | undefined;
  /** The weights of single labs, such as `07=2`. */
  readonly weights?: string | undefined;
  /** The penalty for late work, in percent for each day. 0 removes the penalty. */
  readonly penalty?: string | undefined;
  /** The new folder. */
  readonly out: string;
}

const readNumber = (text: string, word: string, [min, max]: readonly [number, number]): number => {
  const number = /^\d*\.?\d+$/.test(text) ? Number(text) : Number.NaN;
  if (number >= min && number <= max) return number;
  throw new Fault('usage', `${word}: expected a number from ${min} to ${max}, got ${text}`);
};

const EXAMPLES = { dates: '02=2027-03-22,07=2027-04-05', weights: '02=0.5,07=2' };

/** Reads a list of `LAB=VALUE`. PowerShell passes it on with spaces in place of the commas. */
const readPairs = <Value>(
  text: string | undefined,
  word: keyof typeof EXAMPLES,
  read: (value: string, word: string) => Value,
): { readonly [lab: string]: Value } => {
  const pairs = (text?.split(/,| (?=[\w-]+=)/) ?? []).filter((pair) => pair.trim() !== '');
  const entries = pairs.map((pair) => {
    const [lab, value, more] = pair.split('=').map((part) => part.trim());
    if (lab && value && more === undefined) return [lab, read(value, word)] as const;
    throw new Fault('usage', `${word}: expected a list such as ${EXAMPLES[word]}, got ${text}`);
  });
  return byLabNumber(word, entries);
};

type MarkingRules = Pick<ClassFile, 'dates' | 'weights' | 'penalty'>;

/** A lab that is not named again keeps its date and its weight. */
const rulesOf = (known: MarkingRules, wanted: Wanted, timeZone?: string): MarkingRules => {
  const dates = {
    ...known.dates,
    ...readPairs(wanted.dates, 'dates', (text, word) => inZone(readDue(text, word), timeZone)),
  };
  const weights = {
    ...known.weights,
    ...readPairs(wanted.weights, 'weights', (text, word) => readNumber(text, word, WEIGHT_RANGE)),
  };
  const percentPerDay =
    wanted.penalty === undefined
      ? (known.penalty?.percentPerDay ?? 0)
      : readNumber(wanted.penalty.replace(/ ?%$/, ''), 'penalty', PERCENT_RANGE);
  return {
    ...(Object.keys(dates).length > 0 && { dates }),
    ...(Object.keys(weights).length > 0 && { weights }),
    ...(percentPerDay > 0 && { penalty: { ...known.penalty, percentPerDay } }),
  };
};

/** The name of this computer's zone. It has none if the variable TZ holds something else, such as `CET-1`. */
const zoneHere = (): string | undefined => {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return timeZone === 'Etc/Unknown' ? undefined : timeZone;
};

/** Whether a date could have been typed in this zone. A date in UTC says nothing about the zone of its class. */
const fitsZone = (time: string, timeZone: string): boolean =>
  ['Z', offsetIn(timeZone, Date.parse(time))].includes(offsetOf(time)!);

/**
 * Returns the class of the teacher's clone with the changes that were typed, or else a new class with a seed of its
 * own. A class without a time zone gets that of this computer, unless the offset of a date shows that it is elsewhere.
 *
 * Throws Fault `usage` if the clone has the file of another class: without it, nobody could mark that class.
 */
export const classOf = (known: ClassFile | undefined, wanted: Wanted): ClassFile => {
  const name = (wanted.name ?? known?.class ?? basename(wanted.out)).trim();
  if (name === '' || name.length > NAME_LENGTH_MAX) {
    throw new Fault('usage', `class: expected a name of 1 to ${NAME_LENGTH_MAX} letters`);
  }
  if (known && normalName(known.class) !== normalName(name)) {
    throw new Fault(
      'usage',
      `${CLASS_FILE} belongs to the class ${known.class}, whose marks need it. Make a clone for each class, or move this file to a safe place first`,
    );
  }
  const labs = wanted.labs ?? known?.labs;
  const timeZone = known?.timeZone ?? zoneHere();
  const due = wanted.due === undefined ? known?.due : inZone(readDue(wanted.due), timeZone);
  const rules = rulesOf(known ? withLabNumbers(known) : {}, wanted, timeZone);
  const times = [due ?? [], Object.values(rules.dates ?? {})].flat();
  const isStored = timeZone && (known?.timeZone ?? times.every((time) => fitsZone(time, timeZone)));
  return {
    schema: 'murmuration/class/1',
    class: known?.class ?? name,
    seed: known?.seed ?? randomBytes(SEED_BYTES).toString('hex'),
    ...(due !== undefined && { due }),
    ...(labs && { labs }),
    ...rules,
    ...(isStored && { timeZone }),
  };
};

/** The text of the class file. */
export const writtenClassFile = (classFile: ClassFile): string =>
  `${JSON.stringify(classFile, undefined, 2)}\n`;
