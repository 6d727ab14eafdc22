/**
 * The scenes (runs with scripted peers) of check 07.8 of lab 07 (gossip sync). Nodes that are not connected must share
 * no state, and a restarted node must pass on the entries that it has restored.
 */
import { pushesOnlyToCleo } from './pushes.ts';
import { stores, storesWhatCame, type Scene } from './scene.ts';

const APART = { names: ['ann', 'ben'], apart: [['ann', 'ben']] } as const;

export const apartScenes: readonly Scene[] = [
  {
    input: 'ann and ben are not connected. cleo joins both and leaves ann. ben writes',
    world: APART,
    play({ world, peer }) {
      peer('cleo', 'ben').join();
      peer('cleo', 'ann').join().leave();
      for (const step of ['write ben', 'wait 2']) world.play(step);
    },
    expects: pushesOnlyToCleo,
    because: 'each node has its own listeners',
    symbol: 'create',
  },
  {
    input: 'ann and ben are not connected. cleo announces cleo#2 to ben, and then cleo#1 to ann',
    world: APART,
    play({ peer, chain }) {
      const [first, second] = chain('cleo', 2);
      peer('cleo', 'ben').join().announce(second!);
      peer('cleo', 'ann').join().announce(first!);
    },
    expects: stores(['cleo#1'], 'ann'),
    because: 'each node has its own waiting entries',
    symbol: 'create',
  },
  {
    input: 'ann and ben are not connected, and both pull from cleo. Then she answers both',
    world: APART,
    play({ peer, chain }) {
      const cleo = [peer('cleo', 'ann'), peer('cleo', 'ben')];
      const pulls = cleo.map((each) => each.join().digest(1));
      for (const [index, each] of cleo.entries()) each.serve(pulls[index], chain('cleo', 1));
    },
    expects: storesWhatCame,
    because: 'each node has its own open pulls',
    symbol: 'pulled',
  },
  {
    input: 'ann and ben are not connected. ann writes, and restarts from her store. Then they meet',
    world: APART,
    play({ world }) {
      for (const step of ['write ann', 'stop ann', 'start ann', 'meet ann ben', 'wait 30'])
        world.play(step);
    },
    expects: stores(['ann#1']),
    because: 'digests and answers cover the whole log, also the entries that `restore` has added',
    symbol: 'restore',
  },
];
