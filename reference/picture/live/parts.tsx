/** Small parts that the sections of the live page share. */
import { useState } from 'preact/hooks';

const CLOCK = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });
const DATE = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });

/** A time in the zone and the format of the reader. A time of today has no date. */
export const Time = ({ atMs }: { readonly atMs: number }) => {
  const date = new Date(atMs);
  // An author can sign any number as a time.
  if (Number.isNaN(date.getTime())) return <time>no date</time>;
  const isToday = date.toDateString() === new Date().toDateString();
  return <time dateTime={date.toISOString()}>{(isToday ? CLOCK : DATE).format(date)}</time>;
};

/** A command to type in a terminal, with a button that copies it. */
export const Command = ({ text }: { readonly text: string }) => {
  const [copied, setCopied] = useState({ text: '', words: '' });
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied({ text, words: 'Copied' });
    } catch {
      setCopied({ text, words: 'Not copied' });
    }
  };
  return (
    <div class="command buttons">
      <code>{text}</code>
      <button type="button" aria-live="polite" onClick={() => void copy()}>
        {copied.text === text ? copied.words : 'Copy'}
      </button>
    </div>
  );
};

interface MoreProps {
  /** How many rows the page has, and how many exist. */
  readonly held: number;
  readonly count: number;
  /** How many rows the short list has. */
  readonly few: number;
  readonly isLong: boolean;
  readonly setLong: (isLong: boolean) => void;
  /** The command that prints all rows. */
  readonly command: string | undefined;
}

/** The end of a list: a button that switches between its short and its long form, and the command for the rest. */
export const More = ({ held, count, few, isLong, setLong, command }: MoreProps) =>
  held > few && (
    <div class="more">
      {isLong && count > held && (
        <>
          <p>
            These are {held} of {count.toLocaleString()}.
            {command !== undefined && ' This command lists the others too:'}
          </p>
          {command !== undefined && <Command text={command} />}
        </>
      )}
      <div class="buttons">
        <button type="button" aria-expanded={isLong} onClick={() => setLong(!isLong)}>
          {isLong ? 'Show fewer' : `Show ${held - few} more`}
        </button>
      </div>
    </div>
  );
