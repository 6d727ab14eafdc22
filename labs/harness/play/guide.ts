/**
 * The texts of the `play` page about the current run: what the learner can do next, what the last step has caused, and
 * the list of steps.
 */
import type { Moment, Moments } from '#reference/picture/moments.ts';
import type { Recording } from '#reference/picture/recording.ts';
import { capital } from '#reference/picture/sentences.ts';
import { stepText } from '#labs/harness/gossip-world/describe-step.ts';
import { stepText as raftStepText } from '#labs/harness/raft-world/describe-step.ts';
import { SKIP } from './decisions.ts';
import { lettersOf } from './letters.ts';

const COUNTS = [
  'no message waits',
  'one message waits',
  'two messages wait',
  'three messages wait',
];

/** Describes the current state, without a full stop: `two messages wait`. */
export const situationOf = (recording: Recording): string => {
  const letters = lettersOf(recording);
  const waiting = letters.filter(({ fate }) => fate === 'waits').length;
  if (waiting === 0 && letters.length > 0) return 'a message is on its way';
  return COUNTS[waiting] ?? `${waiting} messages wait`;
};

/** Steps after which nothing has been decided about a message. */
const BEGINS = /^(?:hold|write)/;

export const DECIDE =
  'Decide about a message: deliver, lose, double or delay it. Or do something else first.';

/** One sentence or two about what there is to do in gossip. */
export const guideOf = (recording: Recording): string => {
  const { written, events } = recording;
  const letters = lettersOf(recording);
  const first = letters.find(({ fate }) => fate === 'waits');
  if (first) {
    const entry = first.said.entries[0];
    const isBeginning = events.every((event) => event.on !== 'step' || BEGINS.test(event.step));
    return isBeginning && entry !== undefined
      ? `${first.from} wrote ${entry} and announces it. Deliver a message, or lose it, and see what your nodes do.`
      : DECIDE;
  }
  if (letters.length > 0) return 'The message arrives half a second late. Let time pass.';
  if (Object.keys(written).length === 0) return 'Let a node write an entry.';
  return 'Let time pass, write another entry, cut a connection or stop a node.';
};

/** The most sentences that a screen reader reads out after a step. */
const SPOKEN_MAX = 4;
const SILENT = ['pause', 'quiet', 'end'];

/** The last step, and what followed from it. */
export const newsOf = ({ moments, recording }: Moments): string => {
  const { events, stepStarts } = recording;
  const last =
    stepStarts?.findLast((start) => start < events.length) ??
    events.findLastIndex((event) => event.on === 'step' && event.step !== 'hold');
  const step = events[last];
  if (!step) return '';
  const isNews = ({ kind, event }: Moment): boolean => {
    const happened = events[event];
    if (event < last || SILENT.includes(kind)) return false;
    // The words of the step already say that the message is lost.
    if (kind === 'miss' && step.on === 'step' && step.step.startsWith('lose')) return false;
    return happened?.on !== 'step' || happened.step !== 'hold';
  };
  const news = moments.filter(isNews);
  const more = news.length - SPOKEN_MAX;
  const words = news.slice(0, SPOKEN_MAX).map((moment) => moment.words);
  return [...words, ...(more > 0 ? [`And ${more} more.`] : [])].join(' ');
};

/** Returns the indexes of the steps that had no effect, for example because changed code sends other messages. */
export const skippedIn = ({ events, stepStarts }: Recording): readonly number[] => {
  const steps = events.flatMap((event, at) => (event.on === 'step' ? [{ ...event, at }] : []));
  return steps.flatMap(({ step, at }, place) =>
    step === SKIP ? (stepStarts?.findLastIndex((start) => start <= at) ?? place) : [],
  );
};

/** A row of the list of steps: one step, or two that belong together. */
export interface StepRow {
  readonly place: number;
  readonly count: number;
  readonly text: string;
}

/** @param isVerbatim Whether a row shows its step in the syntax of a schedule, which an answer to a question needs. */
export const stepRows = (
  steps: readonly string[],
  recording: Recording,
  isVerbatim = false,
): readonly StepRow[] => {
  const { names, events, replicas } = recording;
  const skipped = skippedIn(recording);
  const told = events.flatMap((event) => (event.on === 'step' ? [event.words] : []));
  return steps.flatMap((step, place): StepRow[] => {
    // The page adds `hold` itself, and the learner cannot remove it, so it gets no row.
    if (step === 'hold') return [];
    const count = step === 'release' && steps[place + 1] === 'hold' ? 2 : 1;
    if (isVerbatim || recording.cards)
      return [{ place, count, text: skipped.includes(place) ? `${step} (skipped)` : step }];
    return [
      {
        place,
        count,
        text: capital(told[place] ?? (replicas ? raftStepText : stepText)(step), names),
      },
    ];
  });
};
