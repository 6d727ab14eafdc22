/** Two controls for pages with drawings: a row of buttons for actions, and a switch between options. */

/** Something that the reader can do now. */
export interface ButtonAction {
  readonly label: string;
  /** The name for screen readers, if the label alone is not enough: `Lose ann#1 to cleo`. It begins like the label. */
  readonly name?: string;
  /** The key that does the same, as in `KeyboardEvent.key`. */
  readonly key?: string;
  readonly run: () => void;
  /** Whether the action is unavailable at present. Its button stays in place. */
  readonly off?: boolean;
}

/**
 * A row of buttons that keeps the keyboard focus. The button at each position stays the same element when its action
 * changes, and one that is `off` does not get the attribute `disabled`.
 */
export const Buttons = ({ actions }: { readonly actions: readonly ButtonAction[] }) => (
  <div class="buttons">
    {actions.map(({ label, name, key, run, off = false }, place) => (
      <button
        type="button"
        key={place}
        aria-label={name}
        aria-keyshortcuts={key?.toUpperCase()}
        aria-disabled={off || undefined}
        onClick={off ? undefined : run}
      >
        {label}
        {key !== undefined && <kbd aria-hidden="true">{key.toUpperCase()}</kbd>}
      </button>
    ))}
  </div>
);

interface ChoiceProps {
  /** The name of the choice, for screen readers. */
  readonly label: string;
  readonly options: readonly string[];
  readonly chosen: number;
  readonly choose: (chosen: number) => void;
}

/** A switch between options, such as `Your code | Reference`. */
export const Choice = ({ label, options, chosen, choose }: ChoiceProps) => (
  <div class="choice" role="group" aria-label={label}>
    {options.map((option, place) => (
      <button
        type="button"
        key={place}
        aria-pressed={place === chosen}
        onClick={() => choose(place)}
      >
        {option}
      </button>
    ))}
  </div>
);
