/** What can be wrong with a mailbox, and the form in which a law reports it. */
import type { Finding } from '#checkpoint';

/** The kinds of breach, by subject. Each check looks at some of them, and reports the kind as its diagnosis. */
export const KINDS = {
  form: ['no-effects', 'no-answer-to-a-post'],
  order: ['begins-unaccepted', 'begins-twice', 'never-begins', 'begins-while-busy', 'out-of-order'],
  capacity: ['more-than-the-places', 'full-with-room', 'refuses-when-idle'],
  answers: ['no-answer-after-the-work', 'another-answer', 'answers-twice', 'stuck-after-a-failure'],
  deadlines: [
    'too-late',
    'gives-up-too-early',
    'begins-after-the-answer',
    'begins-after-the-deadline',
  ],
  close: ['accepts-after-close', 'begins-after-giving-up', 'drops-at-close', 'silent-at-close'],
} as const;

export type BreachKind = (typeof KINDS)[keyof typeof KINDS][number];

/** A broken law, in the words of a finding. */
export interface Breach extends Pick<Finding, 'headline' | 'saw' | 'expected' | 'because'> {
  readonly kind: BreachKind;
  /** The function of the mailbox to look at. */
  readonly symbol: 'post' | 'done' | 'close' | 'next';
  /** What did not happen, and when it was due. */
  readonly missing?: { readonly atMs: number; readonly text: string };
}

/** A breach with its position in the list of events. */
export interface LocatedBreach extends Breach {
  /** The event that breaks the law. For something missing, it is the first event after the time when that was due. */
  readonly index: number;
}

export const ms = (time: number): string => `${time} ms`;
