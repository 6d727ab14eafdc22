/** The types of a breach, which is a violation of a property of the mailbox in lab 03, and the list of its kinds. */
import type { Finding } from '#checkpoint';

/** The kinds of breach, by subject. Each check looks at some of them. */
export const KINDS = {
  /** After one of these the model cannot follow the mailbox, so nothing more is judged. */
  fatal: ['no-answer-to-a-post', 'begins-twice'],
  order: ['no-effects', 'begins-unaccepted', 'never-begins', 'begins-while-busy', 'out-of-order'],
  capacity: ['more-than-the-places', 'full-with-room', 'refuses-when-idle', 'stopped-when-open'],
  answers: [
    'no-answer-after-the-work',
    'another-answer',
    'answers-twice',
    'answers-unposted',
    'stuck-after-a-failure',
  ],
  deadlines: ['too-late', 'gives-up-too-early', 'begins-after-the-answer'],
  close: ['accepts-after-close', 'begins-after-giving-up', 'drops-at-close', 'silent-at-close'],
  /** Only probes (extra tests without points) look at these kinds. */
  practice: ['begins-after-the-deadline', 'sheds-while-busy'],
} as const;

export type BreachKind = (typeof KINDS)[keyof typeof KINDS][number];

/** A violated property, with the texts for its finding. */
export interface Breach extends Pick<Finding, 'headline' | 'saw' | 'expected' | 'because'> {
  readonly diagnosis: BreachKind;
  /** The function of the mailbox to look at. */
  readonly symbol: 'post' | 'done' | 'close' | 'next';
  /** What did not happen, and when it was due. */
  readonly missing?: { readonly atMs: number; readonly text: string };
}

/** A breach with its position in the list of events. */
export interface LocatedBreach extends Breach {
  /** The index of the event that violates the property. For a missing event, it is the first one after the due time. */
  readonly index: number;
  /** The message for which something is missing. */
  readonly message?: number;
}

export const ms = (time: number): string => `${time} ms`;
