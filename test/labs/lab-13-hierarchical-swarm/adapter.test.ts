/** Groups that a learner wrote carry news in the engine of `npm run swarm`, and among many agents in the graft. */
import { describe, expect, it } from 'vitest';
import type { Design } from '#given/lab-13-hierarchical-swarm';
import type { Parts } from '#labs/checkpoint.ts';
import { adapter } from '#labs/lab-13-hierarchical-swarm/adapter.ts';
import { storyOf } from '#labs/lab-13-hierarchical-swarm/story.ts';
import { bulkRun } from '#reference/swarm/engines/bulk.ts';
import { playMessages } from '#reference/swarm/engines/message-engine.ts';
import * as overlay from '#solutions/lab-13-hierarchical-swarm/overlay.ts';

const partsWith = (changes: Parts[string] = {}): Parts => ({ overlay: { ...overlay, ...changes } });

describe('the hierarchy of the functions of a learner', () => {
  const hierarchy = adapter(partsWith()).hierarchy!();
  const options = { groupSize: 10, ambassadors: 2, seed: 3 };

  it('spreads a state among all agents, with bits and with messages', () => {
    const many = hierarchy.overlay({ ...options, agents: 5_000 });
    const run = bulkRun({
      overlay: many,
      fanOut: 1,
      seed: 1,
      source: 4_999,
      silent: Uint32Array.of(),
      roundsMax: 100,
    });
    expect([...run.rounds()].at(-1)!.informed).toBe(5_000);

    const few = hierarchy.overlay({ ...options, agents: 40 });
    const playing = playMessages({
      agents: 40,
      overlay: few,
      fanOut: 1,
      seed: 1,
      rule: 'relayed-votes',
      roundsMax: 100,
    });
    let step = playing.next();
    while (step.done !== true) step = playing.next();
    expect(step.value).toMatchObject({ isLive: true, isSafe: true });
  });

  it('draws other ambassadors for another seed, and the same for the same', () => {
    const [one, same, other] = [3, 3, 4].map((seed) =>
      hierarchy.overlay({ ...options, agents: 1_000, seed }),
    );
    expect(one).toEqual(same);
    expect(one).not.toEqual(other);
  });

  it('says what a function returned that makes no levels', () => {
    const wrong = adapter(partsWith({ levels: () => [[1, 2]] })).hierarchy!();
    expect(() => wrong.overlay({ ...options, agents: 2 })).toThrow(
      'levels must return a list of levels, each a list of groups, and returned [[1,2]]',
    );
  });
});

describe('the story of the graft', () => {
  const told = async (design: Design): Promise<readonly string[]> => {
    const lines: string[] = [];
    await storyOf(100_000).tell(
      partsWith({ design: () => design }),
      (line) => void lines.push(line),
    );
    return lines;
  };

  it('spreads the news among all agents, in lines for a narrow terminal', async () => {
    const lines = await told({ size: 100, ambassadors: 5 });
    expect(lines).toContain('groups that your code made, by level: 1 000, 50, 1');
    expect(lines.join('\n')).toMatch(
      /^\d{2} \d{3} of 90 000 agents have the update after \d+ rounds$/m,
    );
    const rounds = lines.filter((line) => line.startsWith('round'));
    expect(rounds.length).toBeGreaterThan(4);
    expect(rounds.filter((line) => line.length > 40)).toEqual([]);
  });

  it('fails if silent ambassadors keep the news from many', async () => {
    await expect(told({ size: 100, ambassadors: 1 })).rejects.toThrow(
      /^only \d+ \d{3} of 90 000 agents ever get the update$/,
    );
  });
});
