/** Buttons that a page gives to a drawing, and the choice between two things. */

/** Something that the reader can do now. */
export interface ButtonAction {
  readonly label: string;
  /** For screen readers, where the label alone does not say enough: `Lose ann#1 to cleo`. It begins like the label. */
  readonly name?: string;
  /** The key that does the same, as in `KeyboardEvent.key`. */
  readonly key?: string;
  readonly run: () => void;
  /** It stays in its place, and cannot be chosen now. */
  readonly off?: boolean;
}

/**
 * A button whose place stays the same is the same element, whatever it does next, and one that is off is not
 * disabled: so the focus stays where it is.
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
  /** What is chosen here, for those who do not see it. */
  readonly label: string;
  readonly options: readonly string[];
  readonly chosen: number;
  readonly choose: (chosen: number) => void;
}

/** `Your code | Reference`. */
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
