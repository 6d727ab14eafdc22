/** Mutants of 07.10: who joins late. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inGossip = inFile('gossip.ts');

export const late: readonly Mutant[] = [
  {
    name: 'asks-not-on',
    misconception: 'I have asked, I was answered, so now I have everything.',
    edits: [
      ...inGossip(
        'return fresh.length > 0 ? [...effects, ...pull(peer, question.digest)] : effects;',
        'return effects;',
      ),
      ...inGossip(
        'const { fresh, effects } = take(response.records, peer);',
        'const { effects } = take(response.records, peer);',
      ),
    ],
    killedBy: '07.10',
    diagnosis: 'stopped-halfway',
    listedAs: ['One answer brings'],
  },
  {
    name: 'ignores-the-nonce',
    misconception: 'I have one pull open to this peer, so its answer belongs to that pull.',
    edits: inGossip('question?.nonce !== response.nonce', '!question'),
    killedBy: '07.10',
    diagnosis: 'ended-by-an-old-answer',
    place: { file: 'gossip.ts', symbol: 'pulled' },
  },
  {
    name: 'asks-from-the-start',
    misconception: 'If I ask for the whole chain, nothing can be left out.',
    edits: inGossip(
      'const question = { ...request,',
      'const ranges = request.ranges.map((range) => ({ ...range, from: 1 }));\n    const question = { ...request, ranges,',
    ),
    killedBy: '07.10',
    diagnosis: 'asks-for-what-it-has',
    place: { file: 'gossip.ts', symbol: 'pull' },
  },
  {
    name: 'one-piece-is-all',
    misconception: 'The answer is here, so the question is closed.',
    edits: inGossip(
      `    if (!response.done) return effects;
    pulls.delete(peer);
    return fresh.length > 0 ? [`,
      `    pulls.delete(peer);
    return fresh.length > 0 && response.truncated ? [`,
    ),
    killedBy: '07.10',
    diagnosis: 'drops-later-pieces',
    place: { file: 'gossip.ts', symbol: 'pulled' },
  },
  {
    name: 'never-done',
    misconception: 'There can always be more.',
    edits: inGossip('done: true, nonce', 'done: false, nonce'),
    killedBy: '07.10',
    diagnosis: 'never-says-done',
    place: { file: 'gossip.ts', symbol: 'serve' },
  },
  {
    name: 'pulls-a-megabyte',
    misconception: 'An answer may have one megabyte.',
    edits: inGossip('maxBytes: settings.pullBytesMax', 'maxBytes: 1_048_576'),
    killedBy: '07.10',
    isSlip: true,
    diagnosis: 'pulls-too-much',
  },
];
