/**
 * Simulates the honest people of a council run, who give commands to their nodes: they file disputes, propose, approve,
 * withdraw and reopen.
 *
 * A node may be down, or refuse a command for a while. So a person has _wishes_ (decisions to propose or approve), and
 * checks regularly whether one of them needs a command now. A person approves a decision once, and again only after the
 * stewards have changed.
 */
import { type CouncilView, type Decision } from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import { BASELINE_DEFAULT, CAP_DEFAULT } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { givenName } from '#reference/layers/council/names.ts';
import { noticeOf } from '#reference/layers/council/notices.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import type { Cluster, NodePlace } from '../cluster.ts';
import { CURRENCY, grantFor, keyOf, TOPIC } from '../founding.ts';
import type { Matter } from '../nemesis/plan.ts';
import type { Audit } from './audit.ts';

export interface PeopleOptions {
  readonly cluster: Cluster;
  readonly content: Content;
  readonly audit: Audit;
  /** The nodes that vote like an earlier version now. */
  readonly earlier: ReadonlySet<number>;
}

/** A matter of the plan. Its decision is known when the first proposer has worked it out. */
export interface Business {
  readonly matter: Matter;
  decision?: Decision | undefined;
}

/** A decision, and the people whose nodes have confirmed their yes in one epoch. */
export interface Approved {
  readonly decision: Decision;
  readonly epoch: number;
  readonly stewards: Set<Did>;
}

export interface People {
  /** A person wants to propose and approve a decision, or only to approve it. */
  wish(node: number, business: Business, role: 'proposer' | 'approver'): void;
  /** A person wants to withdraw what she has proposed. */
  withdraw(node: number, business: Business): void;
  /** A person wants to dispute a payment. */
  dispute(node: number): void;
  /** From now on, a person agrees to reopen whenever the node allows it, and demands that all stewards agree. */
  reopen(node: number): void;
  /** From now on, proposers only approve what they have proposed so far. */
  stopProposing(): void;
  /** Each person gives at most one command. */
  act(): void;
  /** Whether a running node has not answered a command. */
  isBusy(): boolean;
  approved(): readonly Approved[];
}

interface Wish {
  readonly business: Business;
  mayPropose: boolean;
  /** The epoch in which the node has confirmed the yes. */
  approvedIn?: number | undefined;
}

interface Person {
  readonly place: NodePlace;
  wishes: readonly Wish[];
  /** What she wants to withdraw. */
  readonly regrets: Set<Business>;
  wantsDispute: boolean;
  wantsReopening: boolean;
  /** Wishes take turns, so that one that is refused does not hold up the others. */
  turn: number;
}

type Command = Promise<unknown> | undefined;

const DISPUTE_REASON = 'the work was not done';

/** The decision about a matter, as this node would propose it now. Undefined if there is nothing to decide. */
const decisionOn = (
  matter: Matter,
  node: Node,
  { cluster, content }: PeopleOptions,
): Decision | undefined => {
  switch (matter.kind) {
    case 'grant': {
      const grant = { ...grantFor(cluster.honest[0]!.did), cap: CAP_DEFAULT + matter.serial };
      return { kind: 'grant', grants: [grant] };
    }
    case 'ruling': {
      const open = node
        .disputes(TOPIC)
        .find(
          ({ dispute, record: { body } }) =>
            dispute.state !== 'ruled' && 'reason' in body && body.reason === DISPUTE_REASON,
        );
      const amount = String(matter.serial);
      const accounts = [
        { account: cluster.honest[0]!.did, debit: amount },
        { account: cluster.honest[1]!.did, credit: amount },
      ];
      return (
        open && {
          kind: 'ruling',
          topic: TOPIC,
          dispute: open.dispute.id,
          accounts,
          reason: 'a refund',
        }
      );
    }
    case 'checkpoint': {
      const checkpoint = node.council.checkpoint([]);
      return checkpoint.ok ? checkpoint.value : undefined;
    }
    case 'member': {
      const { did: account } = keyOf('new member', matter.serial);
      const names = [{ ...givenName({ account, name: `member${matter.serial}` }) }];
      const credit = { currency: CURRENCY, baseline: BASELINE_DEFAULT, cap: CAP_DEFAULT };
      return noticeOf(content, TOPIC, account, { names, credit });
    }
    case 'replace': {
      const replaces = cluster.places[matter.old]!.did;
      const key =
        matter.by === undefined ? keyOf('new key', matter.old) : cluster.places[matter.by]!;
      return noticeOf(content, TOPIC, replaces, { replaces, account: key.did });
    }
    case 'stewards': {
      const stewards = matter.places.map((index) => cluster.places[index]!.did);
      return { kind: 'stewards', stewards, quorum: quorumOf(stewards.length).votesMin };
    }
  }
};

