/** The options of `node start` and `node sync` that set where a node listens, and how it finds peers. */
import type { DaemonOptions } from '#reference/daemon/daemon.ts';
import { checkPeers, TRANSPORTS } from '#reference/daemon/transports.ts';
import { formatAddress } from '#reference/host/transport/address.ts';
import {
  listed,
  oneOf,
  wholeNumber,
  withoutIdle,
  type OptionSpec,
  type ParsedArgs,
} from '#reference/terminal/words.ts';

export const linkWords: OptionSpec = {
  port: {
    value: 'N',
    summary: 'the port for peers: UDP for QUIC, TCP for WebTransport; 0 is any free port',
    byDefault: 'that of the last start',
  },
  host: { value: 'ADDRESS', summary: 'the address to listen at', byDefault: '0.0.0.0' },
  transport: {
    value: TRANSPORTS.join('|'),
    summary: 'the transport of all links',
    byDefault: 'quic',
  },
  peers: {
    value: 'HOST:PORT,...',
    summary:
      'peers to dial and remember, besides those that mDNS finds; HOST:PORT/HASH for WebTransport',
  },
  interface: { value: 'ADDRESS', summary: 'the IPv4 address of the interface for mDNS' },
  alone: { summary: 'turns mDNS off' },
};

/** The addresses after the word `peers`. */
export const peersOf = ({ values }: ParsedArgs): readonly string[] =>
  listed(values.get('peers') ?? '').filter((each) => each !== '');

/** Throws Fault `usage`. */
export const linkOptionsOf = (
  args: ParsedArgs,
): Pick<DaemonOptions, 'transport' | 'listen' | 'peers' | 'multicast'> => {
  const { values } = args;
  if (values.has('alone')) withoutIdle(args, ['interface'], 'with "alone"');
  const peers = peersOf(args);
  const transport = oneOf(args, 'transport', TRANSPORTS) ?? 'quic';
  const host = values.get('host') ?? '0.0.0.0';
  const networkInterface = values.get('interface');
  checkPeers(transport, peers);
  const port = wholeNumber(args, 'port', 0, [0, 65_535]);
  return {
    transport,
    listen: formatAddress({ host, port }),
    peers: peers.map((address) => ({ address, did: undefined })),
    multicast: values.has('alone')
      ? undefined
      : networkInterface === undefined
        ? {}
        : { interface: networkInterface },
  };
};
