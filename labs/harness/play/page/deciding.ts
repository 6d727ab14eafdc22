/**
 * A hook of the `play` page for deciding about waiting messages. It tracks which message the keyboard shortcuts apply
 * to, and makes the buttons of each message.
 */
import { useState } from 'preact/hooks';
import { useKeys, type ButtonAction } from '#reference/picture/page/view.tsx';
import { messageOf } from '../decisions.ts';
import { stepFor, type Decision, type Letter } from '../letters.ts';

export type DecisionButton = readonly [decision: Decision, label: string, key: string];

export const DECISIONS: readonly DecisionButton[] = [
  ['pass', 'Deliver', 'd'],
  ['lose', 'Lose', 'x'],
  ['twice', 'Double', '2'],
  ['late', 'Delay', 'l'],
];

interface DecidingOptions {
  readonly waiting: readonly Letter[];
  readonly decisions: readonly DecisionButton[];
  /** The chosen moment. A message that was picked at another one is forgotten. */
  readonly moment: { readonly event: number };
  /** Whether the keyboard shortcuts are available for these messages. */
  readonly hasKeys: boolean;
  /** Takes the step of a decision. Without it, nothing can be decided. */
  readonly take: ((step: string) => void) | undefined;
}

export interface Deciding {
  /** The message that is picked in the tray, or the one at the chosen moment, or else the first that waits. */
  readonly marked: Letter | undefined;
  pick(letter: Letter): void;
  /** Returns the buttons of the message that was sent in this event. */
  actionsOf(event: number): readonly ButtonAction[];
}

export const useDeciding = (options: DecidingOptions): Deciding => {
  const { waiting, decisions, moment, hasKeys, take } = options;
  const [picked, setPicked] = useState<{ readonly of: unknown; readonly event: number }>();
  const wanted = picked?.of === moment ? picked.event : moment.event;
  const marked = waiting.find(({ event }) => event === wanted) ?? waiting[0];
  const pick = ({ event }: Letter): void => setPicked({ of: moment, event });
  const actionsOf = (event: number): readonly ButtonAction[] => {
    const letter = waiting.find((each) => each.event === event);
    if (!letter || !take) return [];
    return decisions.map(([decision, label, key]) => ({
      ...(decision === 'pass'
        ? {
            label: `${label} to ${letter.to}`,
            name: `${label} to ${letter.to}: ${messageOf(letter)}`,
          }
        : { label, name: `${label} ${messageOf(letter)} to ${letter.to}` }),
      ...(hasKeys && letter === marked && { key }),
      run: () => take(stepFor(decision, letter)),
    }));
  };
  useKeys(
    Object.fromEntries(
      (marked && hasKeys ? actionsOf(marked.event) : []).map(
        ({ key, run }) => [key!, run] as const,
      ),
    ),
  );
  return { marked, pick, actionsOf };
};
