/**
 * Whole nodes run on the three functions of lab 01. What they do with good functions is what the reference does;
 * of functions that refuse too much, the node's own message says which one it was.
 */
import { describe, expect, it } from 'vitest';
import { CONTENT_BYTES_MAX, DEPTH_MAX, type Content } from '#contracts/content.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import { adapter } from '#labs/lab-01-content-address/adapter.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { planWith } from '#reference/sim/nemesis/draw.ts';
import { simulate } from '#reference/sim/simulation.ts';
import * as solution from '#solutions/lab-01-content-address/content.ts';
import * as tolerant from '#solutions/lab-01-content-address/wheats/spaces-are-free/content.ts';

const layersWith = (content: object): NodeLayers => ({
  ...referenceLayers,
  ...adapter({ content: { ...content } }),
});
const contentWith = (content: object): Content => layersWith(content).content();

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

describe('a cluster on the functions of lab 01', () => {
  const plan = planWith({
    seed: 'lab-01',
    nodes: 3,
    entries: 20,
    loss: 0.2,
    duplicates: 0.2,
    reorder: true,
    partitions: 1,
    crashes: 2,
  });

  it.each([
    ['the solution', solution],
    ['a reader that allows white space', tolerant],
  ])('does the same with %s as with the reference', async (_, content) => {
    const mine = layersWith(content);
    const report = await simulate({ plan, layersOf: () => mine });
    expect(report.verdict).toBe('held');
    expect(report).toEqual(await simulate({ plan, layersOf: () => referenceLayers }));
  });
});

describe('a refusal', () => {
  const silent = { canonical: () => undefined, nameOf: () => undefined, read: () => undefined };
  const reasonOf = (outcome: ReturnType<Content['parse']>): string =>
    outcome.ok ? 'none' : `${outcome.status}: ${outcome.reason}`;

  it('names the function that refuses, and what it was given', () => {
    const content = contentWith(silent);
    expect([
      reasonOf(content.canonicalize({ hours: 5 })),
      reasonOf(content.id({ hours: 5 })),
      reasonOf(content.parse(bytesOf('{"hours":5}'))),
      reasonOf(content.parseCanonical(bytesOf('{"hours":5}'))),
      reasonOf(contentWith({ ...solution, canonical: () => '{}' }).parseCanonical(bytesOf('5'))),
    ]).toEqual([
      'value_unrepresentable: canonical of lab 01 gives undefined for {"hours":5}',
      'value_unrepresentable: nameOf of lab 01 gives undefined for {"hours":5}',
      'not_canonical: read of lab 01 refuses {"hours":5}',
      'not_canonical: read of lab 01 refuses {"hours":5}',
      'not_canonical: canonical of lab 01 gives "{}" for the value of 5',
    ]);
  });

  it('has the words of the reference where both refuse', () => {
    const [mine, reference] = [contentWith(solution), referenceLayers.content()];
    const texts = ['{"hours":5', '{"hours":5,"hours":6}', '[9007199254740993]', '\ufeff5'];
    for (const text of texts.map(bytesOf)) {
      expect(mine.parse(text)).toEqual(reference.parse(text));
      expect(mine.parseCanonical(text)).toEqual(reference.parseCanonical(text));
    }
    expect(mine.canonicalize({ hours: undefined })).toEqual(
      reference.canonicalize({ hours: undefined }),
    );
  });

  it('comes before the learner is asked, if a text or a value is beyond the limits', () => {
    const untouched = (): never => {
      throw new Error('called');
    };
    const content = contentWith({ canonical: untouched, nameOf: untouched, read: untouched });
    const deep = '['.repeat(DEPTH_MAX + 1) + ']'.repeat(DEPTH_MAX + 1);
    const loop: unknown[] = [];
    loop.push(loop);
    const statuses = [
      content.parse(bytesOf(deep)),
      content.parse(new Uint8Array(CONTENT_BYTES_MAX + 1)),
      content.parseCanonical(Uint8Array.of(0xff)),
      content.canonicalize(loop),
      content.id({ loop }),
    ].map((outcome) => (outcome.ok ? 'none' : outcome.status));
    expect(statuses).toEqual(['too_deep', 'too_large', 'utf8_invalid', 'too_deep', 'too_deep']);
  });
});
