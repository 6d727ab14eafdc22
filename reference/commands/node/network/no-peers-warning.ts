/** The warning that `node start` prints once if the node finds no other node, with the likely causes. */
import type { Cancel, Host } from '#contracts/host.ts';
import type { Node } from '#contracts/node.ts';
import { dataWords, type Home } from '#reference/daemon/home/home.ts';

/** Nodes of one network usually find each other within 2 s. */
export const NO_PEERS_WARNING_MS = 15_000;

export interface NoPeersWarningOptions {
  readonly node: Pick<Node, 'watch' | 'peers' | 'foreigners' | 'search'>;
  readonly home: Home;
  readonly after: Host['after'];
  readonly print: (lines: readonly string[]) => void;
}

/**
 * Prints after `NO_PEERS_WARNING_MS`, unless another node was found or mDNS has reported a problem. Returns a function
 * that cancels the wait.
 */
export const warnIfNoPeers = ({ node, home, after, print }: NoPeersWarningOptions): Cancel => {
  let isMet = node.peers().length > 0;
  const unwatch = node.watch(({ event }) => {
    isMet ||= event === 'connected';
  });
  const cancel = after(NO_PEERS_WARNING_MS, () => {
    unwatch();
    // Either nothing is wrong, or the problem was printed already.
    if (isMet || node.foreigners().length > 0 || node.search?.reason !== undefined) return;
    print([
      'no other node found yet',
      '  If one runs nearby, this network may stop multicast, or it keeps its users',
      '  apart, as guest Wi-Fi does. To see what you can do, type in another terminal:',
      `    npm run node peers${dataWords(home)}`,
    ]);
  });
  return () => {
    unwatch();
    cancel();
  };
};
