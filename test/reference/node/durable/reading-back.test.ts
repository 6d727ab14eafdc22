/** The fast check of a stored text against its id. */
import { expect, it } from 'vitest';
import { matchesId } from '#reference/node/durable/reading-back.ts';
import { foundCooperative, signEntries } from '#test/support/cooperative.ts';

const cooperative = foundCooperative(2);
const { content, records, members } = cooperative;
const [first] = signEntries(cooperative, 1);
const textOf = (record) => content.canonicalize(record).value;

it('accepts a record whose memo looks like its other fields, or that names a certificate', () => {
  const { id, signature: _, ...draft } = first;
  for (const more of [
    { body: { ...draft.body, memo: `${textOf(first)}\u2028é` } },
    { certificate: id },
  ]) {
    const record = records.sign({ ...draft, ...more }, members[0].signer);
    expect(matchesId(content, record.id, textOf(record))).toBe(true);
    expect(matchesId(content, id, textOf(record))).toBe(false);
  }
});

it('notices each lost character, and each changed one that a full check without the signature notices', () => {
  const text = textOf(first);
  const signatureAt = text.indexOf(first.signature);
  for (let at = 0; at < text.length; at++) {
    const matchesWith = (put) =>
      matchesId(content, first.id, text.slice(0, at) + put + text.slice(at + 1));
    const isFree = at >= signatureAt && at < signatureAt + 85;
    expect(['', '\0', text[at] === '1' ? '2' : '1'].map(matchesWith)).toEqual([
      false,
      false,
      isFree,
    ]);
  }
});
