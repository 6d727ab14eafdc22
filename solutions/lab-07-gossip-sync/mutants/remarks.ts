/** Mutants of gossip that is safe and converges, and is wasteful or slow: each gets a remark. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inGossip = inFile('gossip.ts');

const at = (symbol: string) => ({ file: 'gossip.ts', symbol });

export const remarks: readonly Mutant[] = [
  {
    name: 'tells-the-first-ten',
    misconception: 'Ten listeners are enough, so it does not matter which ones.',
    edits: inGossip(
      'few(listeners, random).map(sendDigest)',
      '[...listeners].slice(0, 10).map(sendDigest)',
    ),
    killedBy: '07.7',
    remark: 'listener-left-out',
    diagnosis: 'listener-left-out',
    place: at('elapsed'),
  },
  {
    name: 'asks-itself',
    misconception: 'Whoever brought an entry can be asked for its parents.',
    edits: inGossip('return peer === self ? [again] : [', 'return ['),
    killedBy: '07.6',
    remark: 'message-to-itself',
    diagnosis: 'talks-to-itself',
  },
  {
    name: 'sets-the-timer-each-time',
    misconception: 'As long as something is missing, I set the timer.',
    edits: inGossip(
      '    const lacking =',
      "    if (missing().length > 0) effects.push(later(settings.requestRetryMs, 'ask'));\n    const lacking =",
    ),
    killedBy: '07.6',
    remark: 'retry-postponed',
    diagnosis: 'stops-asking',
  },
  {
    name: 'left-closes-all-pulls',
    misconception: 'A connection has ended, so no answer will come.',
    edits: inGossip(
      '      pulls.delete(peer);\n      return [];',
      '      pulls.clear();\n      return [];',
    ),
    killedBy: '07.7',
    remark: 'answer-dropped',
    diagnosis: 'stores-other-entries',
  },
  {
    name: 'fifty-answers-are-enough',
    misconception: 'A peer that needs more than fifty answers is lying.',
    edits: [
      ...inGossip('  const pulled =', '  let answers = 0;\n  const pulled ='),
      ...inGossip('return fresh.length > 0 ?', 'return fresh.length > 0 && ++answers < 50 ?'),
    ],
    killedBy: '07.10',
    remark: 'many-answers',
    diagnosis: 'stores-other-entries',
  },
  {
    name: 'trims-before-settling',
    misconception: 'The list must never be longer than the limit.',
    edits: inGossip('[...waiting, opened];', '[...waiting, opened].slice(-settings.waitingMax);'),
    killedBy: '07.11',
    remark: 'ready-entry-dropped',
    diagnosis: 'stores-other-entries',
  },
  {
    name: 'pulls-only-from-listeners',
    misconception: 'Only a listener sends digests.',
    edits: inGossip(
      'if (behind) return pull(peer, digest);',
      'if (behind) return listeners.has(peer) ? pull(peer, digest) : [];',
    ),
    killedBy: '07.10',
    remark: 'digest-of-stranger',
    diagnosis: 'stores-other-entries',
  },
  {
    name: 'three-requests-are-enough',
    misconception: 'After three requests without an answer, I leave it to the digests.',
    edits: [
      ...inGossip('  const isHere =', '  let retries = 0;\n  const isHere ='),
      ...inGossip(
        "if (timer === 'ask') return askAgain();",
        "if (timer === 'ask') return ++retries < 3 ? askAgain() : [];",
      ),
      ...inGossip('    const asked = missing();', '    const asked = missing();\n    retries = 0;'),
    ],
    killedBy: '07.6',
    remark: 'three-lost-requests',
    diagnosis: 'stores-other-entries',
  },
  {
    name: 'drops-answers-in-silence',
    misconception: 'An answer to no pull needs no effect.',
    edits: inGossip("[note('response_unsolicited', peer)]", '[]'),
    killedBy: '07.7',
    remark: 'unsolicited-answer',
    diagnosis: 'refusal-not-counted',
  },
];
