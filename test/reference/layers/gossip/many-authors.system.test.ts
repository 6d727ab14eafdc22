/** More authors than one digest names (CLOCK_COMPONENTS_MAX): nobody is left out, and nobody waits for long. */
import { describe, expect, it } from 'vitest';
import { BATCH_MAX } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import {
  asJson,
  content,
  createVillage,
  HOURS,
  NETWORK,
  signerOf,
  write,
  type Member,
} from '#test/support/village.ts';

const signers = Array.from({ length: 2_000 }, (_, index) => signerOf(`author ${index}`));
const firsts = signers.map((signer) => write(signer));

/** Brings records to one member, as somebody would who is gone again. */
const bring = (member: Member, records: readonly SignedRecord[]): void => {
  const stranger = signerOf('stranger').did;
  for (let start = 0; start < records.length; start += BATCH_MAX) {
    const batch = records.slice(start, start + BATCH_MAX).map(asJson);
    member.hears(stranger, { type: 'announce', topic: HOURS, records: batch, ids: [] });
  }
};

/** Signatures are not the matter here, and cost most of the time. */
const unchecked = createRecords({ content, network: NETWORK, verify: () => true });

describe('a node that comes to a network in which 2 000 members have paid', () => {
  it('has all that they said within two seconds, and what is said next without its announcement', () => {
    const village = createVillage({ names: ['ann', 'ben'], records: unchecked });
    const [ann, ben] = village.members as [Member, Member];
    bring(ann, firsts);
    village.connect(ann, ben);
    village.advance(2_000);
    expect(ben.stored.size).toBe(2_000);

    const next = [3, 1_999].map((index) => write(signers[index]!, { after: firsts[index]! }));
    village.drops = ({ message }) => message.type === 'announce';
    bring(ann, next);
    village.settle();
    village.drops = () => false;
    village.advance(30_000);
    expect(next.map(({ id }) => ben.stored.has(id))).toEqual([true, true]);
  });
});
