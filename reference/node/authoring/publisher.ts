/**
 * The publisher: signs a record when all own records are known, and answers when it is durable.
 */
import type { HomeStatus } from '#contracts/acknowledged.ts';
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import { accepted, type Outcome } from '#contracts/outcome.ts';
import type { Authored } from './author.ts';
import type { Guard } from './signing-guard.ts';
import type { OwnChain } from './own-chain.ts';
import type { Performer } from '../durable/effect-runner.ts';
import type { PointKeeper } from '../durable/resume-point-writer.ts';

/** Resolves when the record is durable; rejects with a Fault where that cannot be promised any more. */
export type Publish = <Status extends string>(
  topic: Topic,
  sign: () => Outcome<Authored, Status>,
) => Promise<Outcome<RecordId, Status | HomeStatus>>;

export const createPublisher =
  (
    whenOwnChecked: PointKeeper['whenOwnChecked'],
    ownChain: OwnChain,
    guard: Pick<Guard, 'objection'>,
    perform: Performer['perform'],
  ): Publish =>
  (topic, sign) =>
    new Promise((resolve, reject) => {
      const run = (): void => {
        try {
          const objection = guard.objection(topic);
          if (objection) return resolve(objection);
          const outcome = sign();
          if (!outcome.ok) return resolve(outcome);
          const { record, effects } = outcome.value;
          perform(topic, effects, () => resolve(accepted(record.id)), reject);
        } catch (error) {
          // On a timer nobody would catch the error.
          reject(error);
        }
      };
      whenOwnChecked(() => ownChain.whenKnown(topic, run, reject), reject);
    });
