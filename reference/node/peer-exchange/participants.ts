/**
 * Decides who may read and write addresses in peer exchange. A replaced or frozen key is excluded, because a thief may
 * have it, and must not learn the members' addresses.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Conflict, Ledger } from '#contracts/ledger.ts';
import { isFrozenBy } from '#reference/layers/shared/freeze.ts';
import type { Read } from '../authoring/links.ts';
import { createMembers } from '../authoring/members.ts';
import { isLedger, type Policies } from '../topics/policies.ts';

export interface ParticipantsOptions {
  readonly council: Pick<CouncilLayer, 'accepted' | 'succession'>;
  readonly ledger: Pick<Ledger, 'conflicts' | 'isSettled'>;
  readonly policies: Pick<Policies, 'all'>;
  readonly read: Read;
}

/** Returns a function that checks whether a key belongs to a member, and is neither replaced nor frozen. */
export const createParticipants = (options: ParticipantsOptions): ((did: Did) => boolean) => {
  const { council, ledger, policies, read } = options;
  const members = createMembers(council);

  const freezes = ({ children }: Conflict): boolean =>
    isFrozenBy({
      records: children.flatMap((id) => read(id) ?? []),
      decided: children.find((id) => ledger.isSettled(id)),
    });

  const isFrozen = (did: Did): boolean =>
    policies
      .all()
      .some(
        ({ topic }) => isLedger(topic) && ledger.conflicts(topic, new Set([did])).some(freezes),
      );

  return (did) => members().has(did) && !isFrozen(did);
};
