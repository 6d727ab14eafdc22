/**
 * Code that throws is told where, and what it was given. No row of the matrix can say so, because what throws
 * has no diagnosis.
 */
import { expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { gradeSeeds } from '#labs/harness/matrix/grade-seeds.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';

const lab = findLab('07')!;
const { checks } = await lab.checkpoint();

const CARELESS = {
  'the entry whose clock it computes': {
    id: '07.3',
    edits: [
      {
        file: 'clock.ts',
        find: 'links.reduce(merge, new Map([[author, sequence]]));',
        replace:
          'merge(new Map([[author, sequence]]), links.reduce((one, next) => merge(one, next)));',
      },
    ],
    reason: /^clock\.ts:\d+ throws TypeError: Reduce of empty array/,
    input: 'ann#1, which has no parents',
  },
  'the entry that is offered to the log': {
    id: '07.4',
    edits: [
      {
        file: 'log.ts',
        find: 'if (before && before.author !== author) return false;',
        replace: 'if (sequence > 1 && before!.author !== author) return false;',
      },
    ],
    reason: /^log\.ts:\d+ throws TypeError: .*'author'/,
    input: /^offered in this order: invalid \w+#2 with previous null$/,
  },
  'an answer for which nobody asked': {
    id: '07.11',
    edits: [
      {
        file: 'gossip.ts',
        find: "if (question?.nonce !== response.nonce) return [note('response_unsolicited', peer)];",
        replace: 'const digest = response.truncated ? question!.digest : undefined;',
      },
      {
        file: 'gossip.ts',
        find: 'return fresh.length > 0 ? [...effects, ...pull(peer, question.digest)] : effects;',
        replace:
          'return digest && fresh.length > 0 ? [...effects, ...pull(peer, digest)] : effects;',
      },
    ],
    reason: /^gossip\.ts:\d+ throws TypeError: .*'digest'/,
    input: /a truncated pull-response that nobody asked for/,
  },
};

it.each(Object.entries(CARELESS))('shows %s', async (_, { id, edits, reason, input }) => {
  const graded = await gradeSeeds(
    { lab, subject: 'careless', folder: solutionOf(lab), edits },
    { checks: checks.filter((check) => check.id === id), seeds: ['1'], untilFirst: true },
  );
  const [result] = graded[0]!.checks;
  expect(result!.verdict).toBe('fail');
  expect(result!.reason).toMatch(reason);
  expect(result!.input).toMatch(input);
});
