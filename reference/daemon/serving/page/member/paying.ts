/**
 * The steps of a payment on a node's live page: form, review, signing, result.
 *
 * Only a click sends a request to sign. Before that, the tab stores the order. If the answer is lost, or the page is
 * loaded again, it asks the node for a new review of that order, which reports whether the order is paid.
 *
 * Each step begins with a cooldown, because it can put another button under a finger that is about to tap again.
 */
import { useEffect, useRef, useState } from 'preact/hooks';
import { messageOf } from '#contracts/faults.ts';
import { useCooldown, type Cooldown } from '#reference/picture/live/cooldown.ts';
import type { Failure, Order, Post, Review, ReviewAnswer, SignAnswer } from '../messages.ts';

/** An order that the node may have signed, and when the member has sent it. */
export interface Pending {
  readonly review: Review;
  readonly sentAtMs: number;
}

export type Step =
  | { readonly name: 'form' }
  | { readonly name: 'refused'; readonly failure: Failure }
  /** `unpaid` says why an attempt to sign has paid nothing. */
  | { readonly name: 'review'; readonly review: Review; readonly unpaid?: string }
  | { readonly name: 'signing'; readonly review: Review }
  | ({ readonly name: 'unknown'; readonly reason: string } & Pending)
  | { readonly name: 'paid'; readonly review: Review; readonly proof: string }
  | { readonly name: 'duplicate'; readonly review: Review; readonly reason: string };

export interface Paying {
  readonly step: Step;
  /** Whether the buttons do nothing now: the page waits for the answer to a click, or the step has only just begun. */
  readonly isBusy: boolean;
  /** The event handlers for the element that contains all buttons of payments and refunds. */
  readonly handlers: Cooldown['handlers'];
  review(order: Order): void;
  sign(review: Review): void;
  /** Returns to the form. */
  close(): void;
}

/** The prefix of a storage key. The id of the account follows, because another node may get the same port later. */
const KEY = 'murmuration-pending ';
const RETRY_MS = 1_000;
/** After a start, a node may wait 10 s for its peers before it signs. */
const ANSWER_MS_MAX = 25_000;

/** The pending order of this tab, by default of any account. */
export const storedPending = (accountId = ''): Pending | undefined => {
  const key = Object.keys(sessionStorage).find((each) => each.startsWith(KEY + accountId));
  return key === undefined ? undefined : (JSON.parse(sessionStorage.getItem(key)!) as Pending);
};

/** The step after a request that has signed nothing. */
const unsigned = (review: Review, failure: Failure): Step => {
  const { state, reason } = failure;
  if (state === 'refused') return { name: 'refused', failure };
  return state === 'duplicate'
    ? { name: 'duplicate', review, reason }
    : {
        name: 'review',
        review,
        unpaid: `${reason}. The page has not asked it to sign`,
      };
};

/** The step after a new review of a pending order. */
const resolved = ({ review, sentAtMs }: Pending, answer: ReviewAnswer): Step => {
  if (answer.state === 'ready') {
    return { name: 'review', review: answer.review, unpaid: 'the node has not signed it' };
  }
  if (answer.isUnpaid) return { name: 'refused', failure: answer };
  return answer.state === 'duplicate'
    ? { name: 'paid', review: { ...review, warnings: [] }, proof: answer.reason }
    : { name: 'unknown', review, sentAtMs, reason: answer.reason };
};

export const usePaying = (post: Post, accountId: string): Paying => {
  const [step, setStep] = useState((): Step => {
    const pending = storedPending(accountId);
    return pending
      ? { name: 'unknown', ...pending, reason: 'the page was loaded again' }
      : { name: 'form' };
  });
  const [isBusy, setBusy] = useState(false);
  /** A second click can come before the page is drawn again. */
  const isLocked = useRef(false);
  const cooldown = useCooldown();

  const ask = <Answer>(path: string, order: Order): Promise<Answer | Failure> =>
    post<Answer>(path, order, ANSWER_MS_MAX).catch((error: unknown) => ({
      state: 'unknown',
      reason: messageOf(error),
    }));

  const remember = (review: Review): Pending => {
    const pending = { review, sentAtMs: Date.now() };
    sessionStorage.setItem(KEY + accountId, JSON.stringify(pending));
    return pending;
  };

  const go = (next: Step): void => {
    if (next.name !== 'unknown') sessionStorage.removeItem(KEY + accountId);
    // The step `unknown` repeats after each question to the node, and its button must stay usable.
    if (next.name !== 'unknown' || step.name !== 'unknown') cooldown.start();
    setStep(next);
  };

  const runAlone = async (run: () => Promise<Step>): Promise<void> => {
    if (isLocked.current) return;
    isLocked.current = true;
    setBusy(true);
    go(await run());
    setBusy(false);
    isLocked.current = false;
  };

  const review = async (order: Order): Promise<Step> => {
    const answer = await ask<ReviewAnswer>('/review', order);
    return answer.state === 'ready'
      ? { name: 'review', review: answer.review }
      : { name: 'refused', failure: answer };
  };

  const sign = async (shown: Review): Promise<Step> => {
    setStep({ name: 'signing', review: shown });
    remember(shown);
    // A browser reports a refused connection like a lost answer. So a review is sent first: if it fails, this click has
    // certainly paid nothing.
    const probe = await ask<ReviewAnswer>('/review', shown.order);
    if (probe.state !== 'ready') return unsigned(shown, probe);
    if (probe.review.warnings.some((text) => !shown.warnings.includes(text))) {
      return { name: 'review', review: probe.review, unpaid: 'there is a new warning' };
    }

    const pending = remember(probe.review);
    const answer = await ask<SignAnswer>('/sign', probe.review.order);
    if (answer.state === 'paid') {
      const { entry, warnings } = answer;
      return { name: 'paid', review: { ...shown, warnings }, proof: `it is entry ${entry}` };
    }
    return answer.state === 'unknown'
      ? { name: 'unknown', ...pending, reason: answer.reason }
      : unsigned(shown, answer);
  };

  useEffect(() => {
    if (step.name !== 'unknown') return undefined;
    let isOver = false;
    const lookUp = async (): Promise<void> => {
      const answer = await ask<ReviewAnswer>('/review', step.review.order);
      if (!isOver) go(resolved(step, answer));
    };
    const timer = setTimeout(() => void lookUp(), RETRY_MS);
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [step]);

  return {
    step,
    isBusy: isBusy || cooldown.isActive,
    handlers: cooldown.handlers,
    review: (order) => void runAlone(() => review(order)),
    sign: (shown) => void runAlone(() => sign(shown)),
    close: () => void runAlone(async () => ({ name: 'form' })),
  };
};
