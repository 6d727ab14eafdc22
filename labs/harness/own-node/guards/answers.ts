/**
 * The guards of a learner's own node for questions that have one right answer: ids, signatures and access. The
 * learner's layer and the reference both answer. If they differ, the node warns and uses the answer of the reference.
 *
 * The learner's functions get copies, because they might change their arguments.
 */
import { isDeepStrictEqual } from 'node:util';
import type { CreateContent } from '#contracts/content.ts';
import type { Outcome } from '#contracts/outcome.ts';
import type { CreateRecords, Records } from '#contracts/records.ts';
import { BUDGETS, type CreateTrust } from '#contracts/trust.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import type { Culprit, Reporter } from './reporter.ts';

const SHOWN_CHARACTERS = 32;
/** After such a pause, the token bucket of every class is full. */
const REFILL_MS = 1_000;

/** Formats two values as text. Long ones are cut to the place where they begin to differ. */
const excerpts = (...values: readonly [unknown, unknown]): readonly string[] => {
  const [left = '', right = ''] = values.map((value) =>
    typeof value === 'string' ? value : (JSON.stringify(value) ?? 'undefined'),
  );
  let same = 0;
  while (same < left.length && left[same] === right[same]) same += 1;
  const from = Math.max(0, same - SHOWN_CHARACTERS / 2);
  const to = from + SHOWN_CHARACTERS;
  return [left, right].map(
    (text) => `${from > 0 ? '...' : ''}${text.slice(from, to)}${text.length > to ? '...' : ''}`,
  );
};

const compare = (reporter: Reporter, culprit: Culprit, gave: unknown, right: unknown): void => {
  if (isDeepStrictEqual(gave, right)) return;
  const [saw, expected] = excerpts(gave, right);
  if (saw === expected) return;
  reporter.warn(
    culprit,
    `answers ${saw}, and the reference ${expected}; the node uses the reference's answer`,
  );
};

type Answer = Outcome<unknown, string>;
const valueOf = (answer: Answer): unknown => (answer.ok ? answer.value : undefined);
const statusOf = (answer: Answer): string => (answer.ok ? 'accepted' : answer.status);

export const guardContent =
  (create: CreateContent, reporter: Reporter): CreateContent =>
  () => {
    const [own, reference] = [create(), referenceLayers.content()];
    const checked =
      <Input, Right extends Answer>(
        symbol: string,
        askOwn: (input: Input) => Answer,
        ask: (input: Input) => Right,
      ) =>
      (input: Input): Right => {
        const right = ask(input);
        if (!right.ok) return right;
        const gave = askOwn(structuredClone(input));
        compare(reporter, ['content', symbol], valueOf(gave), right.value);
        return right;
      };
    return {
      ...reference,
      canonicalize: checked('canonical', own.canonicalize, reference.canonicalize),
      id: checked('nameOf', own.id, reference.id),
      parseCanonical: checked('read', own.parse, reference.parseCanonical),
    };
  };

export interface GuardedRecords extends Records {
  /**
   * The reference's layer, for use by other guards, because the helpers of lab 06 take milliseconds for a signature.
   */
  readonly reference?: Records;
}

/**
 * Guards the records layer. The reference does the handshake (Hello), because learners choose their own text to sign,
 * and two nodes connect only if they sign the same text.
 */
export const guardRecords =
  (create: CreateRecords, reporter: Reporter): CreateRecords =>
  (options): GuardedRecords => {
    const [own, reference] = [create(options), referenceLayers.records(options)];
    return {
      ...reference,
      reference,
      open(claim) {
        const right = reference.open(claim);
        if (statusOf(right) === 'malformed') return right;
        const gave = own.open(structuredClone(claim));
        compare(reporter, ['records', 'open'], statusOf(gave), statusOf(right));
        return right;
      },
    };
  };

/** The lab allows several rate limits, so the learner's limiter decides until it refuses a member with a full bucket. */
export const guardTrust =
  (create: CreateTrust, reporter: Reporter): CreateTrust =>
  (options) => {
    const own = create({
      ...options,
      accessOf: (topic) => structuredClone(options.accessOf(topic)),
    });
    const reference = referenceLayers.trust(options);
    const lastMessageAt = new Map<string, number>();
    let isLimiterWrong = false;
    const checked =
      (question: 'mayRead' | 'mayPublish'): typeof reference.mayRead =>
      (topic, peer) => {
        const right = reference[question](topic, peer);
        compare(reporter, ['trust', 'classOf'], own.classOf(peer), reference.classOf(peer));
        compare(reporter, ['trust', 'mayEnter'], own[question](topic, peer), right);
        return right;
      };
    return {
      ...reference,
      mayRead: checked('mayRead'),
      mayPublish: checked('mayPublish'),
      attested(record) {
        own.attested(record);
        return reference.attested(record);
      },
      noted(now, peer, deed) {
        own.noted(now, peer, deed);
        reference.noted(now, peer, deed);
      },
      spend(now, peer) {
        const right = reference.spend(now, peer);
        if (isLimiterWrong) return right;
        const gave = own.spend(now, peer);
        if (reference.budget(peer) === BUDGETS.Isolated) return gave;
        isLimiterWrong = !gave && now - (lastMessageAt.get(peer) ?? -Infinity) >= REFILL_MS;
        lastMessageAt.set(peer, now);
        if (!isLimiterWrong) return gave;
        reporter.warn(
          ['trust', 'createLimiter'],
          "refuses a member's first message after a pause; the node now uses the reference's limiter",
        );
        return right;
      },
    };
  };
