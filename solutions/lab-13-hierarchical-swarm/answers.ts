/** Answers: a question about crashed super-peers, computed. By hand you only mark the groups that are cut off. */
import type { Letter, Swarm, Trace } from '#given/lab-13-hierarchical-swarm';

const LETTERS: readonly Letter[] = ['a', 'b', 'c', 'd', 'e'];

/** A group is cut off if all its super-peers have crashed. */
const darkFor = ({ groups, ambassadors, silent }: Swarm, source: number): readonly Letter[] => {
  const cutOffs = LETTERS.filter((letter) =>
    ambassadors[letter].every((agent) => silent.includes(agent)),
  );
  const start = LETTERS.find((letter) => groups[letter].includes(source))!;
  return cutOffs.includes(start) ? LETTERS.filter((letter) => letter !== start) : cutOffs;
};

export const trace: Trace = (swarm) => ({
  first: darkFor(swarm, swarm.first),
  second: darkFor(swarm, swarm.second),
});
