/**
 * Writes the feedback for a wrong verdict in lab 05 (mini-ledger). It explains the verdict by the numbers behind the
 * right one, or by a wrong or missing call of `past.keep`.
 */
import type { Finding, TraceLine } from '#checkpoint';
import type { Verdict } from '#given/lab-05-mini-ledger';
import type { Located, Location } from '#labs/harness/checks/located.ts';
import { balancesOf } from '../reference/ledger.ts';
import { takesLinks } from './arguments.ts';
import {
  clipped,
  entryText,
  hoursText,
  LIMIT,
  pastOf,
  shownEntriesOf,
  verdictsOf,
  type Move,
} from './history.ts';
import type { Step } from './play.ts';

type Words = Pick<Finding, 'diagnosis' | 'headline' | 'because'>;

const rowsText = (rows: Step['decided']): string =>
  `[${rows.map((row) => row.join(' ')).join(', ')}]`;

const atAdd = (moves: readonly Move[], { place }: Step): Pick<Finding, 'call' | 'place'> => ({
  call: `add(${shownEntriesOf(moves)[place]!.id})`,
  place: { file: 'ledger.ts', symbol: 'add' },
});

/** Reports the first call of `add` that did not return a list of decisions. Only the steps in `among` are searched. */
export const noList = (
  moves: readonly Move[],
  steps: readonly Step[],
  input: string,
  among = steps,
): Located | undefined => {
  const step = among.find(({ returned }) => returned !== undefined);
  return (
    step && {
      step: steps.indexOf(step),
      entry: shownEntriesOf(moves)[step.place]!.id,
      diagnosis: 'returns-no-list',
      headline: `${atAdd(moves, step).call} returned ${step.returned}`,
      input,
      saw: step.returned!,
      expected: 'a list of ids and verdicts, or [] for nothing',
      because: 'add returns what was decided now, also if that is nothing',
      ...atAdd(moves, step),
    }
  );
};

/** The first call of `add` whose list a later call has changed. */
export const reusedList = (
  moves: readonly Move[],
  steps: readonly Step[],
  input: string,
): Finding | undefined => {
  const step = steps.find(
    ({ decided, decidedAtEnd = decided }) => rowsText(decidedAtEnd) !== rowsText(decided),
  );
  return (
    step && {
      diagnosis: 'result-changes-later',
      headline: `A later call changes the list that ${atAdd(moves, step).call} has returned`,
      input,
      saw: `${rowsText(step.decidedAtEnd!)}, when all entries have come`,
      expected: `${rowsText(step.decided)}, as before`,
      because: 'a caller may keep the list, so each call of add returns a list of its own',
      ...atAdd(moves, step),
    }
  );
};

/** The feedback for a `verdictOf` that changes the ledger. */
export const ASKING_CHANGES: Words & Pick<Finding, 'place'> = {
  diagnosis: 'asking-changes-the-ledger',
  headline: 'A call of verdictOf changes the ledger',
  because:
    'the run is right if only add is called; an author may ask verdictOf about an entry, and add it later or never',
  place: { file: 'ledger.ts', symbol: 'verdictOf' },
};

/** Returns the author's balance before an entry, from the accepted entries of its causal history. */
export const knownTo = (
  moves: readonly Move[],
  verdicts: readonly Verdict[],
  place: number,
): bigint => {
  const entries = shownEntriesOf(moves);
  const accepted = [...pastOf(entries, place)].filter((each) => verdicts[each] === 'accepted');
  const balances = balancesOf(accepted.map((each) => entries[each]!));
  return balances.get(entries[place]!.author) ?? 0n;
};

/** Explains a wrong verdict by the numbers behind the right one. */
export const wordsOfVerdict = (
  moves: readonly Move[],
  place: number,
  saw: string,
): Words & Pick<Finding, 'saw' | 'expected'> => {
  const verdicts = verdictsOf(moves);
  const { id, author } = shownEntriesOf(moves)[place]!;
  const { limit = LIMIT } = moves[place]!;
  const changes = balancesOf([shownEntriesOf(moves)[place]!]);
  const cost = -(changes.get(author) ?? 0n);
  const expected = verdicts[place]!;
  const known = knownTo(moves, verdicts, place);
  const said = { saw: `${id} ${saw}`, expected: `${id} ${expected}` };
  if (expected === 'unbalanced' || expected === 'unauthorised') {
    const [victim, loss = 0n] =
      [...changes].find(([name, sum]) => name !== author && sum < 0n) ?? [];
    return {
      ...said,
      diagnosis: 'forgets-the-lines',
      headline: `The lines of ${id} are wrong, and its verdict is ${saw}`,
      because:
        expected === 'unauthorised'
          ? `${victim} would lose ${hoursText(-loss)} without having signed, and this verdict comes before over_limit`
          : 'its debits and credits differ, and this verdict comes before all others',
    };
  }
  const because = `in the causal history of ${id}, ${author} has ${known}; ${known} - ${cost} = ${known - cost}, and limitOf(${id}) is ${limit}`;
  return expected === 'over_limit'
    ? {
        ...said,
        diagnosis: 'accepts-too-much',
        headline: `${id} is ${saw}, and ${author} goes over the limit`,
        because,
      }
    : {
        ...said,
        diagnosis: 'refuses-too-much',
        headline: `${id} is ${saw === 'over_limit' ? 'refused' : saw}, and ${author} stays within the limit`,
        because,
      };
};

/**
 * Looks in these steps for the cause of a wrong verdict: parents that were removed from a list, or an ancestor that
 * `past.keep` did not get with the right `counts`.
 */
export const misfiled = (
  moves: readonly Move[],
  place: number,
  steps: readonly Step[],
): (Words & Location) | undefined => {
  const { emptiedBy } = steps.at(-1)!;
  if (emptiedBy) return takesLinks('ledger.ts', emptiedBy);
  const entries = shownEntriesOf(moves);
  const verdicts = verdictsOf(moves);
  const told = new Map(steps.flatMap(({ kept }) => kept));
  for (const each of [...pastOf(entries, place)].sort((left, right) => left - right)) {
    const { id } = entries[each]!;
    const right = String(verdicts[each] === 'accepted');
    if (told.get(id) === right) continue;
    return told.has(id)
      ? {
          cause: id,
          diagnosis: 'kept-with-the-wrong-word',
          headline: `${id} is ${verdicts[each]}, and past.keep got counts = ${told.get(id)}`,
          because: `past.balance is right only if past.keep(${id}, ${right}) was called`,
        }
      : {
          cause: id,
          diagnosis: 'not-kept',
          headline: `${id} has its verdict, and past.keep did not get it in time`,
          because:
            'past.balance needs every ancestor, also a refused one; past.keep takes an entry after its parents',
        };
  }
  return undefined;
};

/** The history up to an entry. Entries outside its causal history are marked. */
export const traceTo = (
  moves: readonly Move[],
  place: number,
  last: TraceLine,
): readonly TraceLine[] => {
  const entries = shownEntriesOf(moves);
  const past = pastOf(entries, place);
  const verdicts = verdictsOf(moves);
  return clipped(
    moves.slice(0, place + 1).map((_, each): TraceLine => {
      if (each === place) return last;
      const text = entryText(moves, each);
      if (!past.has(each)) return { text: `${text} (not an ancestor of ${entries[place]!.id})` };
      return { text: verdicts[each] === 'accepted' ? text : `${text} (${verdicts[each]})` };
    }),
  );
};
