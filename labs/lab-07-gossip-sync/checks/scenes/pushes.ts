/**
 * The scenes (runs with scripted peers) of check 07.5 of lab 07 (gossip sync). They test entries that are imported from
 * a file, and which peers get a push.
 */
import type { Goal } from '#checkpoint';
import { listText } from '#labs/harness/gossip-world/describe-event.ts';
import type { WorldRun } from '#labs/harness/gossip-world/run.ts';
import { announces, sentByBen, stores, type Expectation, type Scene } from './scene.ts';

const LISTENERS = 20;
const FAN_OUT_MAX = 10;

const pushedTo = (run: WorldRun): readonly string[] => [
  ...new Set(sentByBen(run, 'announce').map(({ to }) => to)),
];

/** ben has pushed to cleo, his one remaining listener. */
export const pushesOnlyToCleo: Expectation = (run) => {
  const peers = listText(pushedTo(run));
  if (peers === 'cleo') return undefined;
  return {
    diagnosis: 'pushes-to-who-left',
    headline: 'After a peer has left, ben does not push to the listeners that remain',
    saw: `ben announces ben#1 to ${peers === 'nothing' ? 'nobody' : peers}`,
    expected: 'ben announces ben#1 to cleo, and to nobody else',
  };
};

export const pushScenes: readonly Scene[] = [
  {
    input: 'ben has no listener, and imports cleo#1 from a file',
    play: ({ world, chain }) => world.import('ben', chain('cleo', 1)),
    expects: stores(['cleo#1']),
    because: 'an entry from a file enters like any other, although `from` is `self`',
    symbol: 'take',
  },
  {
    input: 'dora joins ben, and he imports cleo#1 from a file',
    play({ world, peer, chain }) {
      peer('dora').join();
      world.import('ben', chain('cleo', 1));
      world.play('wait 2');
    },
    expects: (run) =>
      sentByBen(run, 'digest').some(({ said }) => said.clock?.['cleo'] === 1)
        ? undefined
        : announces('cleo#1')(run),
    because: 'the listeners learn of an entry from a file too, by a push or by a digest',
    symbol: 'announce',
  },
  {
    input: 'ben has lost his store. cleo announces ben#1 to him',
    play: ({ peer, entry }) => peer('cleo').join().announce(entry('ben')),
    expects: stores(['ben#1']),
    because: 'an entry is new if the node lacks it, whoever its author is',
    symbol: 'open',
  },
  {
    input: 'dora and cleo join ben, dora leaves, ben writes',
    play({ world, peer }) {
      const dora = peer('dora').join();
      peer('cleo').join();
      dora.leave();
      world.play('write ben');
      world.play('wait 2');
    },
    expects: pushesOnlyToCleo,
    because: '`left` removes this one peer from the listeners',
    symbol: 'left',
  },
  {
    input: 'cleo joins ben. dora, who has never joined, leaves. ben writes',
    play({ world, peer }) {
      peer('cleo').join();
      const dora = peer('dora');
      dora.announce();
      dora.leave();
      world.play('write ben');
      world.play('wait 2');
    },
    expects: pushesOnlyToCleo,
    because: '`left` is also called for a peer that is no listener, and then removes nobody',
    symbol: 'left',
  },
  {
    input:
      'cleo and dora join ben. cleo announces ann#1 and cleo#1, which are concurrent, in one message',
    play({ world, peer, entry }) {
      peer('dora').join();
      peer('cleo').join().announce(entry('ann'), entry('cleo'));
      world.play('wait 2');
    },
    expects: (run) => stores(['ann#1', 'cleo#1'])(run) ?? announces('ann#1', 'cleo#1')(run),
    because: 'every new entry of a message enters the log, and is announced',
    symbol: 'take',
  },
  {
    input: `${LISTENERS} peers join ben, and ben writes`,
    play({ world, peer }) {
      for (let count = 1; count <= LISTENERS; count++) peer(`peer${count}`).join();
      world.play('write ben');
      world.play('wait 2');
    },
    expects: announces('ben#1'),
    because: 'a new entry is announced at once, however many listeners there are',
    symbol: 'announce',
  },
];

/** The goal of 07.5, in the run of its last scene: the cost of a push does not grow with the network. */
export const fanOut = (run: WorldRun): Goal => {
  const { length } = pushedTo(run);
  return {
    isMet: length <= FAN_OUT_MAX,
    text: `a push goes to at most ${FAN_OUT_MAX} of ${LISTENERS} listeners; this code sends it to ${length}`,
  };
};
