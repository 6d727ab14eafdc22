/**
 * Makes the check that runs the learner's own schedules, from `schedules.txt` or from the `play` page. It gives no
 * points.
 */
import type { OwnInputs } from '#checkpoint';
import { counted } from '#reference/terminal/printable.ts';
import { fileReader, SCHEDULES_FILE } from '../world/schedules-file.ts';
import { checkOf } from './checks.ts';
import type { Cluster } from './cluster.ts';
import { scheduleIn } from './inputs.ts';
import { readLine, type Schedule } from './schedule.ts';

/** All that `play` needs to know about a lab. */
export interface OwnSchedules extends OwnInputs {
  readonly clusters: readonly Cluster[];
  /** The steps with which a play begins. */
  readonly opening: Schedule;
}

/** @param id the id of their check, which no task has. */
export const ownSchedules = (
  clusters: readonly Cluster[],
  id: string,
  opening: string,
): OwnSchedules => ({
  file: SCHEDULES_FILE,
  clusters,
  opening: scheduleIn(clusters, opening),
  check: {
    ...checkOf(clusters, {
      id,
      law: 'Your own schedules break no law',
      points: 0,
      scenes: [],
      hints: [
        'If a line cannot be read, correct it as the verdict says. Otherwise read the trace from the marked line upwards.',
        'Look at the picture of the run. Compare what the nodes have stored before the marked moment.',
        'Find the first message that a node should have ignored, or the first one that it sends too early.',
      ],
    }),
    proves: (count) => `${counted(count, 'run')} of ${SCHEDULES_FILE}`,
  },
  read: fileReader(
    (line) => readLine(clusters, line),
    (lines) => lines,
  ),
});
