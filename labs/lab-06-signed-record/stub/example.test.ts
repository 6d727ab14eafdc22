/**
 * An example of your own tests. In a terminal, `npm run lab 06 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { loadExamples } from '#given/lab-06-signed-record';
import { didOf, keyOf } from './did.ts';
import { helloText } from './hello.ts';
import { isSignedBy, open } from './record.ts';

// There is also dora, with the small-order key and the signature of
// the chapter.
const { tools, ann, ben } = await loadExamples();

test('a DID is a key', () => {
  expect(didOf(ann.key)).toBe(ann.did);
  expect([...(keyOf(ann.did) ?? [])]).toEqual([...ann.key]);
});

test('a signature and a record have one author', () => {
  const signature = ann.sign('ann owes ben 5 hours');
  expect(
    isSignedBy(tools, ann.did, 'ann owes ben 5 hours', signature),
  ).toBe(true);
  expect(
    isSignedBy(tools, ben.did, 'ann owes ben 5 hours', signature),
  ).toBe(false);
  expect(open(tools, ann.record)).toBe('accepted');
  expect(open(tools, { ...ann.record, sequence: 99 })).toBe(
    'id_mismatch',
  );
});

test('both ends of a connection build the same message', () => {
  const signedByAnn = helloText(ann.hello, ben.hello, 'a binding');
  expect(
    helloText({ ...ann.hello }, { ...ben.hello }, 'a binding'),
  ).toEqual(signedByAnn);
});
