/**
 * Two machines on a cable, made of network namespaces: what a loopback interface cannot show. Linux
 * and root only. Names carry the process id, and all of it is removed by `remove`, whoever failed.
 */
import { spawnSync } from 'node:child_process';
import { onTestFinished } from 'vitest';
import { launch, type Started } from './command.ts';

/** One of the machines. */
export interface Machine {
  readonly name: string;
  /** The machine's address on the first cable. */
  readonly address: string;
  /** The network device at the machine's end of the first cable. */
  readonly device: string;
  /** Starts a program on it. */
  launch(program: string, words: readonly string[]): Started;
  /** Runs `ip` on it, and throws what that says. */
  ip(words: string): void;
}

export interface Cable {
  readonly left: Machine;
  readonly right: Machine;
  remove(): void;
}

const run = (program: string, words: readonly string[]): string | undefined => {
  const { status, stderr, error } = spawnSync(program, words, { encoding: 'utf8' });
  if (status === 0) return undefined;
  return `${program} ${words.join(' ')}: ${(error?.message ?? stderr).trim()}`;
};
const ip = (...words: readonly string[]): void => {
  const problem = run('ip', words);
  if (problem !== undefined) throw new Error(problem);
};

const isThere = (program: string): boolean =>
  spawnSync('sh', ['-c', `command -v ${program}`]).status === 0;

/**
 * Why there can be no such machines here, or undefined. Where CI is set, programs that it installs are
 * no reason but a failure: a test that never runs there proves nothing.
 */
export const whyNoCable = (...programs: readonly string[]): string | undefined => {
  if (process.platform !== 'linux') return 'network namespaces are a matter of Linux';
  if (process.getuid?.() !== 0) return 'network namespaces need root';
  const missing = ['ip', 'unshare', ...programs].filter((program) => !isThere(program));
  if (missing.length > 0 && process.env['CI'] !== undefined)
    throw new Error(`${missing.join(', ')}: CI installs iproute2, dbus, avahi-daemon, avahi-utils`);
  if (missing.length > 0) return `${missing.join(', ')} not installed`;
  const name = `murmur-${process.pid}-probe`;
  const problem = run('ip', ['netns', 'add', name]);
  if (problem === undefined) ip('netns', 'delete', name);
  return problem;
};

const machineOf = (place: Pick<Machine, 'name' | 'address' | 'device'>): Machine => ({
  ...place,
  launch: (program, words) => launch('ip', ['netns', 'exec', place.name, program, ...words]),
  ip: (words) => ip('-n', place.name, ...words.split(' ')),
});

let cables = 0;

/** Makes machines on one switch, until the test is over. The switch is a bridge in a namespace of its own. */
export const laySwitch = (count: number): readonly Machine[] => {
  cables += 1;
  const [hub, ...machines] = Array.from({ length: count + 1 }, (_, index) => {
    const name = `murmur-${process.pid}-${cables}-${index}`;
    ip('netns', 'add', name);
    onTestFinished(() => ip('netns', 'delete', name));
    return machineOf({ name, address: `10.77.0.${index}`, device: `eth${index}` });
  });
  hub!.ip('link add switch up type bridge');
  for (const { name, address, device, ip: on } of machines) {
    hub!.ip(`link add to-${device} up master switch type veth peer name ${device} netns ${name}`);
    on(`address add ${address}/24 dev ${device}`);
    on(`link set ${device} up`);
    on('link set lo up');
  }
  return machines;
};

/**
 * Makes two machines. No gateway: multicast has a route of its own, which a cable alone gives none. `network` is the first
 * three numbers of their addresses.
 */
export const layCable = (network = '10.77.0'): Cable => {
  cables += 1;
  const sides = ['a', 'b'].map((side, index) => ({
    name: `murmur-${process.pid}-${cables}${side}`,
    device: `mm${cables}${side}${process.pid}`,
    address: `${network}.${index + 1}`,
  }));
  const [left, right] = sides.map(machineOf) as [Machine, Machine];
  const remove = (): void => {
    for (const { name } of sides) run('ip', ['netns', 'delete', name]);
  };
  try {
    for (const { name } of sides) ip('netns', 'add', name);
    const [a, b] = sides as [(typeof sides)[0], (typeof sides)[0]];
    ip('link', 'add', a.device, 'type', 'veth', 'peer', 'name', b.device);
    for (const { name, device, address } of sides) {
      ip('link', 'set', device, 'netns', name);
      ip('-n', name, 'address', 'add', `${address}/24`, 'dev', device);
      ip('-n', name, 'link', 'set', 'lo', 'up');
      ip('-n', name, 'link', 'set', device, 'up');
      ip('-n', name, 'route', 'add', '224.0.0.0/4', 'dev', device);
    }
  } catch (error) {
    remove();
    throw error;
  }
  return { left, right, remove };
};

/** Its own /run, message bus and Avahi, then the program; all of it ends with the program. */
const AVAHI = `
mount -t tmpfs tmpfs /run && mkdir -p /run/dbus /run/avahi-daemon || exit 1
dbus-daemon --system --fork --nopidfile || exit 1
avahi-daemon --no-drop-root --no-chroot --no-rlimits >/dev/null 2>&1 &
until avahi-browse --all --terminate >/dev/null 2>&1; do sleep 0.1; done
exec "$@"`;

/** Starts a program of Avahi, beside a daemon of its own. */
export const launchAvahi = (machine: Machine, words: readonly string[]): Started =>
  machine.launch(
    'unshare',
    `--mount --pid --fork --kill-child --mount-proc sh -c`
      .split(' ')
      .concat([AVAHI, 'avahi'], words),
  );
