/** The transport of a node that is not running. Most commands use no network, so it is opened only on demand. */
import type { Transport } from '#contracts/transport.ts';
import type { Home } from './home/home.ts';
import { readStartFile, type StartFile } from './home/start-file.ts';
import { openTransport, transportOf, type TransportKind } from './transports.ts';

/** The transport of the last start. If there was none, it is that of the newest remembered peer. */
export const rememberedTransport = ({ listening, peers }: StartFile): TransportKind =>
  transportOf(listening ?? peers.at(-1) ?? '');

/** Its `listen` opens the remembered transport. A stopped node only dials, so it accepts no connection. */
export const lazyTransport = (home: Home, seed: Uint8Array): Transport => {
  let opened: Transport | undefined;
  return {
    async listen(address, accepted) {
      const kind = rememberedTransport(await readStartFile(home));
      opened = await openTransport({ kind, home, seed, inboundLinksMax: 0, warned: () => {} });
      return opened.listen(address, accepted);
    },
    dial: (address, expected, done) => opened!.dial(address, expected, done),
    close: async () => opened?.close(),
  };
};
