/**
 * The IP addresses of a name, as the system knows them: from its hosts file, DNS, mDNS or whatever it is set to ask.
 *
 * A process of its own asks the system, because such a question cannot be taken back. If no name server answers, it
 * takes 10 s or more, holds a thread that files need as well, and keeps even `process.exit` waiting.
 *
 * Rejected: `dns.Resolver`. Its questions can be taken back, but it asks DNS alone.
 */
import { execFile } from 'node:child_process';
import { isIP, isIPv6 } from 'node:net';
import type { Socket } from 'node:net';
import { plainIp } from './address.ts';

/** What the asking process answers: addresses, or the code of an error. */
interface Answer {
  readonly ips?: readonly string[];
  readonly code?: string;
}

/** Runs in the asking process, which ends when its answer is written or when this process is gone. */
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
    // What is preloaded into this process may print.
    const env = { ...process.env, NODE_OPTIONS: undefined };
    const words = ['--eval', ASKING, '--', host];
    const asking = execFile(process.execPath, words, { env, windowsHide: true }, (error, text) => {
      const { ips, code }: Answer = error ? { code: String(error.code) } : JSON.parse(text);
      if (ips === undefined) reject(new Error(reasonFor(host, code ?? 'no answer')));
      else resolve(ips);
    });
    // Nobody waits for the answer when everything else has ended.
    asking.unref();
    for (const end of asking.stdio) (end as Socket | null)?.unref();
  });

/** An answer may come after its dial has timed out, so the next dial finds it for so long. */
const KEPT_MS = 10_000;

/** Questions under way, and the latest answers. */
const asked = new Map<string, Promise<readonly string[]>>();

/** Asks once for all dials that want to know at the same time. */
const lookUp = (host: string): Promise<readonly string[]> => {
  const known = asked.get(host);
  if (known !== undefined) return known;
  const answer = ask(host);
  const forget = (): void => void asked.delete(host);
  asked.set(host, answer);
  answer.then(() => setTimeout(forget, KEPT_MS).unref(), forget);
  return answer;
};

/** This machine, whatever its hosts file says of the name: RFC 6761, section 6.3. */
const LOOPBACK = ['127.0.0.1', '::1'];

/** Each IP address once, the two families in turn, beginning with that of the first. */
export const inTurn = (ips: readonly string[]): readonly string[] => {
  const all = [...new Set(ips)];
  const leads = (ip: string): boolean => isIPv6(ip) === isIPv6(all[0] ?? '');
  const others = all.filter((ip) => !leads(ip));
  const mixed = all.filter(leads).flatMap((ip) => [ip, ...others.splice(0, 1)]);
  return [...mixed, ...others];
};

/**
 * The IP addresses of a host, in the order to try them; of an IP address itself. Rejects with a reason for people.
 * The process does not stay alive for the answer.
 */
export const addressesOf = async (host: string): Promise<readonly string[]> => {
  if (isIP(host) !== 0) return [plainIp(host)];
  if (host.toLowerCase() === 'localhost') return LOOPBACK;
  return inTurn((await lookUp(host)).map(plainIp));
};

/** The IP address at which to listen for a host. The process stays alive for the answer. */
export const addressToBind = async (host: string): Promise<string> => {
  const waiting = setInterval(() => undefined, KEPT_MS);
  try {
    const [ip = host] = await addressesOf(host);
    return ip;
  } finally {
    clearInterval(waiting);
  }
};
