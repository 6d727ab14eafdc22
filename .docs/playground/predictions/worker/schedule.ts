/** Plays a chapter's schedule in the world of the labs, with the reference's gossip. */
import { recordingOf } from '../../../../labs/harness/gossip-world/recording.ts';
import type { Play } from '../../../../labs/harness/gossip-world/run.ts';
import { linesOf } from '../../../../labs/harness/gossip-world/describe-event.ts';
import { play } from '../../../../labs/harness/gossip-world/world.ts';
import { report } from './report.ts';

declare const given: Pick<Play, 'names' | 'steps'>;

const run = play({ ...given, seed: 'course' });
// Like the chapter, the text leaves out how the nodes meet.
const first = run.events.findIndex(({ on }) => on === 'step');
for (const { atMs = 0, text } of linesOf(run.events.slice(first))) {
  report({ on: 'print', text: `t=${(atMs / 1_000).toFixed(1)} s  ${text}\n` });
}

export const recording = { ...recordingOf(run), title: given.steps.join(', ') };
