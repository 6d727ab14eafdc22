/**
 * The publisher: waits for records of this node's key that the store may lack, signs the next record, and resolves when
 * that record is durable.
 *
 * The steps are joined by callbacks. An `await` would let other work run between the last check and the signature.
 */
import type { HomeStatus } from '#contracts/acknowledged.ts';
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import { accepted, type Outcome } from '#contracts/outcome.ts';
import type { Authored } from './author.ts';
import type { SigningGuard } from './signing-guard.ts';
import type { OwnChain } from './own-chain.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import type { ResumePointWriter } from '../durable/resume-point-writer.ts';

/**
 * Calls `sign` when the node may sign, and commits the record. Resolves with the id when the record is durable, or with
 * a refusal. Rejects with a Fault if the store fails or the node stops.
 */
export type Publish = <Status extends string>(
  topic: Topic,
  sign: () => Outcome<Authored, Status>,
) => Promise<Outcome<RecordId, Status | HomeStatus>>;

export interface PublisherOptions {
  readonly whenOwnChecked: ResumePointWriter['whenOwnChecked'];
  readonly ownChain: Pick<OwnChain, 'whenKnown'>;
  readonly guard: Pick<SigningGuard, 'objection'>;
  readonly perform: EffectRunner['perform'];
}

type Reject = (error: unknown) => void;

export const createPublisher = (options: PublisherOptions): Publish => {
  const { whenOwnChecked, ownChain, guard, perform } = options;

  const publish: Publish = (topic, sign) =>
    new Promise((resolve, reject) => {
      afterOwnRecordsAreKnown(topic, () => signAndCommit(topic, sign, resolve, reject), reject);
    });

  /** Waits until this node's records in the store are checked, and then gives peers time to send missing ones. */
  const afterOwnRecordsAreKnown = (topic: Topic, run: () => void, reject: Reject): void =>
    whenOwnChecked(() => ownChain.whenKnown(topic, run, reject), reject);

  const signAndCommit = <Status extends string>(
    topic: Topic,
    sign: () => Outcome<Authored, Status>,
    resolve: (outcome: Outcome<RecordId, Status | HomeStatus>) => void,
    reject: Reject,
  ): void => {
    try {
      const signed = guard.objection(topic) ?? sign();
      if (!signed.ok) return resolve(signed);
      const { record, effects } = signed.value;
      perform(topic, effects, () => resolve(accepted(record.id)), reject);
    } catch (error) {
      // This may run on a timer, where nobody would catch the error.
      reject(error);
    }
  };

  return publish;
};
