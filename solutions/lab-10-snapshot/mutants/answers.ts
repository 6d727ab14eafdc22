/** Wrong answers: 10.7 and 10.8. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';
import { inAnswers } from './edits.ts';

export const answers: readonly Mutant[] = [
  {
    name: 'rename-is-durable',
    misconception: 'rename is atomic, so the new name is on the disk.',
    edits: inAnswers('if (!isRenamed || !isNamed)', 'if (!isRenamed)'),
    killedBy: '10.7',
    diagnosis: 'trace-forgets',
  },
  {
    name: 'old-is-always-possible',
    misconception: 'After a power cut, the old state can always come back.',
    edits: inAnswers('if (!isRenamed || !isNamed) contents', 'contents'),
    killedBy: '10.7',
    diagnosis: 'trace-invents',
  },
  {
    name: 'syncs-in-time',
    misconception: 'A sync of the content is enough, in any program.',
    edits: inAnswers('damaged: [`write ${file}`,', 'damaged: [`write ${file}`, `sync ${file}`,'),
    killedBy: '10.8',
    diagnosis: 'explain-damaged',
  },
  {
    name: 'forgets-the-end',
    misconception: 'A program that loses the state must have no sync.',
    edits: inAnswers('`rename ${file} state`, ...syncs(damaged.last)', '`rename ${file} state`'),
    killedBy: '10.8',
    diagnosis: 'explain-not-durable',
  },
];
