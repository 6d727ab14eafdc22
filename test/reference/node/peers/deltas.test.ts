import { describe, expect, it } from 'vitest';
import {
  CLOCK_COMPONENTS_MAX,
  TOPICS_MAX,
  type Digest,
  type DigestOnLink,
} from '#contracts/messages.ts';
import {
  BASES_MAX,
  createDeltas,
  DELTA_SPACING_MS,
  DELTAS_MAX,
} from '#reference/node/peers/deltas.ts';
import { content, HOURS, nonceOf } from '#test/support/village.ts';

const digestOf = (clock: { readonly [author: string]: number }, topic = HOURS): Digest => ({
  type: 'digest',
  topic,
  clock,
  count: 1,
  fingerprint: 'f'.repeat(64),
  nonce: nonceOf('digest'),
});

const BASE = { b: 1, c: 1, d: 1 };

/** Both ends of a link, after each has sent this clock and Ben has received it. */
const linked = (clock: Parameters<typeof digestOf>[0] = BASE) => {
  const [ann, ben] = [createDeltas(content), createDeltas(content)];
  ben.shorten(0, digestOf(clock), true);
  ben.expand(0, ann.shorten(0, digestOf(clock), true));
  return { ann, ben };
};

describe('a delta', () => {
  it('has the higher, lower and new counts, and becomes the digest that was sent', () => {
    const { ann, ben } = linked({ b: 1, c: 5, d: 1, e: 1 });
    const digest = digestOf({ a: 1, b: 2, c: 4, d: 1, e: 1 });
    const delta = ben.shorten(0, digest, true);
    expect(delta.clock).toEqual({ a: 1, b: 2, c: 4 });
    expect(delta.base).toBe(content.hash('{"b":1,"c":5,"d":1,"e":1}'));
    // The digests are compared as text, because the order of the authors decides which runs a pull asks for first.
    expect(JSON.stringify(ann.expand(0, delta))).toBe(JSON.stringify({ ok: true, value: digest }));
  });

  it.each([
    ['the peer reads no deltas', digestOf(BASE), false],
    ['the topic has no base', digestOf(BASE, 'garden:plans'), true],
    ['an author of the base is missing', digestOf({ b: 1, c: 1 }), true],
    ['it would not be shorter', digestOf({ b: 1, c: 2, d: 2 }), true],
  ])('is not sent if %s', (_, digest, peerReadsDeltas) => {
    expect(linked().ben.shorten(0, digest, peerReadsDeltas)).toBe(digest);
  });

  it('is refused if its base is older than the clocks that are kept', () => {
    const { ann, ben } = linked();
    const delta = ben.shorten(0, digestOf(BASE), true);
    for (let newer = 1; newer <= BASES_MAX; newer++) {
      expect(ann.expand(0, delta).ok).toBe(true);
      // The same clock takes one place, however often it is sent.
      for (let again = 0; again < 3; again++) ann.shorten(0, digestOf({ e: newer }), true);
    }
    expect(ann.expand(0, delta)).toMatchObject({ status: 'digest_base_unknown' });
  });

  it('is refused if its base was sent in another topic, or too many topics ago', () => {
    const { ann, ben } = linked();
    const delta = ben.shorten(0, digestOf(BASE), true);
    const unknown = { status: 'digest_base_unknown' };
    expect(ann.expand(0, { ...delta, topic: 'garden:plans' })).toMatchObject(unknown);
    for (let topic = 0; topic < TOPICS_MAX; topic++)
      ann.shorten(0, digestOf({}, `a:${topic}`), true);
    expect(ann.expand(0, delta)).toMatchObject(unknown);
  });

  it('has no base in a topic of which this node had sent no digest', () => {
    const ann = createDeltas(content);
    ann.expand(0, digestOf(BASE));
    expect(ann.shorten(0, digestOf(BASE), true).base).toBeUndefined();
  });

  it('cannot make a clock larger than a whole one may be', () => {
    const authors = Array.from({ length: CLOCK_COMPONENTS_MAX }, (_, index) => [`a${index}`, 1]);
    const full = Object.fromEntries(authors);
    const { ann, ben } = linked(full);
    expect(ann.expand(0, ben.shorten(0, digestOf(full), true)).ok).toBe(true);
    const delta = ben.shorten(0, digestOf({ ...full, b: 1 }), true);
    expect(ann.expand(0, delta)).toMatchObject({ status: 'message_malformed' });
  });

  it('is dropped above a rate, which a node stays below by sending whole digests', () => {
    const { ann, ben } = linked();
    const many = Array.from({ length: 2 * DELTAS_MAX }, (): DigestOnLink =>
      ben.shorten(0, digestOf(BASE), true),
    );
    const takenAt = (now: number, digests: readonly DigestOnLink[]): number =>
      digests.filter((digest) => ann.expand(now, digest).ok).length;
    expect(takenAt(0, many)).toBe(many.length);
    expect(
      takenAt(
        DELTAS_MAX * DELTA_SPACING_MS,
        many.map(() => many[0]!),
      ),
    ).toBe(DELTAS_MAX);
  });
});
