/** Follows the third hints word for word. */
import type { Debug, Explain, Heard, Trace } from '#given/lab-12-swarm-consensus';

// The votes for a come from the Byzantine members and from the honest members that received a first. The same holds
// for b. Compare both numbers with the quorum.
export const trace: Trace = (swarms) =>
  Object.fromEntries(
    swarms.map(({ name, liars, a, b, votesMin }) => {
      const [hasA, hasB] = [liars + a >= votesMin, liars + b >= votesMin];
      if (hasA && hasB) return [name, 'both'];
      return [name, hasA || hasB ? 'one' : 'none'];
    }),
  );

// Show a to the one agent that may get it, and let it meet the other agent that must decide a. Then do the same with
// b.
export const explain: Explain = ({ a, b }) => [
  `show a ${a[0]}`,
  `meet ${a[0]} ${a[1]}`,
  `show b ${b[0]}`,
  `meet ${b[0]} ${b[1]}`,
];

// Go through the lines, and look at the voter, not at the agent that relays. Note the state of each voter, until one
// has a different state. The answer is this voter, with both lines.
export const debug: Debug = (heard) => {
  const noted = new Map<string, Heard>();
  for (const vote of heard) {
    const first = noted.get(vote.voter) ?? vote;
    if (first.state !== vote.state) return { agent: vote.voter, lines: [first.line, vote.line] };
    noted.set(vote.voter, first);
  }
  throw new Error('nobody equivocates');
};
