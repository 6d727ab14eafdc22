/**
 * The section "All as text" on the page of a run, for readers who cannot see the drawing, and for copying. Its content
 * is rendered when it is opened.
 */
import { useState } from 'preact/hooks';
import { mermaidOf } from '../mermaid.ts';
import type { Recording } from '../recording.ts';
import { spanned } from '../sentences.ts';
import { textOf } from '../text.ts';
import { momentsOf } from './moments.ts';

interface TextProps {
  readonly recording: Recording;
}

export const Text = ({
  recording,
  isPrinted,
}: TextProps & {
  /** Whether the page is being printed. The section is then open, because nobody can open it on paper. */
  readonly isPrinted: boolean;
}) => {
  const [isOpened, setOpen] = useState(false);
  const isOpen = isOpened || isPrinted;
  return (
    <details
      class="text"
      open={isOpen}
      onToggle={({ currentTarget }) => !isPrinted && setOpen(currentTarget.open)}
    >
      <summary>All as text</summary>
      {isOpen && <Words recording={recording} />}
    </details>
  );
};

const Words = ({ recording }: TextProps) => {
  const [state, setState] = useState('');
  const copy = async (name: string, text: string): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setState(`${name} is copied.`);
    } catch {
      setState('This browser does not let the page copy. Select the lines below.');
    }
  };
  const { moments, bad } = momentsOf(recording);
  return (
    <>
      <div class="buttons">
        <button type="button" onClick={() => void copy('The text', textOf(recording))}>
          Copy text
        </button>
        <button type="button" onClick={() => void copy('The diagram', mermaidOf(recording))}>
          Copy for Mermaid
        </button>
      </div>
      <p role="status">{state}</p>
      <ol>
        {moments.map(({ words, atMs }, place) => (
          <li key={place} data-wrong={place === bad || undefined}>
            <small>{spanned(atMs)}</small> {words}
          </li>
        ))}
      </ol>
    </>
  );
};
