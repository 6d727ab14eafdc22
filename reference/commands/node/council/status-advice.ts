/**
 * The advice of `node council status`: which stewards are awaited, and the safest way out of split votes. The
 * stewards' certificates are numbered, and a "number" here is the place of one in that sequence.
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

/** Split votes, and the way out. */
export const splitLines = (council: Status): readonly string[] => {
  const { next, isSteward, undecidable, ordering } = council;
  const { isReopened, reopenedBy } = ordering;
  return [
    ...(undecidable ? [`number ${next} is undecidable: its votes are split`] : []),
    ...(reopenedBy.length > 0
      ? [
          `agreed to reopen number ${next}: ${reopenedBy.join(', ')}${isReopened ? '. That is enough' : ''}`,
        ]
      : []),
    ...(isSteward ? waysOut(council) : []),
  ];
};
