/**
 * Decides which check of lab 03 (mailbox) a breach (a violated property) belongs to. A story (a test scenario) about
 * `close` also has posts and deadlines, and a mistake in those must not cost points twice. So a check also runs
 * controls: the same story without the feature that the check tests. If a control fails too, and another check reports
 * that, the story is left out.
 */
import type { Cause, FailedInput, Finding, Parts } from '#checkpoint';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { KINDS, type BreachKind } from './breach.ts';
import { judgeBy } from './feedback.ts';
import { breachesIn } from './laws.ts';
import { createOf, play, type Event, type Story } from './play.ts';
import { LONG_MS } from './stories.ts';

/**
 * The kinds of breach that always count in each check. Only a check earlier in this list can be the cause of a failure.
 */
const OWN: { readonly [id: string]: readonly BreachKind[] } = {
  '03.1': ['no-effects', 'begins-unaccepted', 'never-begins', 'refuses-when-idle'],
  '03.2': ['never-begins', 'begins-while-busy', 'out-of-order'],
  '03.4': [...KINDS.answers, 'never-begins'],
  '03.3': [...KINDS.capacity, 'never-begins'],
  '03.5': KINDS.deadlines,
  '03.6': KINDS.close,
  '03.7': ['refuses-when-idle'],
};

/** After these breaches the mailbox goes on as usual, so they explain no breach of another kind. */
const CONTAINED: readonly BreachKind[] = ['no-effects', 'out-of-order', 'another-answer'];

/** The feature that a check tests, and how to tell its breaches from those of other checks. */
export interface Subject {
  readonly id: string;
  /**
   * Further kinds of breach. Each counts unless a control shows it too, or the first control shows a breach that can
   * lead to it.
   */
  readonly borrowed: readonly BreachKind[];
  /** Returns the controls: first the story without the tested feature, and then any fixed stories of other checks. */
  readonly controls: (story: Story) => readonly Story[];
}

/** The events of a story, and those of each of its controls. */
export interface Played {
  readonly events: readonly Event[];
  readonly controls: readonly (readonly Event[])[];
}

/** The control in which every message is done long before its deadline. */
export const withoutTimeouts = (story: Story): Story => ({
  ...story,
  patienceMs: Math.max(LONG_MS, 1_000 * story.patienceMs),
  calls: story.calls.map((call) => ({ ...call, workMs: call.workMs ?? 30 * story.patienceMs })),
});

/** Each run gets a new copy of the code, so that state outside `create` shows only beside a second mailbox. */
export const playWithControls = (
  { controls }: Subject,
  load: () => Parts,
  story: Story,
): Played => ({
  events: play(createOf(load()), story),
  controls: quietly(() => controls(story).map((each) => play(createOf(load()), each))),
});

/** The kinds of breach in each control. */
const shownBy = ({ controls }: Subject, story: Story, played: Played): readonly BreachKind[][] =>
  controls(story).map((each, index) =>
    breachesIn(each, played.controls[index]!).map(({ diagnosis }) => diagnosis),
  );

/**
 * Whether the mailbox refuses every post. It would then satisfy most properties without being tested. Stories with few
 * slots are exempt, because they are an edge case of 03.3.
 */
const acceptsNothing = ({ placesMax }: Story, { events, controls }: Played): boolean =>
  placesMax >= 4 &&
  [events, ...controls].every((run) =>
    run.every((event) => event.on === 'post' && event.answer !== 'accepted'),
  );

/**
 * Returns the kinds of breach that count for this check. With a second mailbox, these are all kinds that do not occur
 * without it.
 */
export const chargedKinds = (
  subject: Subject,
  story: Story,
  played: Played,
): readonly BreachKind[] => {
  if (acceptsNothing(story, played))
    return [...KINDS.fatal, ...OWN[subject.id]!, 'refuses-when-idle'];
  const { id, borrowed } = subject;
  const shown = shownBy(subject, story, played);
  const isNew = (kind: BreachKind): boolean => !shown.some((kinds) => kinds.includes(kind));
  const isDerailed = shown[0]?.some((kind) => borrowed.includes(kind) && !CONTAINED.includes(kind));
  return story.beside
    ? Object.values(KINDS).flat().filter(isNew)
    : [...KINDS.fatal, ...OWN[id]!, ...(isDerailed ? [] : borrowed.filter(isNew))];
};

/** The first breach that belongs to this subject, or else the first that a control explains. */
export const judgeSubject = (subject: Subject, story: Story, played: Played): Finding | undefined =>
  judgeBy(chargedKinds(subject, story, played), story.isLenient ? [] : subject.borrowed)(
    story,
    played.events,
  );

/** The checks that report what the controls show, if that explains the failure. */
export const causesOf = (
  subject: Subject,
  { input, observation, finding }: FailedInput<Story, Played>,
): readonly Cause<Story>[] => {
  if (!observation || !subject.borrowed.includes(finding?.diagnosis as BreachKind)) return [];
  if (judgeBy(chargedKinds(subject, input, observation))(input, observation.events)) return [];
  const shown = shownBy(subject, input, observation).flat();
  const ids = Object.keys(OWN);
  return ids.slice(0, ids.indexOf(subject.id)).map((check) => ({
    check,
    // A small mistake can show in every story, so no story would be left to pass. The same story, judged leniently,
    // then confirms that the check's own property holds.
    control: { ...input, isLenient: true },
    isSame: (theirs) =>
      shown.some((kind) => kind === theirs.finding?.diagnosis || OWN[check]!.includes(kind)),
  }));
};
