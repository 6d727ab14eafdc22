/**
 * The scenario that `graft` plays for lab 10 (snapshot), with the learner's code in a real node. The node saves again
 * and again, and is killed with SIGKILL in the middle of a save, once at each call with which the learner's `save`
 * changes the disk. After each restart, it must have every topic that was saved.
 */
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import { Fault } from '#contracts/faults.ts';
import type { Topic } from '#contracts/identifiers.ts';
import { agree, introduce, pad } from '#reference/commands/local-cluster.ts';
import { finding, LayerFault, type Cast, type Story } from '../harness/graft/story.ts';
import { killAt, killedAt } from './killing.ts';

const SAVE: Place = { file: 'store.ts', symbol: 'save' };

/** The limit for a `save` that makes many calls. The node is not killed at the calls beyond it. */
const KILLS_MAX = 12;
const AGREE_MS = 6_000;

const topicsOf = async ({ yours }: Cast): Promise<readonly string[]> =>
  (await yours.ask('gossip.topics')).map(({ topic }) => topic);

/** Opens a topic and saves, possibly under a kill order. Returns the call at which the node was killed, if it was. */
const saveOrDie = async ({ yours }: Cast, topic: Topic): Promise<string | undefined> => {
  const saving = yours.ask('gossip.open', { topic }).then(() => yours.ask('snapshot.save'));
  const failure = await saving.then(
    () => undefined,
    (error: unknown) => error,
  );
  const call = killedAt(yours.home.snapshotPath);
  if (failure !== undefined && call === undefined) throw failure;
  return call;
};

export const story: Story = {
  async tell(cast) {
    const { yours, actors, say } = cast;
    await finding(cast);
    say(chalk.bold('your node saves its topics again and again, and is killed in the middle of a save'));
    const saved: string[] = [];
    let kills = 0;
    while (kills < KILLS_MAX) {
      const topic = `garden:${saved.length + 1}`;
      await saveOrDie(cast, topic);
      saved.push(topic);
      killAt(yours.home.snapshotPath, kills + 1);
      const call = await saveOrDie(cast, `cut:${kills + 1}`);
      if (call === undefined) break;
      kills += 1;
      await yours.kill(); // This call waits for the end of the process.
      await yours.start();
      const found = await topicsOf(cast);
      const lost = saved.find((each) => !found.includes(each));
      if (lost !== undefined) {
        throw new Fault(
          'usage',
          `your node was killed at "${call}", and after the next start the topic ${lost} is gone. It was saved before`,
        );
      }
      const count = saved.length === 1 ? 'its topic is' : `its ${saved.length} topics are`;
      say(`${pad('yours')} killed at "${call}"; after the next start, ${count} there`);
    }
    if (kills === 0) throw new LayerFault('your node saves a new topic, and nothing changes on its disk', 'a write', SAVE);
    const which = kills === KILLS_MAX ? `the first ${kills} calls` : 'each call';
    say(`your node was killed at ${which} with which a save changes the disk`);
    say('the page cache keeps what a killed process has written');
    say('only the simulated disk of checks 10.3 to 10.6 finds a missing fsync');
    await introduce(actors);
    await agree(cast, { yours: '+7.00', ann: '-5.00', ben: '-2.00', sum: '0.00' }, AGREE_MS);
  },
};
