/**
 * Resolves a host name to IP addresses for the transports. It uses the system's resolver, which may consult the hosts
 * file, DNS, mDNS or other configured sources.
 *
 * A child process does the lookup, because a lookup cannot be cancelled. If no name server answers, it takes 10 s or
 * more, occupies a thread that file operations also need, and delays even `process.exit`.
 *
 * `dns.Resolver` is not used: its queries can be cancelled, but it consults only DNS.
 */
import { execFile } from 'node:child_process';
import { isIP, isIPv6 } from 'node:net';
import type { Socket } from 'node:net';
import { plainIp } from './address.ts';

/** The output of the child process: addresses, or the code of an error. */
interface Answer {
  readonly ips?: readonly string[];
  readonly code?: string;
}

/** The script of the child process, which ends when it has written its answer or when this process is gone. */
const ASKING = `
process.stdin.on('end', () => process.kill(process.pid, 'SIGKILL')).resume().unref();
require('node:dns').lookup(process.argv[1], { all: true, verbatim: true }, (error, found) => {
  const answer = error ? { code: error.code } : { ips: found.map(({ address }) => address) };
  process.stdout.write(JSON.stringify(answer));
});`;

const reasonFor = (host: string, code: string): string =>
  code === 'ENOTFOUND'
    ? `no address is known for the name ${host}: check its spelling, or use an IP address`
    : `the name ${host} could not be looked up (${code}): check the network, or use an IP address`;

const ask = (host: string): Promise<readonly string[]> =>
  new Promise((resolve, reject) => {
    // Modules that `NODE_OPTIONS` preloads could print into the child's output.
    const env = { ...process.env, NODE_OPTIONS: undefined };
    const words = ['--eval', ASKING, '--', host];
    const asking = execFile(process.execPath, words, { env, windowsHide: true }, (error, text) => {
      const { ips, code }: Answer = error ? { code: String(error.code) } : JSON.parse(text);
      if (ips === undefined) reject(new Error(reasonFor(host, code ?? 'no answer')));
      else resolve(ips);
    });
    // The lookup must not keep this process alive when everything else has ended.
    asking.unref();
    for (const end of asking.stdio) (end as Socket | null)?.unref();
  });

/** How long an answer is cached. It may arrive after its dial has timed out, and the next dial can then use it. */
const KEPT_MS = 10_000;

/** The lookups in progress and the cached answers, by host name. */
const asked = new Map<string, Promise<readonly string[]>>();

/** Looks a name up. Concurrent dials share one lookup. */
const lookUp = (host: string): Promise<readonly string[]> => {
  const known = asked.get(host);
  if (known !== undefined) return known;
  const answer = ask(host);
  const forget = (): void => void asked.delete(host);
  asked.set(host, answer);
  answer.then(() => setTimeout(forget, KEPT_MS).unref(), forget);
  return answer;
};

/** The addresses of `localhost`, regardless of the hosts file (RFC 6761, section 6.3). */
const LOOPBACK = ['127.0.0.1', '::1'];

/** Removes duplicates, and alternates between IPv6 and IPv4, beginning with the family of the first address. */
export const inTurn = (ips: readonly string[]): readonly string[] => {
  const all = [...new Set(ips)];
  const leads = (ip: string): boolean => isIPv6(ip) === isIPv6(all[0] ?? '');
  const others = all.filter((ip) => !leads(ip));
  const mixed = all.filter(leads).flatMap((ip) => [ip, ...others.splice(0, 1)]);
  return [...mixed, ...others];
};

/**
 * The IP addresses of a host, in the order in which to try them. An IP address resolves to itself. Rejects with a
 * message for people. The lookup does not keep the process alive.
 */
export const addressesOf = async (host: string): Promise<readonly string[]> => {
  if (isIP(host) !== 0) return [plainIp(host)];
  if (host.toLowerCase() === 'localhost') return LOOPBACK;
  return inTurn((await lookUp(host)).map(plainIp));
};

/** The IP address at which to listen for a host. The process stays alive for the answer. */
export const addressToBind = async (host: string): Promise<string> => {
  using _waiting = setInterval(() => undefined, KEPT_MS);
  const [ip = host] = await addressesOf(host);
  return ip;
};
