/** Mutants of 07.10: who joins late. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';

export const late: readonly Mutant[] = [
  {
    name: 'asks-not-on',
    misconception: 'I have asked, I was answered, so now I have everything.',
    edits: [
      {
        file: 'gossip.ts',
        find: 'return fresh.length > 0 ? [...effects, ...pull(peer, question.claim)] : effects;',
        replace: 'return effects;',
      },
      {
        file: 'gossip.ts',
        find: 'const { fresh, effects } = take(response.records, peer);',
        replace: 'const { effects } = take(response.records, peer);',
      },
    ],
    killedBy: '07.10',
    diagnosis: 'stopped-halfway',
  },
  {
    name: 'asks-the-same-again',
    misconception: 'The answer was cut short, so I ask the same question once more.',
    edits: [
      {
        file: 'gossip.ts',
        find: 'pulls.set(peer, { nonce: question.nonce, claim });',
        replace: 'pulls.set(peer, { nonce: question.nonce, claim, question });',
      },
      {
        file: 'gossip.ts',
        find: `    pulls.delete(peer);
    return fresh.length > 0 ? [...effects, ...pull(peer, question.claim)] : effects;`,
        replace: `    if (fresh.length > 0) {
      return [...effects, send(peer, { type: 'pull-request', ...question.question })];
    }
    pulls.delete(peer);
    return effects;`,
      },
      {
        file: 'gossip.ts',
        find: 'const pulls = new Map<Did, { readonly nonce: string; readonly claim: Summary }>();',
        replace: `type Question = Omit<PullRequest, 'type'>;
  type Pulling = { readonly nonce: string; readonly claim: Summary; readonly question: Question };
  const pulls = new Map<Did, Pulling>();`,
      },
    ],
    killedBy: '07.10',
    diagnosis: 'stopped-halfway',
  },
  {
    name: 'asks-from-the-start',
    misconception: 'If I ask for the whole chain, nothing can be left out.',
    edits: [
      {
        file: 'gossip.ts',
        find: 'const question = { ...wish,',
        replace:
          'const ranges = wish.ranges.map((range) => ({ ...range, from: 1 }));\n    const question = { ...wish, ranges,',
      },
    ],
    killedBy: '07.10',
    diagnosis: 'asks-for-what-it-has',
    place: { file: 'gossip.ts', symbol: 'pull' },
  },
  {
    name: 'one-piece-is-all',
    misconception: 'The answer is here, so the question is closed.',
    edits: [
      {
        file: 'gossip.ts',
        find: `    if (!response.done) return effects;
    pulls.delete(peer);
    return fresh.length > 0 ? [`,
        replace: `    pulls.delete(peer);
    return fresh.length > 0 && response.truncated ? [`,
      },
    ],
    killedBy: '07.10',
    diagnosis: 'drops-later-pieces',
    place: { file: 'gossip.ts', symbol: 'pulled' },
  },
  {
    name: 'never-done',
    misconception: 'There can always be more.',
    edits: [{ file: 'gossip.ts', find: 'done: true, nonce', replace: 'done: false, nonce' }],
    killedBy: '07.10',
    diagnosis: 'never-says-done',
    place: { file: 'gossip.ts', symbol: 'serve' },
  },
];
