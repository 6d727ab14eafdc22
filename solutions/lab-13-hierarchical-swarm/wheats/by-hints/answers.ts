/** Follows the third hint word for word. */
import type { Letter, Trace } from '#given/lab-13-hierarchical-swarm';

const LETTERS: readonly Letter[] = ['a', 'b', 'c', 'd', 'e'];

// For each update, ask where it begins. If that group is cut off, the update misses all others. If not, it misses
// only the groups that are cut off.
export const trace: Trace = ({ groups, ambassadors, silent, first, second }) => {
  const isCutOff = (letter: Letter) => ambassadors[letter].every((agent) => silent.includes(agent));
  const missedFrom = (source: number) => {
    const home = LETTERS.find((letter) => groups[letter].includes(source))!;
    return LETTERS.filter((letter) => (isCutOff(home) ? letter !== home : isCutOff(letter)));
  };
  return { first: missedFrom(first), second: missedFrom(second) };
};
