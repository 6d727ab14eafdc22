/** The scenes of 07.5: duplicates, files, and who gets a push. */
import type { Goal } from '#checkpoint';
import { listText } from '#labs/harness/gossip-world/describe-event.ts';
import { namedIn, type WorldRun } from '#labs/harness/gossip-world/run.ts';
import { counts, sentByBen, stores, type Expectation, type Scene } from './scene.ts';

const LISTENERS = 20;
const FAN_OUT_MAX = 10;

const pushedTo = (run: WorldRun): readonly string[] => [
  ...new Set(sentByBen(run, 'announce').map(({ to }) => to)),
];

const pushesOnlyToCleo: Expectation = (run) => {
  const peers = listText(pushedTo(run));
  if (peers === 'cleo') return undefined;
  return {
    headline: 'After a peer has left, ben does not push to the listeners that remain',
    saw: `ben announces ben#1 to ${peers === 'nothing' ? 'nobody' : peers}`,
    expected: 'ben announces ben#1 to cleo, and to nobody else',
  };
};

export const pushScenes: readonly Scene[] = [
  {
    diagnosis: 'duplicate-not-counted',
    input: 'cleo announces cleo#1 to ben three times',
    play({ peer, entry }) {
      const cleo = peer('cleo').join();
      for (let time = 0; time < 3; time++) cleo.announce(entry('cleo'));
    },
    expects: counts('record_duplicate', 'record_duplicate'),
    because: '`open` returns the reason for a refusal, and `take` makes a `note` of each',
    symbol: 'take',
  },
  {
    diagnosis: 'file-not-taken',
    input: 'ben has no listener, and imports cleo#1 from a file',
    play: ({ world, chain }) => world.import('ben', chain('cleo', 1)),
    expects: stores(['cleo#1']),
    because: 'an entry from a file enters like any other, although `from` is `self`',
    symbol: 'take',
  },
  {
    diagnosis: 'pushes-to-who-left',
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
    diagnosis: 'left-removes-another',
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
    diagnosis: 'pushes-a-part',
    input:
      'cleo and dora join ben. cleo announces ann#1 and cleo#1, which are concurrent, in one message',
    play({ world, peer, entry }) {
      peer('dora').join();
      peer('cleo').join().announce(entry('ann'), entry('cleo'));
      world.play('wait 2');
    },
    expects(run) {
      const lost = stores(['ann#1', 'cleo#1'])(run);
      if (lost) return { ...lost, symbol: 'take' };
      const pushed = sentByBen(run, 'announce').flatMap(namedIn);
      const lacking = ['ann#1', 'cleo#1'].find((entry) => !pushed.includes(entry));
      if (lacking === undefined) return undefined;
      return {
        headline: `ben does not pass ${lacking} on`,
        saw: `ben announces ${listText(pushed)}`,
        expected: 'ben announces ann#1 and cleo#1 to dora',
      };
    },
    because: 'every new entry of a message enters the log, and is announced',
    symbol: 'announce',
  },
  {
    diagnosis: 'not-pushed',
    input: `${LISTENERS} peers join ben, and ben writes`,
    play({ world, peer }) {
      for (let count = 1; count <= LISTENERS; count++) peer(`peer${count}`).join();
      world.play('write ben');
      world.play('wait 2');
    },
    expects: (run) =>
      pushedTo(run).length > 0
        ? undefined
        : {
            headline: 'ben announces a new entry to none of his listeners',
            saw: 'no announcement',
            expected: 'an announcement to a few listeners',
          },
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
