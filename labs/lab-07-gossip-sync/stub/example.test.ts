/**
 * An example of your own tests. In a terminal, `npm run lab 07 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { asJson, signedEntry, signerOf, TEST_TOPIC } from '#given';
import { testNode } from '#given/lab-07-gossip-sync';
import { compare, merge } from './clock.ts';
import { create as createGossip } from './gossip.ts';
import { create as createLog } from './log.ts';

const ann = signerOf('ann').did;
const first = signedEntry('ann');
const second = signedEntry('ann', { previous: first });

test('a vector is before its merge with a larger one', () => {
  const older = new Map([[ann, 1]]);
  expect(compare(older, merge(older, new Map([[ann, 2]])))).toBe(
    'before',
  );
});

test('the log refuses an entry whose parent is missing', () => {
  const log = createLog(TEST_TOPIC);
  expect(log.missing(second)).toEqual([first.id]);
  expect(log.add(second)).toBe(false);
});

test('ben delivers an entry that ann announces', async () => {
  const { gossip, perform } = await testNode(createGossip, 'ben');
  const now = 0;
  gossip.start(now);
  gossip.joined(now, ann);
  const message = {
    type: 'announce',
    topic: TEST_TOPIC,
    records: [asJson(first)],
    ids: [],
  } as const;
  const effects = perform(gossip.receive(now, ann, message));
  expect(effects).toContainEqual(
    expect.objectContaining({ effect: 'deliver', record: first }),
  );
});
