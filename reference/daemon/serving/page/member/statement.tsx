/** The form on a node's live page that downloads the member's statement as a CSV file. */
import { useState } from 'preact/hooks';
import { messageOf } from '#contracts/faults.ts';
import { counted } from '#reference/terminal/printable.ts';
import type { Post, StatementAnswer, StatementRequest } from '../messages.ts';

/** The node reads the whole ledger for a statement. */
const ANSWER_MS_MAX = 120_000;

const save = (file: string, csv: string): void => {
  const href = URL.createObjectURL(new Blob([csv], { type: 'text/csv' }));
  Object.assign(document.createElement('a'), { href, download: file }).click();
  setTimeout(() => URL.revokeObjectURL(href), ANSWER_MS_MAX);
};

export const Statement = ({ post }: { readonly post: Post }) => {
  const [status, setStatus] = useState('');

  const download = async (fields: FormData): Promise<void> => {
    const [from, to] = [fields.get('from') as string, fields.get('to') as string];
    const request: StatementRequest = { from, to, semicolon: fields.has('semicolon') };
    setStatus('The node makes the statement.');
    const answer = await post<StatementAnswer>('/statement', request, ANSWER_MS_MAX).catch(
      (error: unknown) => ({
        reason: messageOf(error),
      }),
    );
    if ('reason' in answer) return setStatus(`There is no statement: ${answer.reason}`);
    const file = `statement${from && `-from-${from}`}${to && `-to-${to}`}.csv`;
    save(file, answer.csv);
    setStatus(`${file} has ${counted(answer.rows, 'row')}.`);
  };

  return (
    <details class="statement">
      <summary>Download a statement</summary>
      <p class="legend">
        It has your payments in all currencies. Days are in UTC, and are optional.
      </p>
      <form
        class="fields"
        onSubmit={(event) => {
          event.preventDefault();
          void download(new FormData(event.currentTarget));
        }}
      >
        <label>
          From <input name="from" type="date" />
        </label>
        <label>
          To <input name="to" type="date" />
        </label>
        <label class="wide check">
          <input name="semicolon" type="checkbox" /> My spreadsheet writes 10,50 with a comma
        </label>
        <div class="buttons wide">
          <button>Download CSV</button>
        </div>
      </form>
      <p role="status">{status}</p>
    </details>
  );
};
