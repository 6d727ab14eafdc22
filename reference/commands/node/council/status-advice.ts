/**
 * The advice of `node council status`: which stewards are awaited, who must upgrade, and the safest way out of split
 * votes. The stewards' certificates are numbered, and a "number" here is the place of one in that sequence.
 */
import type { ResultOf } from '#reference/operations/methods.ts';
import { short } from '#reference/operations/shared/phrases.ts';

type Status = ResultOf<'council.status'>;

const REOPEN = 'npm run node council reopen';

/** Formats a choice of names: `bob and carol`, `bob or carol`, `2 of bob, carol, dan`. */
const someAmong = (names: readonly string[], needed: number): string => {
  if (needed >= names.length) return names.join(' and ');
  return needed <= 1 ? names.join(' or ') : `${needed} of ${names.join(', ')}`;
};

/** Whose vote, and whose node, the council waits for. */
export const awaitedLines = (council: Status): readonly string[] => {
  const { quorum, open, next, waitsFor, ordering, undecidable } = council;
  if (ordering.mode === 'direct') {
    const needed = quorum - Math.max(0, ...open.map(({ votes }) => votes.length));
    return waitsFor.length > 0 && !undecidable && !ordering.needsReopening
      ? [`number ${next} waits for the vote of ${someAmong(waitsFor, needed)}`]
      : [];
  }
  const lines = open.flatMap(({ id, votes, isRefused }) => {
    const needed = quorum - votes.length;
    if (isRefused && (needed > 0 || !ordering.awaited)) {
      return `${short(id)} would elect an old key, so it waits until the replacement is certified or withdrawn`;
    }
    if (needed <= 0) return [];
    const others = waitsFor.filter((name) => !votes.includes(name));
    return others.length >= needed
      ? `${short(id)} waits for the vote of ${someAmong(others, needed)}`
      : `${short(id)} waits until number ${next} is decided`;
  });
  const { awaited } = ordering;
  if (!awaited || undecidable) return lines;
  const whom = someAmong(awaited.stewards, awaited.needed);
  return [
    ...lines,
    `number ${next} has enough votes, and waits for the ${awaited.needed > 1 ? 'nodes' : 'node'} of ${whom} to run and be linked`,
  ];
};

const naming = (names: readonly string[], line: (whom: string) => string): readonly string[] =>
  names.length > 0 ? [line(names.join(', '))] : [];

/** Who cannot see which proposals. The version of a `silent` steward is unknown. */
const hiddenLines = (
  { quorum, open, suspended, ordering }: Status,
  silent: readonly string[],
): readonly string[] => {
  const unaware = ({ hiddenFrom = [] }: { readonly hiddenFrom?: readonly string[] }) => hiddenFrom;
  const hidden = [...open.filter(({ votes }) => votes.length < quorum), ...suspended].filter(
    (each) => unaware(each).length > 0,
  );
  const stewards = [...new Set(hidden.flatMap(unaware))];
  const ids = hidden.map(({ id }) => short(id)).join(', ');
  const [is, it] = hidden.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const must = stewards.some((name) => silent.includes(name)) ? 'may have to' : 'must';
  const repeatable = ordering.proposesDirectly && ordering.earlier.length > 0 ? hidden : suspended;
  return [
    ...naming(
      stewards,
      (whom) =>
        `${ids} ${is} hidden from earlier versions, so ${whom} ${must} upgrade to see ${it}`,
    ),
    ...repeatable.map(
      ({ id, gist }) => `to decide ${short(id)} without an upgrade, propose it again: ${gist}`,
    ),
  ];
};

/** Which stewards may run an earlier version, and what they cannot see or do. */
export const versionLines = (council: Status): readonly string[] => {
  const { ordering, quorum, withdrawn } = council;
  const { mode, unannounced, earlier, withoutWithdrawals, needsReopening } = ordering;
  if (needsReopening) {
    return naming(
      unannounced,
      (whom) => `may run an earlier version, which cannot reopen: ${whom}`,
    );
  }
  const silent = unannounced.filter((name) => !earlier.includes(name));
  return [
    ...hiddenLines(council, silent),
    ...(withdrawn.some(({ isRecent }) => isRecent)
      ? naming(
          withoutWithdrawals,
          (whom) =>
            `earlier versions show a withdrawn proposal as open, so ${whom} may have to upgrade`,
        )
      : []),
    ...(mode === 'direct'
      ? naming(
          unannounced,
          (whom) =>
            `may run an earlier version: ${whom}. So each steward has only one vote for a number, and two proposals can split the votes. That ends when ${quorum} stewards have upgraded`,
        )
      : [
          ...naming(
            earlier,
            (whom) => `on an earlier version, with only one vote for a number: ${whom}`,
          ),
          ...naming(silent, (whom) => `not heard from: ${whom}`),
        ]),
  ];
};

/**
 * What to type if binding votes block the next number. If a vote can still decide it, that is advised, and not a
 * reopening.
 */
const waysOut = ({ next, stewards, undecidable, ordering }: Status): readonly string[] => {
  const { completable, isBlocked, needsReopening, isReopened, reopenedBy } = ordering;
  if (!needsReopening) {
    return (isBlocked ? completable : []).map(
      ({ proposal, stewards: free, needed }) =>
        `earlier votes hold up number ${next}. ${someAmong(free, needed)} can decide it with: npm run node council vote ${short(proposal)}`,
    );
  }
  // A steward who demanded that more stewards agree to reopen than have done so is still bound by the first vote.
  if (isReopened) {
    return [
      `earlier votes still block number ${next}. Every steward types: ${REOPEN} quorum ${reopenedBy.length}`,
    ];
  }
  if (reopenedBy.length > 0) {
    const others = stewards.filter((name) => !reopenedBy.includes(name));
    return [`not agreed yet: ${others.join(', ')}. To agree: ${REOPEN}`];
  }
  const wayOut = `the way out, for every steward: ${REOPEN}`;
  return undecidable ? [wayOut] : [`earlier votes block number ${next}`, wayOut];
};

/**
 * Names the stewards who voted for a withdrawn proposal. A direct vote is binding at once, so they can vote for nothing
 * else in this number.
 */
const wastedVotes = ({ next, withdrawn, ordering }: Status): readonly string[] =>
  withdrawn.flatMap(({ id }) => {
    const tied = ordering.awaited ? [] : ordering.tied;
    const voters = tied.filter(({ proposal }) => proposal === id).map(({ steward }) => steward);
    return naming(
      voters,
      (whom) =>
        `${whom} voted for the withdrawn ${short(id)}, and can vote for nothing else in number ${next}. If the others are too few, they can accept it after all: npm run node council vote ${short(id)} anyway`,
    );
  });

/** Split votes, and the way out. */
export const splitLines = (council: Status): readonly string[] => {
  const { next, isSteward, undecidable, ordering } = council;
  const { isReopened, reopenedBy } = ordering;
  return [
    ...(undecidable ? [`number ${next} is undecidable: its votes are split`] : []),
    ...naming(
      reopenedBy,
      (whom) => `agreed to reopen number ${next}: ${whom}${isReopened ? '. That is enough' : ''}`,
    ),
    ...(isSteward ? [...wastedVotes(council), ...waysOut(council)] : []),
  ];
};
