/** The answers, computed: they must be right for every learner. */
import type { Clock, Explain, Name, Trace } from '#given/lab-08-pull-protocol';

const higher = (claimed: Clock, held: Clock): readonly string[] =>
  Object.keys(claimed).filter((author) => claimed[author]! > held[author]!);

export const trace: Trace = (digests) =>
  Object.fromEntries(
    Object.entries(digests).map(([letter, { held, claimed, fingerprints }]) => {
      const [author] = higher(claimed, held);
      if (author !== undefined) {
        return [letter, `${author} ${held[author]! + 1}..${claimed[author]!}`];
      }
      const isHidden = fingerprints[0] !== fingerprints[1] && higher(held, claimed).length === 0;
      return [letter, isHidden ? 'filter' : 'nothing'];
    }),
  );

/** Two entries that cover both positions of a third one, but only with the first salt. */
export const explain: Explain = ({ first, second }) => {
  const names = Object.keys(first) as Name[];
  for (const lacks of names) {
    const others = names.filter((name) => name !== lacks);
    for (const one of others) {
      for (const other of others) {
        const isHidden = (places: typeof first): boolean =>
          places[lacks].every((place) => [...places[one], ...places[other]].includes(place));
        if (isHidden(first) && !isHidden(second)) return { has: [one, other], lacks };
      }
    }
  }
  return { has: [], lacks: 'ann' };
};
