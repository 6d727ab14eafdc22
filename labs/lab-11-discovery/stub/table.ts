/**
 * The table of a node: which peers announce themselves on the local
 * network, and where.
 *
 * Each row is a `Claim`: an advertised address, which nobody has
 * verified. The node dials the addresses in the table, and only the
 * handshake shows who answers. The comments say what must hold, not how
 * to get there.
 *
 * Keep no state outside the table. The checks call these functions for
 * many tables in turn, each with its own clock.
 */
import { todo } from '#checkpoint';
import {
  PEERS_MAX,
  hostOf,
  type Claim,
  type Sighting,
  type Table,
} from '#given/lab-11-discovery';

/**
 * 11.1 Returns the claims that have not expired. A claim expires at the
 * moment `untilMs`. `table` does not change.
 */
export const current = (table: Table, now: number): Table => {
  return todo('11.1');
};

/**
 * 11.2 and 11.7 The eviction policy for one peer, which has four slots
 * ("places") for addresses. Returns the claims to keep after the peer
 * was announced at a new address, `fresh`. `known` has the unexpired
 * claims of this peer, and can be empty. Your `take` calls this
 * function only if none of them has the address of `fresh`.
 *
 * At most one of these addresses is true, and nothing in a claim says
 * which one. Each address that you keep can waste a dial. Each one that
 * you drop can be the true one. Which ones you keep is your decision:
 * at least one, and at most four, each unchanged. `hostOf` gives the
 * host in an address.
 *
 * A move and spoofing by one other host hide a peer for at most 120 s.
 * The attacker can come first, and chooses ports and TTLs.
 */
export const places = (known: Table, fresh: Claim): Table => {
  return todo('11.2');
};

/**
 * Handles one received announcement, and returns the new table. The
 * node has read the packet, and has left out its own announcements.
 * Anybody on the local network can send them, with any DID, as often as
 * they like. `table` itself does not change, nor does any claim in it.
 *
 * 11.2 An announced peer is in the table, with each address once. The
 * claims of other peers stay as they are.
 *
 * 11.3 A goodbye, whose TTL is 0, ends this address of this peer at
 * once, and no other.
 *
 * 11.4 An address lasts as long as its newest announcement says,
 * counted from `now`, and at most a day.
 *
 * 11.5 A table has room for `PEERS_MAX` peers, and a new peer evicts
 * none. A peer that is in a full table can still refresh its address,
 * and leave.
 *
 * 11.6 An expired address takes no slot. It is good practice to leave
 * it out of the new table. Call `current` for this, so that a slip
 * there costs only the points of 11.1.
 *
 * 11.7 A peer has at most four addresses. Ask `places` which ones stay.
 *
 * 11.8 Two peers can have the same host, and even the same address.
 */
export const take = (
  table: Table,
  now: number,
  announcement: Sighting,
): Table => {
  return todo('11.2');
};
