/**
 * Which check a breach belongs to. A story about close also has posts and deadlines, and a mistake in those must not
 * cost points twice. So a check also plays controls: the story without the subject of the check. If a control goes
 * wrong too, the mistake belongs to another check.
 */
import type { Finding, Parts } from '#checkpoint';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { KINDS, type BreachKind } from './breach.ts';
import { judgeBy } from './feedback.ts';
import { breachesIn } from './laws.ts';
import { createOf, play, type Event, type Story } from './play.ts';
import { LONG_MS } from './stories.ts';

/** What a check is about. */
export interface Subject {
  /** These always count. */
  readonly own: readonly BreachKind[];
  /** One of these counts if no control shows it, and the first control shows none of them. */
  readonly borrowed: readonly BreachKind[];
  /** The story without the subject, and then any fixed stories of other checks. */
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

/** The breaches that belong to this subject. Beside a second mailbox, that is any which does not show alone. */
export const chargedKinds = (
  { own, borrowed, controls }: Subject,
  story: Story,
  played: Played,
): readonly BreachKind[] => {
  const shown = controls(story).map(
    (each, index) =>
      new Set(breachesIn(each, played.controls[index]!).map(({ diagnosis }) => diagnosis)),
  );
  const isNew = (kind: BreachKind): boolean => !shown.some((kinds) => kinds.has(kind));
  const isWrongAnyway = borrowed.some((kind) => shown[0]?.has(kind));
  return story.beside
    ? Object.values(KINDS).flat().filter(isNew)
    : [...KINDS.fatal, ...own, ...(isWrongAnyway ? [] : borrowed.filter(isNew))];
};

/** The first breach that belongs to this subject. */
export const judgeSubject = (subject: Subject, story: Story, played: Played): Finding | undefined =>
  judgeBy(chargedKinds(subject, story, played))(story, played.events);
