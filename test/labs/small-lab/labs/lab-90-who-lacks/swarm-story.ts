/** Many agents, and no node: each asks the next one for what it lacks. */
import type { SwarmStory } from '#labs/harness/graft/story.ts';
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { lacking } from './reference.ts';

const AGENTS = 1_000;
const ANN = 'ann' as Did;

export const swarmStory: SwarmStory = {
  async tell(parts, say) {
    const ask = parts['lacking']!['lacking'] as typeof lacking;
    say(
      `${AGENTS} agents hold the first entries of ann, each one entry more than the agent before it`,
    );
    for (let agent = 0; agent < AGENTS; agent++) {
      const [run] = ask(new Map([[ANN, agent]]), new Map([[ANN, agent + 1]]));
      if (run?.from === agent + 1 && run.to === agent + 1) continue;
      throw new Fault('usage', `agent ${agent} does not ask for entry ${agent + 1}`);
    }
    say('each agent asked for the entry that it lacked');
  },
};
