/** Wrong answers: 11.9 and 11.10. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inAnswers } from './edits.ts';

export const answers: readonly Mutant[] = [
  {
    name: 'trusts-each-goodbye',
    misconception: 'If a packet says goodbye for ann, ann has sent it.',
    edits: inAnswers('if (addresses[did] === address) leaves', 'leaves'),
    killedBy: '11.9',
    diagnosis: 'trace-stranger',
  },
  {
    name: 'adds-up-the-seconds',
    misconception: 'A second announcement adds its seconds to the first.',
    edits: inAnswers(
      'leaves[did] = second + ttlSeconds;',
      'leaves[did] = ttlSeconds && (leaves[did] ?? second) + ttlSeconds;',
    ),
    killedBy: '11.9',
    diagnosis: 'trace-repeated',
  },
  {
    name: 'speaks-once',
    misconception: 'A claim lasts for 120 s, so one false claim hides ann for 120 s.',
    edits: inAnswers('[0, 1, 2, 3, 4]', '[0]'),
    killedBy: '11.10',
    diagnosis: 'witness-of-another-harm',
  },
  {
    name: 'speaks-every-half-minute',
    misconception: 'It is enough to speak more often than ann.',
    edits: inAnswers('firstSecond + count * everySeconds + 1', 'firstSecond + count * 30 + 1'),
    killedBy: '11.10',
    diagnosis: 'witness-of-another-harm',
  },
];
