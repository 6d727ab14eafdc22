/** Runs of the labs' world as recordings, for tests of what is drawn from them. */
import type { Play } from '#labs/harness/gossip-world/run.ts';
import { recordingOf } from '#labs/harness/gossip-world/recording.ts';
import { play, type LayersOf } from '#labs/harness/gossip-world/world.ts';
import type { Found, Recording } from '#reference/picture/recording.ts';

/** Plays a schedule. With `layersOf`, on layers that are not the reference's. */
export const recorded = (
  given: Partial<Play> & Pick<Play, 'steps'>,
  layersOf?: LayersOf,
  finding?: Found,
): Recording => {
  const run = play({ names: ['ann', 'ben'], seed: '1', ...given }, layersOf);
  return {
    ...recordingOf(run, given),
    title: 'A test',
    held: 'every node holds every entry',
    ...(finding && { finding }),
  };
};
