/**
 * Checks which of the kit's requirements this machine meets, and names a fix for those that it does not. `npm run lab`
 * prints the result above the map of the course. All probes run at the same time, each for at most a fraction of a
 * second.
 */
import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { dirname, join } from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import { systemAdvice } from '#start/system-errors.mjs';
import { tryWriting } from '#reference/host/try-writing.ts';
import { LABS } from '#labs/catalog.ts';
import { shown, type Places } from '../context/places.ts';

/** The result of testing one requirement. */
export interface Probe {
  readonly name: string;
  /** What is missing, what that means, and the fix. It is undefined if the requirement is met. */
  readonly problem?: string;
}

const GIT_MS_MAX = 500;

const git = (): Promise<Probe> =>
  new Promise((resolve) => {
    execFile('git', ['--version'], { timeout: GIT_MS_MAX }, (error) => {
      const problem = 'only diff needs it: install it from https://git-scm.com';
      // If git was killed at the timeout, it is installed and the machine is just busy.
      resolve(error && !error.killed ? { name: 'git', problem } : { name: 'git' });
    });
  });

/** Tests whether the state folder and the folder of the learner's files can be written. */
const folder = ({ state, learners }: Places): Probe => {
  const name = 'writable folder';
  try {
    tryWriting(state);
    tryWriting(dirname(learners(LABS[0]!)));
    return { name };
  } catch (error) {
    return { name, problem: systemAdvice(error) ?? messageOf(error) };
  }
};

const quic = async (): Promise<Probe> => {
  const name = 'QUIC';
  const problem = (await import('#reference/host/transport/quic/native.ts')).quicProblem();
  return problem === undefined
    ? { name }
    : { name, problem: `the demo, grafts and the capstone use WebTransport. ${problem}` };
};

const store = async (): Promise<Probe> => {
  const name = 'LevelDB';
  const { loadLevel } = await import('#reference/host/level-store.ts');
  return loadLevel().then(
    () => ({ name }),
    (error: unknown) => ({ name, problem: `only real nodes need it. ${messageOf(error)}` }),
  );
};

/** A multicast address from the block for use within a site, 239.255.0.0/16 (RFC 2365). */
const GROUP = '239.255.77.85';
const LOOPBACK = '127.0.0.1';
const MULTICAST_MS_MAX = 150;

/** Sends a datagram to a group on the loopback interface and waits for it to come back. */
const multicast = (places: Places): Promise<Probe> =>
  new Promise((resolve) => {
    const name = 'multicast';
    const page = shown(places, join(places.root, 'modules/manual/running.md'));
    const socket = createSocket({ type: 'udp4', reuseAddr: true });
    const end = (finding: Probe): void => {
      clearTimeout(timer);
      socket.removeAllListeners('message');
      try {
        socket.close();
      } catch {
        // The socket is already closed.
      }
      resolve(finding);
    };
    const absent = (): void =>
      end({
        name,
        problem: `a test packet did not come back. No lab needs multicast. For a node, name its peers by address: see ${page}`,
      });
    // `setImmediate` lets the socket first read a packet that arrived while a busy machine kept this process waiting.
    const timer = setTimeout(() => setImmediate(absent), MULTICAST_MS_MAX);
    socket.on('error', absent);
    socket.on('message', () => end({ name }));
    socket.bind(0, '0.0.0.0', () => {
      try {
        socket.addMembership(GROUP, LOOPBACK);
        socket.setMulticastInterface(LOOPBACK);
        socket.setMulticastLoopback(true);
        socket.send('murmuration', socket.address().port, GROUP);
      } catch {
        absent();
      }
    });
  });

/** Runs all probes at the same time. */
export const examine = (places: Places): Promise<Probe[]> =>
  Promise.all([
    Promise.resolve({ name: `Node ${process.versions.node}` }),
    git(),
    Promise.resolve(folder(places)),
    quic(),
    multicast(places),
    store(),
  ]);
