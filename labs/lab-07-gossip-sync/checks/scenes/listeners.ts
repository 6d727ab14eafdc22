/**
 * A scene (a run with scripted peers) of check 07.7 of lab 07 (gossip sync): every listener must eventually get a
 * regular digest. A listener is a peer that has joined the node's topic.
 */
import { sentByBen, type Scene } from './scene.ts';

/** The stride of a round robin often has a divisor in common with this number, and then skips some listeners. */
const LISTENERS = 24;
/** After this many digests, a node that chooses at random has missed a listener with a probability below 1e-7. */
const DIGESTS_MAX = 480;

/** ben has more listeners than one round of digests reaches. */
export const noListenerLeftOut: Scene = {
  remark: ['listener-left-out', `elapsed never sends a digest to some of ${LISTENERS} listeners`],
  input: `${LISTENERS} peers join ben, and time passes until each has had a regular digest`,
  world: { settings: {} },
  play({ world, peer }) {
    let told: string[] = [];
    for (let count = 1; count <= LISTENERS; count++) {
      peer(`peer${count}`).join(
        ({ type }) => void (type === 'digest' && told.push(`peer${count}`)),
      );
    }
    world.play('wait 2');
    told = [];
    for (let round = 0; round < DIGESTS_MAX; round++) {
      if (told.length >= DIGESTS_MAX || new Set(told).size === LISTENERS) break;
      world.play('wait 120');
    }
  },
  expects(run) {
    const told = sentByBen(run, 'digest').flatMap(({ atMs, to }) => (atMs > 2_000 ? [to] : []));
    const { size } = new Set(told);
    if (size === LISTENERS) return undefined;
    return {
      diagnosis: 'listener-left-out',
      headline: 'Some listeners never get a regular digest from ben',
      saw: `${told.length} digests, to only ${size} of the ${LISTENERS} listeners`,
      expected: 'a digest to each listener, sooner or later',
    };
  },
  because: 'a listener that never gets a digest cannot find out what it has lost',
  symbol: 'elapsed',
};
