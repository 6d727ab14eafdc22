/** Connects a real Raft server of lab 15 to its peers: it dials each one, and sends a line of JSON for each message. */
import { randomBytes } from 'node:crypto';
import type { Message } from '#contracts/raft.ts';
import type { Link } from '#contracts/transport.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { openTransport } from '#reference/daemon/transports.ts';
import type { Addresses, Setup } from './protocol.ts';

/** The limit on inbound connections. The connection of a killed peer counts until it times out. */
const INBOUND_LINKS_MAX = 32;

export interface Links {
  readonly address: string;
  /** Dials new addresses, and closes the links to those that are gone. */
  update(addresses: Addresses): void;
  /** The messages are lost if the link is not open, or is full. */
  send(peer: string, messages: readonly string[]): void;
}

interface Route {
  readonly address: string;
  isDialled?: boolean;
  link?: Link;
}

/** Listens on loopback, at a port that the system chooses. */
export const openLinks = async (
  { name, transport: kind, token }: Setup,
  home: Home,
  receive: (from: string, message: Message) => void,
): Promise<Links> => {
  const transport = await openTransport({
    kind,
    home,
    seed: randomBytes(32),
    inboundLinksMax: INBOUND_LINKS_MAX,
    warned() {},
  });
  const routes = new Map<string, Route>();

  const deliver = (line: string): void => {
    if (line.startsWith(token))
      receive(...(JSON.parse(line.slice(token.length)) as [string, Message]));
  };

  const listener = await transport.listen('127.0.0.1:0', (link) => {
    const decoder = new TextDecoder();
    let rest = '';
    const received = (bytes: Uint8Array): void => {
      const lines = (rest + decoder.decode(bytes, { stream: true })).split('\n');
      rest = lines.pop()!;
      lines.forEach(deliver);
    };
    link.open({ received, drained() {}, closed() {} });
  });

  const dial = (route: Route): void => {
    if (route.isDialled) return;
    route.isDialled = true;
    const closed = (): void => void (route.isDialled = false);
    transport.dial(route.address, undefined, (result) => {
      if (result.status !== 'open') return closed();
      route.link = result.link;
      route.link.open({ received() {}, drained() {}, closed });
    });
  };

  return {
    address: listener.address,
    update(addresses) {
      for (const [peer, { address, link }] of routes) {
        if (addresses[peer] === address) continue;
        link?.close();
        routes.delete(peer);
      }
      for (const [peer, address] of Object.entries(addresses)) {
        if (address && peer !== name && !routes.has(peer)) routes.set(peer, { address });
      }
      routes.forEach(dial);
    },
    send(peer, messages) {
      const lines = messages.map((json) => `${token}["${name}",${json}]\n`);
      if (peer === name) lines.forEach(deliver);
      const route = routes.get(peer);
      if (!route) return;
      dial(route);
      for (const line of lines) route.link?.send(Buffer.from(line));
    },
  };
};
