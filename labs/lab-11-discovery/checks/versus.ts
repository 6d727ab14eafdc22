/**
 * Defines how `versus` compares the learner's table with the reference's in lab 11 (discovery). Peers with one address
 * each arrive, stay and leave, which all correct programs handle in the same way.
 */
import { comparison, type Comparison } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import type { Table } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { liveIn } from './observing.ts';
import { playText, shorter, sightingText, type Play, type Step } from './plays.ts';

const drawSteps = (random: Random): readonly Step[] => {
  let atMs = 0;
  return Array.from({ length: 20 }, () => {
    const number = 1 + random.integer(5);
    const isTrue = random.next() < 0.8;
    atMs += random.integer(20_000);
    const ttlSeconds = random.pick([0, 30, 30, 120, 4_500]);
    // Only a goodbye comes from another host: which of two addresses stays is the learner's decision.
    const host = isTrue || ttlSeconds > 0 ? `10.0.0.${number}` : '10.0.0.66';
    const did = ['ann', 'ben', 'cleo', 'dora', 'emil'][number - 1]!;
    return { atMs, sighting: { did, address: `${host}:7001`, ttlSeconds } };
  });
};

export const versus: Comparison = comparison<Play>({
  noun: 'run',
  place: { file: 'table.ts', symbol: 'take' },
  inputs: ({ random }) => Array.from({ length: 100 }, () => ({ steps: drawSteps(random) })),
  observe(parts, { steps }) {
    let table: Table = [];
    const points = steps.map(({ atMs, sighting }) => {
      table = functionsOf(parts).take(liveIn(table, atMs), atMs, { ...sighting });
      const texts = liveIn(table, atMs).map(({ did, untilMs }) => `${did} until ${untilMs} ms`);
      return {
        at: `${atMs} ms: ${sightingText(sighting)}`,
        shows: { table: texts.sort().join(', ') || 'nobody' },
      };
    });
    return { points };
  },
  smaller: shorter,
  inputText: playText,
});
