/** Writes the feedback of checks 05.4 and 05.5 of lab 05 (mini-ledger): why a result of `past.balance` is wrong. */
import { TOP, type Finding } from '#checkpoint';
import type { Located } from '#labs/harness/checks/located.ts';
import { takesLinks } from './arguments.ts';
import { callText, type Asked, type Observed, type Wrong } from './asking.ts';
import {
  entryText,
  historyText,
  lineText,
  LINES_MAX,
  pastOf,
  shownEntriesOf,
  type Move,
} from './history.ts';
import { READS_IDS } from './play.ts';

type Words = Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'> & Partial<Located>;

/** If entry number `place` gives dora 10 ** place hours, each digit of her balance says how often an entry counts. */
const byDigits = (moves: readonly Move[], { question, saw }: Wrong): Words | undefined => {
  const hasDigits = moves.every(({ hours, shape }, place) => hours === 10 ** place && !shape);
  if (!hasDigits || question.account !== 'dora' || !/^\d+$/.test(saw)) return undefined;
  const entries = shownEntriesOf(moves);
  const past = pastOf(entries, question.place);
  const { id } = entries[question.place]!;
  for (const [each, other] of entries.entries()) {
    const isRefused = moves[each]!.isRefused === true;
    const times = Number(saw.at(-1 - each) ?? '0');
    if (times === (past.has(each) && !isRefused ? 1 : 0)) continue;
    if (times === 0) {
      return {
        entry: other.id,
        diagnosis: 'misses-an-entry',
        headline: `${other.id} is missing from the causal history of ${id}`,
        because: `${other.id} is an accepted ancestor of ${id}, and the balance lacks its hours`,
      };
    }
    if (!past.has(each)) {
      return {
        entry: other.id,
        diagnosis: 'counts-unseen',
        headline: `${other.id} is counted in the causal history of ${id}, but is not its ancestor`,
        because: 'only the given parents and their ancestors count, whatever else was kept',
      };
    }
    return isRefused
      ? {
          entry: other.id,
          diagnosis: 'refused-counts',
          headline: `${other.id} was refused, and still moves hours`,
          because: `past.keep got ${other.id} with counts = false`,
        }
      : {
          entry: other.id,
          diagnosis: 'counts-twice',
          headline: `${other.id} counts ${times === 2 ? 'twice' : `${times} times`} in the causal history of ${id}`,
          because: 'an ancestor counts once, however many paths lead to it',
        };
  }
  return undefined;
};

/** Explains a wrong balance by listing the lines whose sum is the right balance. */
const byLines = (
  moves: readonly Move[],
  { question: { place, account }, saw, expected }: Wrong,
): Words => {
  const entries = shownEntriesOf(moves);
  const past = pastOf(entries, place);
  const lines = entries.flatMap((entry, each) =>
    past.has(each) && !moves[each]!.isRefused
      ? entry.lines
          .filter((line) => line.account === account)
          .map((line) => ({ id: entry.id, line }))
      : [],
  );
  const listed = lines.map(({ id, line }) => `${lineText(line)} in ${id}`).join(', ');
  const because = `the accepted ancestors have ${
    lines.length > LINES_MAX
      ? `${lines.length} lines of ${account}`
      : listed || `no line of ${account}`
  }; the mistake can be in what keep stores, or in how balance reads it`;
  const lacking = lines.filter(
    ({ line: { debit = 0n, credit = 0n } }) => saw === String(BigInt(expected) - debit + credit),
  );
  if (lacking.length === 1) {
    const headline = `The balance of ${account} lacks a line of ${lacking[0]!.id}`;
    return { entry: lacking[0]!.id, diagnosis: 'misses-a-line', headline, because };
  }
  const headline = `The balance of ${account} in the causal history of ${entries[place]!.id} is wrong`;
  return { diagnosis: 'another-past', headline, because };
};

const wordsOf = ({ moves, isBeside, isHashed }: Asked, wrong: Wrong): Words => {
  const { question, earlier } = wrong;
  if (isBeside && wrong.isRightPlainly) {
    return {
      diagnosis: 'state-outside-create',
      headline: 'Two results of createPast share their state',
      because:
        'the balance is right unless a second past keeps other entries meanwhile; variables outside createPast belong to both',
      place: { file: 'past.ts', symbol: TOP },
    };
  }
  if (isHashed && wrong.isRightPlainly) return READS_IDS;
  if (wrong.isRightAlone) {
    const first = earlier
      ? `past.${callText(moves, earlier.question)}, which returns ${earlier.answer}`
      : 'other calls of past.balance';
    const between =
      earlier && earlier.question.kept < question.kept ? ', then keep for the later entries' : '';
    return {
      diagnosis: 'depends-on-an-earlier-call',
      headline: 'The result of balance depends on an earlier call of balance',
      input: `first ${first}${between}; then past.${callText(moves, question)}`,
      because:
        'the last call alone is right, so balance remembers something that does not hold for these arguments',
    };
  }
  if (wrong.wasRight) {
    return {
      diagnosis: 'past-changes-later',
      headline: `The causal history of ${shownEntriesOf(moves)[question.place]!.id} changes when later entries are kept`,
      because:
        'the same call was right before; later entries are no ancestors, so nothing that keep stores for them may show in it',
      place: { file: 'past.ts', symbol: 'keep' },
    };
  }
  return byDigits(moves, wrong) ?? byLines(moves, wrong);
};

export const askedText = ({ moves, text }: Asked): string =>
  `balance and keep, for ${text ?? historyText(moves)}`;

export const judgePast = (asked: Asked, { emptiedBy, wrong }: Observed): Located | undefined => {
  if (!wrong) return undefined;
  const { moves } = asked;
  const { question, saw, expected } = wrong;
  const call = callText(moves, question);
  const last = shownEntriesOf(moves)[question.kept - 1]!.id;
  const trace = moves.map((_, place) => ({ text: entryText(moves, place) })).slice(-LINES_MAX);
  const input = `past.${call}, after keep for ${question.kept === 1 ? last : `${question.kept} entries up to ${last}`}`;
  return {
    input,
    saw,
    expected,
    call,
    trace,
    ...(emptiedBy ? takesLinks('past.ts', emptiedBy) : wordsOf(asked, wrong)),
  };
};
