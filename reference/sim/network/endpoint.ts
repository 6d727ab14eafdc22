/**
 * An endpoint of the simulated network: the `Transport` of one node, from its start until it closes or crashes.
 *
 * It listens at addresses, dials others, and has one end of each of its links. When it closes, it sends a goodbye to
 * every peer. When it crashes, no peer is notified.
 */
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { DialResult, Link, Transport } from '#contracts/transport.ts';
import { createLinkEnd, type LinkEnd, type LinkSettings } from './link.ts';
import type { Topology } from './topology.ts';

/** What the endpoints of one network share. */
export interface Common {
  readonly settings: LinkSettings;
  readonly dialTimeoutMs: number;
  readonly topology: Pick<Topology, 'path' | 'travel'>;
  /** The listeners, by address. */
  readonly listeners: Map<string, Listener>;
  /** Makes the channel binding of a new link: a unique value that both ends share. */
  readonly newBinding: () => string;
}

export interface Listener {
  readonly endpoint: Endpoint;
  readonly accepted: (link: Link) => void;
  isOpen: boolean;
}

export interface EndpointOptions {
  readonly address: string;
  /** The DID that its handshakes prove. */
  readonly did: Did | undefined;
  /** Called when the endpoint has closed or crashed. Another endpoint may then start at this address. */
  readonly gone: () => void;
}

export interface Endpoint extends Pick<EndpointOptions, 'address' | 'did'> {
  readonly transport: Transport;
  readonly ends: ReadonlySet<LinkEnd>;
  /** Creates this endpoint's end of a new link to `other`. */
  createEnd(other: Endpoint, side: Link['side'], binding: string): LinkEnd;
  /** Ends the endpoint and its links without notifying any peer. */
  crash(): void;
}

export const createEndpoint = (
  common: Common,
  { address, did, gone }: EndpointOptions,
): Endpoint => {
  const { settings, dialTimeoutMs, topology, listeners, newBinding } = common;
  const { scheduler } = settings;
  const ends = new Set<LinkEnd>();
  /** For each dial in progress, the function that ends it with a result. */
  const dials = new Set<(result: DialResult) => void>();
  /** The resolvers of the promises of `close`, which wait until the last link has ended. */
  const waiting: (() => void)[] = [];
  let state: 'open' | 'closing' | 'closed' | 'crashed' = 'open';

  const leave = (how: 'closed' | 'crashed'): void => {
    state = how;
    gone();
    for (const resolve of waiting.splice(0)) resolve();
  };

  const createEnd: Endpoint['createEnd'] = (other, side, binding) => {
    const end = createLinkEnd(settings, {
      side,
      proven: other.did,
      binding,
      remoteAddress: other.address,
      path: topology.path(address, other.address),
      ended() {
        ends.delete(end);
        if (state === 'closing' && ends.size === 0) leave('closed');
      },
    });
    ends.add(end);
    return end;
  };

  /** Returns the dialler's end of a new link. The listener gets its end when the last handshake message arrives. */
  const connect = (listener: Listener): Link => {
    const binding = newBinding();
    const near = createEnd(listener.endpoint, 'dialler', binding);
    const far = listener.endpoint.createEnd(endpoint, 'listener', binding);
    near.join(far);
    far.join(near);
    near.path.carryFirst((arrived) => {
      if (far.over) return;
      if (!arrived) far.vanish();
      else if (listener.isOpen) listener.accepted(far.link);
      else far.link.close();
    });
    return near.link;
  };

  const dial: Transport['dial'] = (wanted, expected, done) => {
    if (state === 'crashed') return;
    const settle = (result: DialResult): void => {
      if (!dials.delete(settle)) return;
      stopWaiting();
      done(result);
    };
    const waitMs = state === 'open' ? dialTimeoutMs : 0;
    const stopWaiting = scheduler.after(waitMs, () =>
      settle(unreachable(wanted, waitMs > 0 ? `${waitMs} ms passed` : 'this transport is closed')),
    );
    dials.add(settle);
    const there = listeners.get(wanted)?.endpoint.address ?? wanted;
    topology.travel(address, there, () => {
      const listener = listeners.get(wanted);
      if (listener === undefined) return;
      topology.travel(there, address, () => {
        if (!dials.has(settle) || state !== 'open' || !listener.isOpen) return;
        const proven = listener.endpoint.did;
        if (expected === undefined || expected === proven) {
          settle({ status: 'open', link: connect(listener) });
        } else settle(wrongIdentity(wanted, expected, proven));
      });
    });
  };

  const withdraw = (from: string, listener: Listener): void => {
    listener.isOpen = false;
    if (listeners.get(from) === listener) listeners.delete(from);
  };

  const withdrawAll = (): void => {
    for (const [from, listener] of listeners) {
      if (listener.endpoint === endpoint) withdraw(from, listener);
    }
  };

  const listen: Transport['listen'] = async (wanted, accepted) => {
    if (state !== 'open') {
      throw new Fault(
        'transport_unavailable',
        'This transport is closed: nothing can listen on it.',
      );
    }
    const at = wanted.endsWith(':0') ? address : wanted;
    if (listeners.has(at)) {
      throw new Fault('port_in_use', `Somebody listens on ${at} already: choose another port.`);
    }
    const listener: Listener = { endpoint, accepted, isOpen: true };
    listeners.set(at, listener);
    return { address: at, close: async () => withdraw(at, listener) };
  };

  const close = (): Promise<void> => {
    if (state === 'closed' || state === 'crashed') return Promise.resolve();
    const closed = new Promise<void>((resolve) => waiting.push(resolve));
    if (state === 'closing') return closed;
    state = 'closing';
    withdrawAll();
    for (const settle of dials) {
      scheduler.after(0, () => settle(unreachable('the address', 'this transport is closed')));
    }
    for (const end of ends) end.link.close();
    if (ends.size === 0) leave('closed');
    return closed;
  };

  const endpoint: Endpoint = {
    address,
    did,
    transport: { listen, dial, close },
    ends,
    createEnd,
    crash() {
      withdrawAll();
      dials.clear();
      for (const end of ends) end.vanish();
      leave('crashed');
    },
  };
  return endpoint;
};

const unreachable = (address: string, why: string): DialResult => ({
  status: 'unreachable',
  reason: `nobody answered at ${address}: ${why}`,
});

const wrongIdentity = (address: string, expected: Did, did: Did | undefined): DialResult => ({
  status: 'wrong_identity',
  reason: `${expected} was expected at ${address}, and ${did ?? 'nobody'} was proven`,
});
