/**
 * The operations with which a user signs a record: payments and other entries, notes, attestations and disputes. Each
 * goes through the publisher (`publisher.ts`).
 */
import { ledgerTopic, TRUST_TOPIC } from '#contracts/identifiers.ts';
import type { AttestStatus, Node, PaymentStatus, PublishStatus } from '#contracts/node.ts';
import type { Attestations } from './attestations.ts';
import type { Author } from './author.ts';
import type { Contests } from './contest.ts';
import type { Publish } from './publisher.ts';

export type Statements = Pick<Node, 'pay' | 'tags' | 'enter' | 'publish' | 'attest' | 'dispute'>;

export interface StatementsOptions {
  readonly author: Pick<Author, 'pay' | 'enter' | 'note' | 'write'>;
  readonly attestations: Pick<Attestations, 'objection' | 'body'>;
  readonly publish: Publish;
  readonly tags: Node['tags'];
  /** Resolves when all earlier commits are durable, and rejects if one has failed. */
  readonly whenDurable: () => Promise<void>;
  readonly dispute: Contests['dispute'];
}

export const createStatements = ({
  author,
  attestations,
  publish,
  tags,
  whenDurable,
  dispute,
}: StatementsOptions): Statements => ({
  pay(payment) {
    const paying = publish<PaymentStatus | 'paid_already'>(ledgerTopic(payment.currency), () => {
      const signed = payment.objection?.() ?? author.pay(payment);
      // Commits keep their order, so the tag is durable first. If its commit fails, so does that of the payment.
      if (signed.ok && payment.tag)
        tags.set(signed.value.record.id, [payment.tag]).catch(() => undefined);
      return signed;
    });
    if (!payment.objection) return paying;
    // `paid_already` refers to an earlier entry, whose commit may still fail. So the refusal waits for that commit.
    return paying.then(async (paid) => {
      if (!paid.ok && paid.status === 'paid_already') await whenDurable();
      return paid;
    });
  },
  tags,
  enter: (currency, body) => publish(ledgerTopic(currency), () => author.enter(currency, body)),
  publish: (topic, text) => publish<PublishStatus>(topic, () => author.note(topic, text)),
  attest: async (subject, score, days) =>
    attestations.objection(subject, score, days) ??
    publish<AttestStatus>(TRUST_TOPIC, () =>
      author.write('icn/trust/1', TRUST_TOPIC, attestations.body(subject, score, days)),
    ),
  dispute,
});
