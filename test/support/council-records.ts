/** Records of the council as a core is given them: ids and signatures were checked before. */
import type { CouncilLayer, CouncilLayerOptions } from '#contracts/council.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create } from '#reference/layers/council/council.ts';
import { create as createSwarm } from '#reference/layers/swarm/swarm.ts';
import { createHash } from 'node:crypto';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import type { Did, NetworkId, RecordId } from '#contracts/identifiers.ts';
import type { RecordBodies, RecordKind, SignedRecord } from '#contracts/records.ts';

/** The same words of one author have the same id, unless `salt` tells them apart. */
export const councilRecord = <Kind extends RecordKind>(
  kind: Kind,
  author: Did,
  body: RecordBodies[Kind],
  salt = 0,
): SignedRecord<Kind> => ({
  kind,
  network: '' as NetworkId,
  topic: COUNCIL_TOPIC,
  author,
  sequence: 1,
  previous: null,
  parents: [],
  timestamp: 0,
  body,
  id: createHash('sha256')
    .update(JSON.stringify([author, body, salt]))
    .digest('hex') as RecordId,
  signature: '',
});

/** A council over a ledger that knows nothing but its genesis. */
export const councilOver = (
  options: Pick<CouncilLayerOptions, 'self' | 'genesis' | 'ledger'> & Partial<CouncilLayerOptions>,
): CouncilLayer =>
  create({
    content: createContent(),
    swarm: createSwarm(),
    isDid: (text) => text.startsWith('did:key:'),
    history: () => [],
    ...options,
  });
