/**
 * The panel that explains a recorded run beside its drawing: what is wrong, why, where to look, and the steps that led
 * to it.
 */
import type { ComponentChildren, TargetedKeyboardEvent } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { momentAt } from '../moments.ts';
import type { Recording } from '../recording.ts';
import { capital, laneSentence, stepSentence } from '../sentences.ts';
import { headlineOf, seenIn, toneOf } from './headline.ts';
import { momentsOf } from './moments.ts';
import { History, Logs } from './replicas/overview.tsx';

interface StoryProps {
  readonly recording: Recording;
  readonly at: number;
  readonly choose: (at: number) => void;
  /** Extra content, such as a choice of runs. It is placed above what it changes most: the logs, or else the steps. */
  readonly children?: ComponentChildren;
}

export const Story = ({ recording, at, choose, children }: StoryProps) => {
  const { title, finding, names, replicas } = recording;
  const seen = seenIn(recording);
  return (
    <>
      <p class="of">{title}</p>
      <h1 data-tone={toneOf(recording)}>{headlineOf(recording)}</h1>
      {replicas && children}
      <History {...{ recording, at, choose }} />
      <Logs {...{ recording, at, choose }} />
      {seen !== undefined && <p class="because">Seen: {seen}.</p>}
      {finding?.because !== undefined && <p class="because">{capital(finding.because, names)}.</p>}
      {finding?.where !== undefined && (
        <p class="where">
          Look at <code>{finding.where}</code>
        </p>
      )}
      {!replicas && children}
      <Steps recording={recording} at={at} choose={choose} />
    </>
  );
};

const Steps = ({ recording, at, choose }: Omit<StoryProps, 'children'>) => {
  const { events, names } = recording;
  const { moments } = momentsOf(recording);
  const begun = moments[at]?.steps ?? 0;
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    // The list scrolls, and the page stays where it is.
    const box = list.current;
    const step = box?.querySelector('[aria-current]')?.getBoundingClientRect();
    if (!box || !step) return;
    const { top, bottom } = box.getBoundingClientRect();
    if (step.bottom > bottom) box.scrollTop += step.bottom - bottom + 40;
    if (step.top < top) box.scrollTop += step.top - top - 40;
  }, [begun]);
  // Long runs have thousands of steps: they are drawn again only when another one is chosen.
  const items = useMemo(() => {
    const steps = events.flatMap((event, place) => {
      if (event.on === 'step') return { words: stepSentence(event, names), place };
      return event.on === 'invoke' && recording.cards ? { words: laneSentence(event), place } : [];
    });
    return steps.map(({ words, place }, index) => (
      <li key={place}>
        <button
          type="button"
          tabIndex={index === Math.max(0, begun - 1) ? 0 : -1}
          aria-current={index + 1 === begun ? 'step' : undefined}
          onClick={() => choose(momentAt(moments, place))}
        >
          {words.replace(/\.$/, '')}
        </button>
      </li>
    ));
  }, [recording, begun, choose]);
  if (items.length === 0) return null;
  return (
    <div class="steps">
      <h2>What happens</h2>
      <ol ref={list} onKeyDown={goInside}>
        {items}
      </ol>
    </div>
  );
};

const STRIDES: { readonly [key: string]: number } = {
  ArrowDown: 1,
  ArrowUp: -1,
  Home: -Infinity,
  End: Infinity,
};

/** The list is one stop for the Tab key: inside it, arrow keys choose a step. */
const goInside = (event: TargetedKeyboardEvent<HTMLOListElement>): void => {
  const stride = Object.hasOwn(STRIDES, event.key) ? STRIDES[event.key]! : 0;
  if (stride === 0) return;
  // Elsewhere on the page these keys choose a moment.
  event.preventDefault();
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const here = buttons.findIndex((button) => button === document.activeElement);
  const next = buttons[Math.max(0, Math.min(buttons.length - 1, here + stride))];
  next?.focus();
  next?.click();
};
