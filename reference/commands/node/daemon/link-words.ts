/** The options of `node start` and `node sync` that set where a node listens, and how it finds peers. */
import { Fault } from '#contracts/faults.ts';
import type { DaemonOptions } from '#reference/daemon/daemon.ts';
import type { StartFile } from '#reference/daemon/home/start-file.ts';
import { checkPeers, TRANSPORTS } from '#reference/daemon/transports.ts';
import { formatAddress, parseAddress } from '#reference/host/transport/address.ts';
import { printable } from '#reference/terminal/text.ts';
import {
  listed,
  oneOf,
  wholeNumber,
  withoutIdle,
  type OptionSpec,
  type ParsedArgs,
} from '#reference/terminal/words.ts';

const HOST_DEFAULT = '0.0.0.0';

export const linkWords: OptionSpec = {
  port: {
    value: 'N',
    summary: 'the port for peers: UDP for QUIC, TCP for WebTransport; 0 is any free port',
    byDefault: 'that of the last start',
  },
  host: {
    value: 'ADDRESS',
    summary: `the address to listen at; ${HOST_DEFAULT} is every IPv4 address`,
    byDefault: 'that of the last start',
  },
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
  alone: { summary: 'turns mDNS off; after "start", it stays off' },
  mdns: { summary: 'undoes "alone"', mayBeValue: true },
};

/** The addresses after the word `peers`. */
export const peersOf = ({ values }: ParsedArgs): readonly string[] =>
  listed(values.get('peers') ?? '').filter((each) => each !== '');

/** The choices of `start` that hold until the owner types others. */
export interface Reach {
  /** The address to listen at, without the port. */
  readonly host: string;
  readonly isAlone: boolean;
  /** The choices that were not typed and differ from the default, each with the words that undo it. */
  readonly remembered: readonly { readonly words: string; readonly undo: string }[];
}

/** Combines the typed words with those of the last start. Throws Fault `usage`. */
export const reachOf = (
  { values }: ParsedArgs,
  last: Pick<StartFile, 'listening' | 'isAlone'> | undefined,
): Reach => {
  if (values.has('alone') && values.has('mdns')) {
    throw new Fault('usage', 'expected "alone" or "mdns", got both');
  }
  const lastHost = last?.listening ? parseAddress(last.listening)!.host : HOST_DEFAULT;
  const keepsHost = !values.has('host') && lastHost !== HOST_DEFAULT;
  const staysAlone =
    last?.isAlone === true && !['alone', 'mdns', 'interface'].some((word) => values.has(word));
  return {
    host: values.get('host') ?? lastHost,
    isAlone: values.has('alone') || staysAlone,
    remembered: [
      ...(keepsHost ? [{ words: `host ${lastHost}`, undo: `host ${HOST_DEFAULT}` }] : []),
      ...(staysAlone ? [{ words: 'alone', undo: 'mdns' }] : []),
    ],
  };
};

/** Tells the owner which words the node has remembered, and how to undo each. */
export const rememberedLines = ({ remembered }: Reach): readonly string[] =>
  remembered.map(({ words, undo }) =>
    printable(`This node remembers "${words}". To undo that, start with "${undo}".`),
  );

/** The daemon's options for the typed words, with the host and mDNS as `reach` has them. Throws Fault `usage`. */
export const linkOptionsOf = (
  args: ParsedArgs,
  { host, isAlone }: Reach,
): Pick<DaemonOptions, 'transport' | 'listen' | 'peers' | 'multicast'> => {
  const { values } = args;
  if (values.has('alone')) withoutIdle(args, ['interface'], 'with "alone"');
  const peers = peersOf(args);
  const transport = oneOf(args, 'transport', TRANSPORTS) ?? 'quic';
  const networkInterface = values.get('interface');
  checkPeers(transport, peers);
  const port = wholeNumber(args, 'port', 0, [0, 65_535]);
  return {
    transport,
    listen: formatAddress({ host, port }),
    peers: peers.map((address) => ({ address, did: undefined })),
    multicast: isAlone
      ? undefined
      : networkInterface === undefined
        ? {}
        : { interface: networkInterface },
  };
};