export const createPeople = (options: PeopleOptions): People => {
  const { cluster, audit, earlier } = options;
  const people = cluster.honest.map((place): Person => ({
    place,
    wishes: [],
    regrets: new Set(),
    wantsDispute: false,
    wantsReopening: false,
    turn: 0,
  }));
  const approved = new Map<string, Approved>();
  /** The nodes that have not answered a command for a person or a wish. After a crash, a person has another node. */
  const unanswered = new Map<Person | Wish, Node>();

  const ask = (about: Person | Wish, node: Node, command: Command): boolean => {
    if (!command) return false;
    unanswered.set(about, node);
    const answered = (): void => {
      if (unanswered.get(about) === node) unanswered.delete(about);
    };
    // A rejection means that the store has failed. The person tries again after the restart.
    void command.then(answered, answered);
    return true;
  };

  const confirm = (wish: Wish, steward: Did, decision: Decision, epoch: number): void => {
    const key = `${epoch} ${audit.keyOf(decision)}`;
    const stewards = (approved.get(key)?.stewards ?? new Set<Did>()).add(steward);
    approved.set(key, { decision, epoch, stewards });
    wish.approvedIn = epoch;
  };

  const pursue = (wish: Wish, node: Node, view: CouncilView, isDirect: boolean): Command => {
    const { business } = wish;
    const { epoch } = view.office;
    const key = business.decision && audit.keyOf(business.decision);
    const isEqual = (decision: Decision): boolean => audit.keyOf(decision) === key;
    if (node.council.certificates().some(({ proposal }) => isEqual(proposal.body.decision))) {
      wish.approvedIn = Infinity;
      return undefined;
    }
    const withdrawn = key === undefined ? undefined : audit.withdrawn.get(key);
    if (withdrawn && audit.holdsWithdrawal(node.did, withdrawn)) {
      // The person has not noticed. Her node must refuse this yes, so the audit does not count it.
      wish.approvedIn = Infinity;
      return node.council.vote(withdrawn);
    }
    const open = view.open.find(({ record }) => isEqual(record.body.decision));
    if (open) {
      const {
        id,
        body: { decision },
      } = open.record;
      audit.approved(node.did, decision, epoch);
      return node.council.vote(id).then((voted) => {
        const wasGiven =
          !voted.ok && voted.status === 'already_voted' && open.voters.includes(node.did);
        // A direct vote ends with its number, so the person says yes again later.
        if (isDirect && view.office.stewards.length > 1) return;
        if (voted.ok || wasGiven) confirm(wish, node.did, decision, epoch);
      });
    }
    if (!wish.mayPropose) return undefined;
    if (!business.decision || business.matter.kind === 'checkpoint') {
      business.decision = decisionOn(business.matter, node, options);
    }
    if (!business.decision) return undefined;
    return node.council.propose(business.decision);
  };

  const dispute = (person: Person, node: Node): Command => {
    const [row] = person.wantsDispute ? node.history(TOPIC, node.did) : [];
    if (!row) return undefined;
    person.wantsDispute = false;
    return node.dispute(TOPIC, row.record.id, DISPUTE_REASON);
  };

  const withdraw = ({ regrets }: Person, node: Node): Command => {
    for (const business of regrets) {
      const key = business.decision && audit.keyOf(business.decision);
      const own = node.council
        .view()
        .open.find(
          ({ record }) => record.author === node.did && audit.keyOf(record.body.decision) === key,
        );
      if (!own) continue;
      regrets.delete(business);
      return node.council.withdraw(own.record.id);
    }
    return undefined;
  };

  const reopen = ({ place, wantsReopening }: Person, node: Node): Command => {
    if (!wantsReopening || earlier.has(place.index)) return undefined;
    const { isSteward, office, ordering } = node.council.view();
    const isAllowed = isSteward && (ordering.isBlocked || ordering.reopenedBy.length > 0);
    if (!isAllowed || ordering.reopenedBy.includes(node.did)) return undefined;
    return node.council.reopen(office.stewards.length);
  };

  const pursueNext = (person: Person, node: Node): void => {
    const { epoch } = audit.offices.at(-1)!;
    const wishes = person.wishes.filter(
      (wish) => (wish.approvedIn ?? -1) < epoch && unanswered.get(wish) !== node,
    );
    if (wishes.length === 0) return;
    const view = node.council.view();
    if (!view.isSteward) return;
    const isDirect = view.ordering.mode === 'direct' || earlier.has(person.place.index);
    for (let tried = 0; tried < wishes.length; tried++) {
      const wish = wishes[person.turn++ % wishes.length]!;
      if (wish.approvedIn === view.office.epoch) continue;
      // An approval may wait seconds for its certificate. Meanwhile the person goes on with other wishes.
      const about = isDirect ? person : wish;
      if (ask(about, node, pursue(wish, node, view, isDirect))) return;
    }
  };

  const act = (person: Person): void => {
    const { node, failed } = person.place;
    if (!node || failed || node === unanswered.get(person)) return;
    const command = dispute(person, node) ?? withdraw(person, node) ?? reopen(person, node);
    if (!ask(person, node, command)) pursueNext(person, node);
  };

  return {
    wish(node, business, role) {
      const person = people[node]!;
      person.wishes = [...person.wishes, { business, mayPropose: role === 'proposer' }];
    },
    dispute: (node) => void (people[node]!.wantsDispute = true),
    withdraw: (node, business) => void people[node]!.regrets.add(business),
    reopen: (node) => void (people[node]!.wantsReopening = true),
    stopProposing() {
      for (const wish of people.flatMap(({ wishes }) => wishes)) wish.mayPropose = false;
    },
    act: () => people.forEach(act),
    isBusy: () =>
      [...unanswered.values()].some((node) => people.some(({ place }) => place.node === node)),
    approved: () => [...approved.values()],
  };
};
