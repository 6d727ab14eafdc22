/** Finds out whether a key belongs to a member, from the certificates and the ledgers that this node holds. */
import type { CouncilLayer } from '#contracts/council.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Conflict, Ledger } from '#contracts/ledger.ts';
import type { Node } from '#contracts/node.ts';
import { isFrozenBy } from '#reference/layers/shared/freeze.ts';
import type { Read } from '../authoring/links.ts';
import type { Policies } from '../topics/policies.ts';

export interface MembershipOptions {
  readonly council: Pick<CouncilLayer, 'succession'>;
  readonly ledger: Pick<Ledger, 'conflicts' | 'isSettled'>;
  readonly policies: Pick<Policies, 'of'>;
  readonly read: Read;
}

export const createMembership = (options: MembershipOptions): Node['membership'] => {
  const { ledger, policies, read } = options;
  const { succession } = options.council;

  const freezes = ({ children }: Conflict): boolean =>
    isFrozenBy({
      records: children.flatMap((id) => read(id) ?? []),
      decided: children.find((id) => ledger.isSettled(id)),
    });

  const isFrozen = (did: Did): boolean =>
    succession.genesis().currencies.some(({ name }) => {
      const topic = ledgerTopic(name);
      return policies.of(topic) && ledger.conflicts(topic, new Set([did])).some(freezes);
    });

  return (did) => {
    if (succession.members().has(did)) return isFrozen(did) ? 'frozen' : 'member';
    return succession.successorOf(did) === undefined ? 'unadmitted' : 'replaced';
  };
};
