/** All three nodes run the learner's layer: a Hello convinces only nodes that make the same text of it. */
import { story as common, type Story } from '../harness/graft/story.ts';

export const story: Story = {
  everywhere: true,
  async tell(cast) {
    await common.tell(cast);
    cast.say('all three nodes were honest: what an attacker can do is the subject of 06.4 to 06.7');
  },
};
