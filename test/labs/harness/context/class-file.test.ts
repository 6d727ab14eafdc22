/** The class file: read as people save it, refused with the cause, and the seeds that follow from it. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { isOfClass, questionsSeed, readClassFile } from '#labs/harness/context/class-file.ts';

const CLASS = {
  schema: 'murmuration/class/1',
  class: 'icn-2027',
  seed: '0123456789abcdef0123456789abcdef',
  due: '2027-03-01T23:59:00+01:00',
} as const;
const TEXT = JSON.stringify(CLASS, undefined, 2);

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'murmuration-class-'))));
afterEach(() => rmSync(folder, { recursive: true }));
const save = (text: string | Buffer, name = 'class.json') =>
  writeFileSync(join(folder, name), text);

describe('a class file', () => {
  it.each([
    ['plain', TEXT, 'class.json'],
    ['with a mark and CRLF', `\uFEFF${TEXT.replaceAll('\n', '\r\n')}\r\n`, 'class.json'],
    ['in UTF-16', Buffer.from(`\uFEFF${TEXT}`, 'utf16le'), 'class.json'],
    ['under a name in capitals', TEXT, 'Class.JSON'],
    ['with the ending that Windows hides', TEXT, 'class.json.txt'],
    ['with capital digits', TEXT.replaceAll('abcdef', 'ABCDEF'), 'class.json'],
    ['with a field of a later version', TEXT.replace('{', '{ "more": [1],'), 'class.json'],
  ])('is read %s', (_, text, name) => {
    save(text, name);
    expect(readClassFile(folder)).toEqual(CLASS);
  });

  it.each([
    ['', 'the file is empty'],
    [TEXT.slice(0, 50), 'expected JSON'],
    [TEXT.replaceAll('"', '“'), 'quotation marks'],
    ['[]', 'expected an object'],
    [TEXT.replace('class/1', 'class/2'), 'a newer kit may have written'],
    [TEXT.replace('cdef",', '",'), 'seed: expected 32 hexadecimal digits'],
    [TEXT.replace('T23:59:00+01:00', ''), 'due: expected a time with its zone'],
    [
      TEXT.replace('{', '{ "dates": { "02": "2027-03-29" },'),
      'dates.02: expected a time with its zone',
    ],
    [TEXT.replace('{', '{ "weights": { "02": -1 },'), 'weights.02: expected a number from 0.01'],
    [TEXT.replace('{', '{ "penalty": 10,'), 'penalty: expected an object such as'],
    [TEXT.replace('icn-2027', ' '), 'class: expected the name'],
    [`${TEXT}${' '.repeat(10_000)}`, 'at most 10000'],
  ])('%j is refused with the cause', (text, cause) => {
    save(text);
    expect(() => readClassFile(folder)).toThrow(cause);
  });

  it('names the fields that are not read', () => {
    const penalty = { percentPerDay: 10, max: 30 };
    save(JSON.stringify({ ...CLASS, weight: {}, weights: { '02': 2 }, penalty }));
    const unread: string[] = [];
    readClassFile(folder, (name) => unread.push(name));
    expect(unread).toEqual(['weight', 'penalty.max']);
  });

  it('is refused if it is a folder, and absent where there is none', () => {
    expect(readClassFile(folder)).toBeUndefined();
    mkdirSync(join(folder, 'class.json'));
    expect(() => readClassFile(folder)).toThrow('expected a file');
  });
});

describe('the seed of a student', () => {
  it('is one for a name, however it is typed, and another for each class and name', () => {
    const seed = questionsSeed(CLASS, 'Anna Kov\u00E1cs');
    expect(questionsSeed(CLASS, ' anna  kova\u0301CS ')).toBe(seed);
    expect(questionsSeed(CLASS, 'anna kovacs')).not.toBe(seed);
    expect(questionsSeed({ seed: 'f'.repeat(32) }, 'Anna Kov\u00E1cs')).not.toBe(seed);
  });

  it('is told apart from the seeds that learners draw', () => {
    expect(isOfClass(questionsSeed(CLASS, 'anna'))).toBe(true);
    expect(isOfClass('0123456789ab')).toBe(false);
  });
});
