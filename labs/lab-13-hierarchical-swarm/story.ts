/**
 * The scenario that `graft` plays for lab 13 (hierarchical swarm). An update spreads among a million agents, in groups
 * that the learner's code makes. One agent in ten has crashed.
 */
import { Fault } from '#contracts/faults.ts';
import { barOf, grouped, percent } from '#reference/commands/swarm/chart.ts';
import { chosenAgents } from '#reference/swarm/engines/draws.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import type { SwarmStory } from '../harness/graft/story.ts';
import { designText } from './curve.ts';
import { functionsOf } from './parts.ts';
import { rankBy } from './given.ts';
import { farPerRoundIn, largestIn, overlayOf, SILENT_SHARE, spread } from './swarm.ts';

const SEED = 1;
/** The number of rounds between two printed lines. */
const ROUNDS_SHOWN = 3;
const BAR_WIDTH = 12;
/** The run is over when nobody new has got the update for this many rounds. */
const QUIET_ROUNDS = 10;
/**
 * The share of correct agents that must get the update. A design that passes 13.5 cuts off far less than the remaining
 * 1 %, even in an unlucky run.
 */
const KNOWING_MIN = 0.99;

/** Makes the scenario for this number of agents. */
export const storyOf = (agents: number): SwarmStory => ({
  async tell(parts, say) {
    const { design, levels } = functionsOf(parts);
    const { size, ambassadors } = design();
    say(`${grouped(agents)} agents, one in ten crashed: ${designText({ size, ambassadors })}`);
    const built = levels(agents, { size, ambassadors }, rankBy(SEED));
    const groupCounts = built.map((groups) => grouped(groups.length));
    say(`groups that your code made, by level: ${groupCounts.join(', ')}`);
    say(`members of the largest group: ${grouped(largestIn(built))}; each has to know all the others`);

    const silent = chosenAgents(agents, SILENT_SHARE * agents, SEED);
    const run = spread(overlayOf(agents, built), { source: 0, silent, seed: SEED });
    let [knowing, lastNews] = [1, 0];
    for (const { round, informed } of run.rounds()) {
      if (informed > knowing) [knowing, lastNews] = [informed, round];
      if (round - lastNews >= QUIET_ROUNDS) break;
      const share = informed / run.correct;
      if (round % ROUNDS_SHOWN > 0 || round > lastNews) continue;
      say(
        `round ${String(round).padStart(2)} ${barOf(share, BAR_WIDTH).padEnd(BAR_WIDTH)} ${percent(share)}`,
      );
    }

    const of = `${grouped(knowing)} of ${grouped(run.correct)} agents`;
    if (knowing < KNOWING_MIN * run.correct) {
      throw new Fault('deadline_exceeded', `only ${of} ever get the update`);
    }
    say(`${of} have the update after ${lastNews} rounds`);
    const far = farPerRoundIn(agents, built) * lastNews;
    say(`an agent made ${far.toFixed(1)} cross-site contacts`);
    say(
      commandsHere(
        `the same without groups: npm run swarm ${agents} liars ${SILENT_SHARE} seed ${SEED}`,
      ),
    );
  },
});

export const swarmStory = storyOf(1_000_000);
