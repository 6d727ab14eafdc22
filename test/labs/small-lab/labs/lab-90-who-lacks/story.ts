/** A story of its own: everybody runs the learner's layer, and nobody is told an address. */
import type { Story } from '#labs/harness/graft/story.ts';
import { agree, allLinked, pay } from '#reference/commands/local-cluster.ts';

export const story: Story = {
  everywhere: true,
  multicast: true,
  async tell(cast) {
    const { yours, ann, actors, say } = cast;
    await Promise.all(actors.map((actor) => actor.start()));
    await allLinked(actors);
    say('they found each other by mDNS');
    await pay(cast, ann, yours, '10');
    await agree(cast, { yours: '+10.00', ann: '-10.00', sum: '0.00' });
  },
};
