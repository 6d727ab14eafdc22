/**
 * Makes the founder's node propose the real spelling of the founding names and currencies, because names in
 * `network.json` have only ASCII characters. The spelling goes into a *notice*: a ruling (a decision of the stewards
 * that can end a dispute) that carries a fact and moves no balance.
 *
 * If there are several stewards, a notice needs votes, and a node signs no vote before it has met a peer. So the
 * founder's node first stores each notice as the `reason` of a dispute that objects to nothing. The dispute reminds the
 * node to propose the notice, and the ruling ends the dispute.
 *
 * A member such as 李 has no name in `network.json`. People vote on that name, so a person has to propose it.
 */
import type { GivenName, NodeCouncil, Ruling, Statement } from '#contracts/certificates.ts';
import type { CouncilLayer } from '#contracts/council.ts';
import type { Currency, Genesis } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type RecordId } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import type { DisputeBody, SignedRecord } from '#contracts/records.ts';
import type { Contests } from '../authoring/contest.ts';

export interface FoundingOptions {
  readonly council: Pick<CouncilLayer, 'self' | 'chain' | 'succession'>;
  readonly genesis: Genesis;
  readonly ledger: Pick<Ledger, 'disputes'>;
  readonly contest: Contests['contest'];
  readonly read: (id: RecordId) => SignedRecord | undefined;
  /** Proposes a decision and votes for it. */
  readonly decide: (decision: Ruling) => Promise<Outcome<RecordId, string>>;
}

export interface Founding extends Pick<NodeCouncil, 'spell'> {
  /** The next notice that this founder filed and that the stewards have not decided. */
  due(): Ruling | undefined;
}

const nameIn = ({ names }: Genesis, account: Did): string | undefined =>
  Object.keys(names).find((name) => names[name] === account);

export const createFounding = (options: FoundingOptions): Founding => {
  const { council, genesis, ledger, contest, decide } = options;
  const { self, chain, succession } = council;
  const topic = ledgerTopic(genesis.currencies[0]!.name);

  const reasonOf = (dispute: RecordId): string =>
    (options.read(dispute)!.body as DisputeBody).reason;

  /**
   * The notice that this node filed as the reason of a dispute, as a ruling that ends the dispute. Undefined if the
   * reason is no notice, or its spelling is already set.
   */
  const noticeFrom = (dispute: RecordId): Ruling | undefined => {
    const reason = reasonOf(dispute);
    const fact = succession.noticeIn({
      kind: 'ruling',
      topic,
      dispute,
      accounts: [],
      reason,
    })?.fact;
    const notice = fact && succession.isRespelling(fact) ? succession.notice(fact) : undefined;
    return notice?.ok ? { ...notice.value, dispute } : undefined;
  };

  /** Whether this node has already filed a dispute with this notice as its reason. */
  const isFiled = ({ reason }: Ruling): boolean =>
    ledger.disputes(topic).some(({ id, filer }) => filer === self && reasonOf(id) === reason);

  /**
   * Proposes a notice if this is the only steward, and otherwise files it as a dispute. Returns how many names the
   * notice contains, because not all of them may fit into one.
   */
  const file = async (statement: Statement) => {
    const notice = succession.notice(statement);
    if (!notice.ok) return notice;
    const isAlone = chain.office.stewards.length === 1;
    if (!isFiled(notice.value)) {
      const signed = await (isAlone ? decide(notice.value) : contest(topic, notice.value.reason));
      if (!signed.ok) return refused('decision_invalid', signed.reason);
    }
    const fact = succession.noticeIn(notice.value)?.fact;
    return accepted(fact && 'names' in fact ? fact.names.length : 0);
  };

  return {
    due: () =>
      ledger
        .disputes(topic)
        .filter(({ filer, state }) => filer === self && state !== 'ruled')
        .map(({ id }) => noticeFrom(id))
        .find((notice) => notice !== undefined),

    async spell({ names, currencies }) {
      const now = succession.genesis();
      const isShown = ({ name }: Currency): boolean =>
        now.currencies.some((each) => each.name === name && each.shown !== undefined);
      for (const currency of currencies.filter((each) => !isShown(each))) {
        const filed = await file({ currency });
        if (!filed.ok) return filed;
      }
      // If a name differs from the one in the founding document, the stewards have already decided it.
      const isNamed = ({ account }: Pick<GivenName, 'account'>): boolean =>
        nameIn(now, account) !== nameIn(genesis, account);
      const missing = names.filter((each) => !isNamed(each));
      // Nodes vote automatically for a notice that only respells names. New names wait until a person proposes them.
      const founders = new Set(Object.values(genesis.names));
      const isAlone = chain.office.stewards.length === 1;
      for (const isFounder of isAlone ? [true, false] : [true]) {
        let rest = missing.filter(({ account }) => founders.has(account) === isFounder);
        while (rest.length > 0) {
          const filed = await file({ names: rest });
          if (!filed.ok) return filed;
          rest = rest.slice(filed.value);
        }
      }
      return accepted(undefined);
    },
  };
};
