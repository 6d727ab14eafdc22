/**
 * Chooses which members a node dials in peer exchange, and when.
 *
 * Each node puts the members into a random order, and tries to connect to the first `NEIGHBOURS` that answer. A graph
 * in which every node has three random neighbours is almost surely connected. A member that does not answer keeps its
 * position in the order, and is dialled again with backoff. So two groups that formed during a partition find each
 * other afterwards, although each node has enough connections by then.
 *
 * A new address note does not reset the backoff, because its author could then make others dial without a pause. A
 * member whose address has changed dials its own neighbours instead.
 */
import type { Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import { DIALS_PER_MINUTE_MAX, NEIGHBOURS } from '#contracts/peer-exchange.ts';

const MINUTE_MS = 60_000;
/** The pause after the first attempt: as long as a dial can take. It doubles up to a minute. */
const BACKOFF_MS_MIN = 5_000;
/**
 * A connection that lasts this many rounds (of about a second each) resets the backoff. A shorter one proves nothing,
 * because a peer that blocks this node closes the connection at once.
 */
const STABLE_ROUNDS = 5;

export interface NeighboursOptions {
  readonly host: Pick<Host, 'monotonic' | 'random'>;
  /** The other nodes that have published an address note. */
  readonly authors: () => readonly Did[];
  /** The addresses of a member that may be dialled now. */
  readonly addressesOf: (member: Did) => readonly string[];
  /** The peers that are currently connected. */
  readonly peers: () => readonly Did[];
  /** Dials once. Returns false if no dial was made. */
  readonly dial: (address: string, member: Did) => boolean;
}

export interface Neighbours {
  /** Dials at most `NEIGHBOURS` addresses. Call it about once a second. */
  round(): void;
  /** Resets every backoff. Call it when this node's own addresses change, because it may be in another network. */
  reset(): void;
}

interface Member {
  readonly did: Did;
  /** The number of completed attempts. An attempt dials each address of the member, one per round. */
  attempts: number;
  nextAddress: number;
  dueAt: number;
  linkedRounds: number;
}

const UNTRIED = { attempts: 0, nextAddress: 0, dueAt: 0, linkedRounds: 0 };

export const createNeighbours = (options: NeighboursOptions): Neighbours => {
  const { host, authors, addressesOf, peers, dial } = options;
  const order: Member[] = [];
  const known = new Set<Did>();
  /** The times of the dials in the last minute. */
  let dialledAt: number[] = [];

  const addNewAuthors = (): void => {
    for (const did of authors()) {
      if (known.has(did)) continue;
      known.add(did);
      order.splice(Math.floor(host.random() * (order.length + 1)), 0, { did, ...UNTRIED });
    }
  };

  /**
   * The members to dial now, beginning with the one that has been due longest. An untried member is expected to answer,
   * so it counts towards `NEIGHBOURS` like a connected one.
   */
  const dueMembers = (now: number): readonly Member[] => {
    const linked = new Set(peers());
    const due: Member[] = [];
    let expected = 0;
    for (const member of order) {
      if (expected === NEIGHBOURS) break;
      const isLinked = linked.has(member.did);
      member.linkedRounds = isLinked ? member.linkedRounds + 1 : 0;
      if (member.linkedRounds >= STABLE_ROUNDS) Object.assign(member, UNTRIED);
      if ((!isLinked && now < member.dueAt) || addressesOf(member.did).length === 0) continue;
      if (!isLinked) due.push(member);
      if (isLinked || member.attempts === 0) expected += 1;
    }
    return due.sort((left, right) => left.dueAt - right.dueAt);
  };

  const dialNext = (member: Member, now: number): void => {
    const addresses = addressesOf(member.did);
    const address = addresses[member.nextAddress];
    if (address !== undefined && dial(address, member.did)) dialledAt.push(now);
    member.nextAddress += 1;
    if (member.nextAddress < addresses.length) return;
    const pauseMs = Math.min(BACKOFF_MS_MIN * 2 ** member.attempts, MINUTE_MS);
    member.dueAt = now + pauseMs * (1 + host.random() / 4);
    member.attempts += 1;
    member.nextAddress = 0;
  };

  return {
    round() {
      const now = host.monotonic();
      dialledAt = dialledAt.filter((at) => now - at <= MINUTE_MS);
      const dialsMax = Math.min(NEIGHBOURS, DIALS_PER_MINUTE_MAX - dialledAt.length);
      if (dialsMax === 0) return;
      addNewAuthors();
      for (const member of dueMembers(now).slice(0, dialsMax)) dialNext(member, now);
    },
    reset() {
      for (const member of order) Object.assign(member, UNTRIED);
    },
  };
};
