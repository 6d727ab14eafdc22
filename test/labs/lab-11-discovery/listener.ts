/** Listens to mDNS at an address, asks for nodes every few seconds, and prints each response as a line of JSON. */
import multicastDns from 'multicast-dns';
import { SERVICE, type Answer } from '#reference/host/mdns/service.ts';

const ASK_MS = 10_000;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

/** A record in short. The pieces of a TXT record are bytes, and are printed as text. */
const recordOf = (answer: Answer): readonly object[] => {
  if (!('data' in answer)) return [];
  const { name, type, ttl, data } = answer;
  return [{ name, type, ttl, data: type === 'TXT' ? [data].flat().map(String) : data }];
};

const mdns = multicastDns({ bind: '0.0.0.0', interface: process.argv[2]! });
mdns.on('response', ({ answers = [], additionals = [] }, { address: source }) => {
  const records = [...answers, ...additionals].flatMap(recordOf);
  say(JSON.stringify({ atMs: Date.now(), source, records }));
});
mdns.on('ready', () => {
  say('listening');
  setInterval(() => mdns.query(SERVICE, 'PTR'), ASK_MS);
});
