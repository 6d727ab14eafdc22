/**
 * The responding side of a pull in gossip: sends a peer the records that it asks for. It keeps no state between
 * requests, and does not change the log.
 */
import type { Effect } from '#contracts/effects.ts';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { PullRequest, PullResponse } from '#contracts/messages.ts';

/** Answers each PullRequest from the log. */
export const createResponder = (
  { topic, reconciliation, read }: GossipOptions,
  log: Knowledge,
) => ({
  /**
   * Sends the records that the peer lacks, ancestors first. A request with an invalid filter gets no records. The
   * caller must have checked that the peer may read the topic, and must have limited `maxBytes`.
   */
  onPullRequest(peer: Did, request: PullRequest): Effect[] {
    const refusal = reconciliation.refusal?.(request);
    const served = reconciliation.serve(log, request, request.maxBytes, read);
    const message: PullResponse = {
      type: 'pull-response',
      topic,
      ...served,
      done: true,
      nonce: request.nonce,
    };
    const response: Effect = { effect: 'send', peer, message };
    if (refusal === undefined) return [response];
    return [{ effect: 'log', event: 'filter_refused', peer, detail: refusal }, response];
  },
});
