/** Follows the third hints word for word. */
import type { Digest, Explain, Name, Trace } from '#given/lab-08-pull-protocol';

// If a counter of the peer is higher: the range from your counter + 1 to its counter. If all counters are equal and
// the fingerprints differ: a filter. In all other cases: nothing.
const requestAfter = ({ held, claimed, fingerprints: [mine, theirs] }: Digest): string => {
  const authors = Object.keys(claimed);
  const ahead = authors.find((author) => claimed[author]! > held[author]!);
  if (ahead) return `${ahead} ${held[ahead]! + 1}..${claimed[ahead]}`;
  const isEqual = authors.every((author) => claimed[author] === held[author]);
  return isEqual && mine !== theirs ? 'filter' : 'nothing';
};

export const trace: Trace = (digests) =>
  Object.fromEntries(Object.entries(digests).map(([letter, each]) => [letter, requestAfter(each)]));

export const explain: Explain = ({ first, second }) => {
  const names = Object.keys(first) as Name[];
  const choices = names.flatMap((lacks) => {
    const [ones, others] = first[lacks].map((position) =>
      names.filter((name) => name !== lacks && first[name].includes(position)),
    );
    return ones!.flatMap((one) => others!.map((other) => ({ has: [one, other], lacks })));
  });
  // Check your choice in the column of the second salt: at least one position of the missing entry must be free
  // there. If it is not, try other entries.
  return choices.find(({ has, lacks }) =>
    second[lacks].some((position) => has.every((name) => !second[name].includes(position))),
  )!;
};
