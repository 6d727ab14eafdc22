/** A lab has one word for each thing. Where the code has another name, the page says so, and prose avoids it. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { allLabs, ownNumberOf } from '#labs/catalog.ts';
import { ROOT } from '#start/built.mjs';
import { textOf } from '#test/support/text.ts';

interface Row {
  readonly lab: string;
  readonly word: string;
  /** The name that the code uses for the same thing. */
  readonly other: string;
  /**
   * Matches the places where `other` is a name without code font, or means something else. No general pattern can
   * recognise them, so they are listed.
   */
  readonly except?: RegExp;
}

const ROWS: readonly Row[] = [
  { lab: '05', word: 'entry', other: 'record' },
  { lab: '07', word: 'entry', other: 'record', except: /\brecords: /g },
  {
    lab: '07',
    word: 'version vector',
    other: 'clock',
    except: /\bclock: |\badd, clock\b/g,
  },
  { lab: '08', word: 'entry', other: 'record' },
  { lab: '08', word: 'version vector', other: 'Clock' },
  { lab: '08', word: 'range', other: 'Run', except: /\bnpm run\b/g },
  { lab: '09', word: 'entry', other: 'record' },
  { lab: '11', word: 'announcement', other: 'Sighting' },
  {
    lab: '13',
    word: 'super-peer',
    other: 'ambassadors',
    except: /\bambassadors(?::| +\|| (?:fails|must return|changes) )/g,
  },
];

/** Code font, targets of links, places in files, and names such as `records.open`, and the names of mutants. */
const CODE = /`[^`\n]*`|\]\([^)]*\)|\S+\.ts:\d+ +\w+|\w+(?:\.\w+)+|^== .*/gm;
const BLOCKS = /^```.*?^```$|^ {4}[^\n]*/gms;

describe.each(ROWS)('lab $lab says $word for $other', ({ lab, word, other, except }) => {
  const { name, checkpoint } = allLabs().find((each) => ownNumberOf(each) === lab)!;

  it('gives both in one sentence of its page', () => {
    const sentences = textOf(`labs/${name}/README.md`).replaceAll(/\s+/g, ' ').split('. ');
    const naming = sentences.filter((each) => each.includes(word) && each.includes(`\`${other}\``));
    expect(naming).toHaveLength(1);
  });

  it('keeps the other out of the prose of its pages, hints and feedback', async () => {
    const pages = readdirSync(`${ROOT}/labs/${name}`)
      .filter((file) => file.endsWith('.md'))
      .map((file) => textOf(`labs/${name}/${file}`).replaceAll(BLOCKS, ''));
    const { checks, hintsByDiagnosis = {} } = await checkpoint();
    const hints = [
      ...checks.map((check) => check.hints),
      ...Object.values(hintsByDiagnosis),
    ].flat();
    const all = [...pages, ...hints, textOf(`test/labs/feedback/${lab}.txt`)].join('\n');
    const prose = all.replaceAll(CODE, '').replaceAll(except ?? /$^/g, '');
    const isOther = new RegExp(`\\b${other.replace(/s$/, '')}s?\\b`, 'i');
    expect(prose.split('\n').filter((line) => isOther.test(line))).toEqual([]);
  });
});
