/** Makes an account statement: the journal as rows for a spreadsheet. `history csv` and the live page both use this. */
import type { Cell } from '#reference/terminal/sheet.ts';
import type { ResultOf } from '../methods.ts';
import { noteOf, signedAt } from '../shared/phrases.ts';
import { unitText } from '../shared/units.ts';

export const STATEMENT_HEADINGS = [
  'date',
  'time (UTC)',
  'account',
  'change',
  'balance',
  'currency',
  'from',
  'to',
  'memo',
  'note',
  'entry',
  'DID',
];

/** A row for each account of an entry, so that the changes of an account add up to its balance. */
export const statementRows = ({
  entries,
  ...unit
}: ResultOf<'ledger.journal'>): readonly (readonly Cell[])[] =>
  entries.flatMap((entry) => {
    const [date = '', time = ''] = signedAt(entry).replace('*', '').split(' ');
    return entry.lines.flatMap(({ name, did, change, balance }) =>
      balance === null
        ? []
        : [
            [
              date,
              time,
              name,
              { amount: change },
              { amount: balance },
              unitText(unit),
              entry.from,
              entry.to,
              entry.memo ?? '',
              // The mark "unconfirmed" is left out, so that every node exports the same sheet.
              noteOf({ ...entry, unconfirmed: false }),
              entry.id,
              did,
            ],
          ],
    );
  });
