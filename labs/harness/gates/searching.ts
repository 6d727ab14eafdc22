/**
 * Extends the gossip of lab 07 (gossip sync) for a node that also has the set reconciliation of lab 08 (pull protocol).
 *
 * The gossip of lab 07 pulls the entries that version vectors show to be missing. Version vectors do not show a fork
 * whose branches have the same length. If a digest reveals such a hidden difference, the peer gets a second pull
 * request, with a Bloom filter.
 */
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { PullResponse } from '#contracts/messages.ts';
import type { Pull } from '#contracts/reconciliation.ts';
import { nonce } from '#given';

/** Wraps a gossip so that it also pulls with Bloom filters. */
export const searching =
  (create: CreateGossip): CreateGossip =>
  (options) => {
    const { topic, reconciliation, random, settings } = options;
    const gossip = create(options);
    const receive = gossip.receive.bind(gossip);
    /** The last pull request with a filter to each peer. */
    const questions = new Map<Did, { readonly pull: Pull; readonly nonce: string }>();

    const salt = (): string =>
      Buffer.from(Array.from({ length: 8 }, () => random() * 256)).toString('base64url');

    const ask = (peer: Did, pull: Pull | undefined): readonly Effect[] => {
      questions.delete(peer);
      if (!pull?.filter) return [];
      const question = { pull, nonce: nonce(random) };
      questions.set(peer, question);
      const maxBytes = settings.pullBytesMax;
      const message = { type: 'pull-request', ...pull, maxBytes, nonce: question.nonce } as const;
      return [{ effect: 'send', peer, message }];
    };

    /**
     * Passes the records to the gossip as if the peer had announced them, because that gossip has not asked for them.
     */
    const take = (now: number, peer: Did, pull: Pull, answer: PullResponse): readonly Effect[] => {
      const { records, done } = answer;
      const effects = receive(now, peer, { type: 'announce', topic, records, ids: [] });
      if (!done) return effects;
      const next = reconciliation.next?.(gossip.knowledge, pull, answer, salt());
      return [...effects, ...ask(peer, next)];
    };

    return Object.assign(gossip, {
      receive: ((now, peer, message) => {
        const question = questions.get(peer);
        if (message.type === 'pull-response' && message.nonce === question?.nonce) {
          return take(now, peer, question.pull, message);
        }
        const effects = receive(now, peer, message);
        if (message.type !== 'digest') return effects;
        const { hidden } = reconciliation.compare(gossip.knowledge, message);
        if (!hidden) return effects;
        const pull = reconciliation.request(gossip.knowledge, message, salt());
        return [...effects, ...ask(peer, pull)];
      }) satisfies typeof gossip.receive,
    });
  };
