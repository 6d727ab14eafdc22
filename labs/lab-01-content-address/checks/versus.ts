/**
 * Defines what `npm run lab 01 versus` compares between the learner's content layer and the reference: canonical forms,
 * hashes and parsed values.
 */
import { comparison } from '#checkpoint';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { create } from '#reference/layers/content/content.ts';
import { contentOf, given } from '../parts.ts';
import { shown, shownGiven } from './texts.ts';
import { drawRecord, smallerThan } from './values.ts';

const { hash: sha256 } = create();

export const comparisonOfTexts = comparison({
  noun: 'record',
  place: { file: 'content.ts', symbol: 'canonical' },
  inputs: ({ random }) => Array.from({ length: 100 }, () => JSON.stringify(drawRecord(random))),
  observe(parts, typed: string) {
    const { canonical, nameOf, read } = contentOf(parts);
    const record = JSON.parse(typed) as object;
    const text = given(canonical(record));
    const valueOf = (each: string): string => shown(literalOf(read(each), 10_000));
    return {
      points: [
        { at: 'canonical', shows: { form: shownGiven(text) } },
        { at: 'nameOf', shows: { hash: shownGiven(given(nameOf(record, sha256))) } },
        { at: 'read of that form', shows: { value: valueOf(text.text ?? '') } },
        {
          at: 'read of {"hours":5,"hours":RECORD}',
          shows: { value: valueOf(`{"hours":5,"hours":${typed}}`) },
        },
      ],
    };
  },
  smaller: (typed) => smallerThan(typed).filter((each) => each.startsWith('{')),
  inputText: shown,
});
