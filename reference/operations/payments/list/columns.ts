/**
 * Checks the extra columns of a list of payments, which the kit does not use. A date or a remark is harmless. But a
 * column may name another payer or another unit, and ignoring it would silently change a payment. Each cell of such a
 * column must agree with what the node will do.
 */
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { currencyNamed } from '#reference/layers/shared/names/currency.ts';
import { nameOf } from '../../shared/people.ts';
import type { FindMember } from '../payee.ts';
import { datesIn } from './dates.ts';

const headingWith = (words: string): RegExp =>
  new RegExp(`(?<!\\p{L})(?:${words.replaceAll(' ', '|')})s?(?!\\p{L})`, 'u');

const REMARK = headingWith(
  'remark note comment description message approved checked entered bemerkung notiz remarque',
);
const PAYER = headingWith(
  'from payer payor sender debtor buyer paid.?by von zahler absender payeur pagador',
);
const UNIT = headingWith(
  'unit currency currencies ccy uom einheit währung unité devise unidad moneda valuta',
);
/** Headings of columns with dates. Their cells are not read as names, because a member may be called May. */
const DATE = headingWith('date day week month');
/** If a list has a column with one of these headings, its column `from` is the start of a period. */
const END = headingWith('until till bis');
const START = /^(?:from|von)$/;

/** Words that are recognised as units, whatever currencies the network has. */
const OTHER_UNIT =
  /^(?:\p{Sc}|(?:h|hr|hour|min|minute|euro?|dollar|pound|franc)s?|days|usd|gbp|chf)$/iu;
/** Matches the number before or after a unit, as in `0.50 h`. */
const QUANTITY = /^[\d.,:/\s-]+|(?<![\d.,\s])[\d.,\s]+$/g;
/** Matches a time of day, such as `14.30` or `9h`. */
const CLOCK = /^\d\d?(?:\.\d\d|h(?:\d\d)?)$/i;
/** No name of a currency is longer. */
const UNIT_LENGTH_MAX = 32;

export interface Planned {
  readonly payee: Did;
  readonly currency: string;
  /** The line names its currency, and does not take the default. */
  readonly isNamed: boolean;
}

/** Returns why a cell contradicts the payment of its line, or undefined if it does not. */
type Objection = (cell: string, planned: Planned) => string | undefined;

/** Makes one check for each column. Call this once for each request. */
export const createObjections = (
  node: Node,
  columns: readonly string[],
  findMember: FindMember,
): readonly Objection[] => {
  const own = node.council.keysOf(node.did);
  const currencies = node.currencies();
  const codes = new Set(Intl.supportedValuesOf('currency'));
  const currencyIn = (text: string): string | undefined => {
    if (text.length > UNIT_LENGTH_MAX) return undefined;
    const usual = text.replace(/^h(?:rs?)?$/i, 'hours').replace(/^euros?$/i, 'eur');
    const found = [text, usual, `${text}s`].map((each) => currencyNamed(currencies, each));
    return found.find(Boolean)?.name;
  };
  const hasEnd = columns.some((column) => END.test(column));

  return columns.map((column) => {
    // A heading with words of two kinds, such as "note from sender", leaves the decision to its cells.
    const [remark, payer, unit] = [REMARK.test(column), PAYER.test(column), UNIT.test(column)];
    const isPayer = payer && !remark && !(hasEnd && START.test(column));
    const isUnit = unit && !remark;
    const isHarmless = !payer && !unit && (remark || DATE.test(column));
    const headed = (remark ? [] : column.split(/[\s()[\]]+/)).flatMap(
      (word) => currencyNamed(currencies, word)?.name ?? [],
    );

    const isOtherPayer = (cell: string, { payee }: Planned): boolean => {
      const member = isHarmless ? undefined : findMember(cell);
      if (member !== undefined) return !own.includes(member) && (isPayer || member !== payee);
      return isPayer && !CLOCK.test(cell) && datesIn(cell.toLowerCase()).whole.length === 0;
    };

    const isOtherUnit = (cell: string, { currency, isNamed }: Planned): boolean => {
      if (!isNamed && headed.some((each) => each !== currency)) return true;
      const word = isHarmless ? cell : cell.replace(QUANTITY, '');
      if (word === '') return false;
      // A remark or a price may mention a currency, if the line says which one it means.
      const isMention = isHarmless || (word !== cell && !isUnit);
      const named = currencyIn(word);
      if (named !== undefined) return named !== currency && !(isMention && isNamed);
      if (isMention) return false;
      return isUnit || ((OTHER_UNIT.test(cell) || codes.has(cell)) && !findMember(cell));
    };

    return (cell, planned) => {
      const has = (): string => `the column ${asTyped(column)} has ${asTyped(cell)}`;
      if (isOtherPayer(cell, planned)) {
        return `${has()}, but the payer would be ${nameOf(node.did, node.network.genesis)}`;
      }
      return isOtherUnit(cell, planned)
        ? `${has()}, but the currency would be ${planned.currency}`
        : undefined;
    };
  });
};
