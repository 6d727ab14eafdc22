/** Sequence diagrams of recorded runs: what can be told of them without a browser. */
import { expect, it } from 'vitest';
import { mermaidOf } from '#reference/picture/mermaid.ts';
import type { Recording } from '#reference/picture/recording.ts';
import { sample } from './sample.ts';

/** Text in which only letters, digits and harmless signs stand as they are; all others as their numbers. */
const TEXT = String.raw`(?:[\p{L}\p{N} .,()'-]|#\d+;|<br\/>)+`;
const LINES = [
  'sequenceDiagram',
  String.raw`  accTitle: [\p{L}\p{N} .,()'-]+`,
  String.raw`  participant p\d+ as ${TEXT}`,
  String.raw`  Note over p\d+(?:,p\d+)?: ${TEXT}`,
  String.raw`  p\d+(?:->>|-x|--\))p\d+: ${TEXT}`,
  String.raw`  rect rgb\(\d+, \d+, \d+\)`,
  '  end',
].map((line) => new RegExp(`^${line}$`, 'u'));

const strange = (diagram: string): readonly string[] =>
  diagram.split('\n').filter((line) => !LINES.some((each) => each.test(line)));

it('has only lines that Mermaid reads as they are meant, whatever names and texts say', () => {
  const diagram = mermaidOf(sample);
  expect(strange(diagram)).toEqual([]);
  // `end` alone would close a block.
  expect(diagram).toContain('participant p1 as #101;#110;#100;\n');
  expect(diagram).toContain('participant p2 as a#59;b\n');
});

it('shows a lost message as a cross, a late one dotted, and the bad moment in a block', () => {
  const lines = mermaidOf(sample).split('\n');
  const from = lines.findIndex((line) => line.startsWith('  rect'));
  expect(lines.slice(from, from + 4)).toEqual([
    '  rect rgb(255, 220, 215)',
    '  p1-xp2: announces end#35;1, lost',
    '  Note over p1,p3: Here#58; end#35;1 never reaches a#59;b',
    '  end',
  ]);
  expect(lines).toContain('  p1--)p3: announces end#35;1, comes late');
});

it('cuts a long run around the bad moment, and says so', () => {
  const messages = Array.from({ length: 1_000 }, (_, index) => ({
    ...sample.events[4]!,
    atMs: index,
  }));
  const about = { node: 'a;b', event: 700 };
  const long: Recording = { ...sample, events: messages, finding: { headline: 'Wrong', about } };
  const diagram = mermaidOf(long);
  expect(diagram.split('\n').length).toBeLessThan(70);
  expect(diagram).toContain('rect rgb');
  const told = [...diagram.matchAll(/(\d+) moments (before|after) this are not shown/g)];
  expect(told.map(([, count, where]) => [where, Number(count)])).toEqual([
    ['before', 656],
    ['after', expect.any(Number)],
  ]);
});
