/** A node's mDNS alone, for another machine: `mdns-child.ts HOST:PORT [CERTIFICATE]`. It prints what it finds, and where it looks. */
import { randomBytes } from 'node:crypto';
import { PROTOCOL } from '#contracts/messages.ts';
import { create } from '#reference/layers/discovery/discovery.ts';
import { startMdns } from '#reference/host/mdns/mdns.ts';
import { publicKeyOf } from '#reference/host/transport/quic/identity.ts';
import { didOf } from '../transport/quic/quic-pair.ts';

const [address = '', certificate] = process.argv.slice(2);
const say = (line: string): void => void process.stdout.write(`${line}\n`);
let searched = '';
const self = didOf(publicKeyOf(randomBytes(32)));

const mdns = await startMdns({
  self,
  version: PROTOCOL,
  address,
  certificate: () => certificate,
  discovery: create({ self }),
  searching({ places, reason = '' }) {
    const search = `searching ${places.join(' ')}${reason}`;
    if (search !== searched) say(search);
    searched = search;
  },
  report: (event) => say(`${event.event} ${event.did} ${'address' in event ? event.address : ''}`),
});
say(mdns.unavailable === undefined ? `self ${self}` : `unavailable ${mdns.unavailable}`);
process.once('SIGTERM', () => void mdns.close().then(() => process.exit(0)));
