/** Simulated nodes whose ledger has many authors, and the digests that arrive on their links. */
import type { Host } from '#contracts/host.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { DigestOnLink } from '#contracts/messages.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { TOPIC, type Cluster } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf } from './clusters.ts';
import { tapped } from './tapped.ts';
import { content, signerOf, write } from './village.ts';

/** The reference layers, except that frames have only the members of the released contract. */
export const withoutDeltas: NodeLayers = {
  ...referenceLayers,
  frames(options) {
    const { deltas: _, ...frames } = referenceLayers.frames(options);
    return frames;
  },
};

/** Returns a function that lets the next `count` authors write one record each, at the node with this index. */
export const createAuthors = (cluster: Cluster, authors: number) => {
  const signers = Array.from({ length: authors }, (_, index) => signerOf(`author ${index}`));
  const tips: SignedRecord[] = [];
  let written = 0;
  return async (index: number, count: number): Promise<void> => {
    const claims = Array.from({ length: count }, () => {
      const author = written++ % authors;
      const wish = { after: tips[author], network: cluster.cooperative.id };
      return asJson((tips[author] = write(signers[author]!, wish)));
    });
    await answerOf(cluster, nodeOf(cluster.places[index]).imported(TOPIC, claims));
  };
};

export interface Arrival {
  /** The index of the receiver. */
  readonly to: number;
  readonly digest: DigestOnLink;
  /** The size of the frame as it travelled, packed or not. */
  readonly bytes: number;
}

/** `hostOf` for a cluster whose frames arrive uncut, and every digest of the ledger that has arrived. */
export const createDigestTap = () => {
  const frames = referenceLayers.frames({ content });
  const arrivals: Arrival[] = [];
  const hostOf = (to: number, host: Host): Host =>
    tapped(host, () => (frame) => {
      for (const read of frames.decoder().push(frame)) {
        if (!read.ok || read.value.type !== 'digest' || read.value.topic !== TOPIC) continue;
        arrivals.push({ to, digest: read.value, bytes: frame.length });
      }
    });
  return { arrivals, hostOf };
};
