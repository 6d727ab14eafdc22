/** Listens to the links of a simulated node. */
import type { Host } from '#contracts/host.ts';
import type { Link, Transport } from '#contracts/transport.ts';

/** The same host. `listen` is asked for a listener for each link, who hears every byte that arrives there. */
export const tapped = (host: Host, listen: () => (bytes: Uint8Array) => void): Host => {
  const tap = (link: Link): Link => {
    const hear = listen();
    const open: Link['open'] = (events) =>
      link.open({
        ...events,
        received(bytes) {
          hear(bytes);
          events.received(bytes);
        },
      });
    return Object.assign(Object.create(link) as Link, { open });
  };
  const { transport } = host;
  const heard: Transport = {
    listen: (address, accepted) => transport.listen(address, (link) => accepted(tap(link))),
    dial: (address, expected, done) =>
      transport.dial(address, expected, (result) =>
        done(result.status === 'open' ? { ...result, link: tap(result.link) } : result),
      ),
    close: () => transport.close(),
  };
  return Object.assign(Object.create(host) as Host, { transport: heard });
};
