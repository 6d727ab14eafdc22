/** A primary reads its own copy while it holds a lease. The backup grants the lease, and takes every write first. */
import { registerFrom } from '#reference/sim/linearizability/register.ts';
import { answered, linearizable } from '#reference/sim/protocol/laws.ts';
import type { ProtocolNode } from '#contracts/protocol.ts';
import { FAULTS, protocolOf, readOrWrite, sampleOf, type ReadOrWrite } from './sample.ts';

const CORRECT = ['correct'] as const;
const MISTAKES = ['counts-from-the-grant', 'no-margin-for-drift'] as const;
const LATER_MISTAKES = ['restart-forgets-lease', 'no-fencing', 'write-applied-twice'] as const;
type Variant = (typeof CORRECT | typeof MISTAKES | typeof LATER_MISTAKES)[number];

const LEASE_MS = 2_000;
/** A server relies on only this much of its lease, because its clock may run slow and the backup's fast. */
const SAFE_LEASE_MS = 0.8 * LEASE_MS;
const RETRY_MS = 250;

interface Copy {
  value: number;
  version: number;
}

/** `incarnation` names one start of a server, such as `p1.2`. `askedAtMs` is a time on that server's clock. */
type Message = { incarnation: string } & (
  | { type: 'acquire'; askedAtMs: number }
  | { type: 'grant'; askedAtMs: number; copy: Copy }
  | { type: 'write'; id: number; value: number }
  | { type: 'wrote'; id: number; copy: Copy }
);
type Result = number | 'ok';

interface Backup {
  message: Message;
  /** `applied` has the id of the latest write of each incarnation. */
  stored: { holder: string; copy: Copy; applied: Record<string, number> };
  view: { holder: string | null; value: number };
}

interface Server {
  message: Message;
  /** How often the server has started. */
  stored: number;
  operation: ReadOrWrite;
  result: Result;
  view: 'primary' | 'standby';
}

const backup =
  (variant: Variant): ProtocolNode<Backup> =>
  (host) => {
    const disk = host.stored ?? { holder: '', copy: { value: 0, version: 0 }, applied: {} };
    // After a crash the backup cannot know how much of the lease is left, so it waits for a whole one.
    let isLeased = variant !== 'restart-forgets-lease' && host.stored !== undefined;
    if (isLeased) host.setTimer('expire', LEASE_MS);
    return {
      view: () => ({ holder: isLeased ? disk.holder : null, value: disk.copy.value }),
      elapsed() {
        isLeased = false;
      },
      receive(from, message) {
        const { incarnation } = message;
        const isHolder = incarnation === disk.holder;
        if (message.type === 'acquire' && (!isLeased || isHolder)) {
          isLeased = true;
          disk.holder = incarnation;
          host.store(disk);
          host.setTimer('expire', LEASE_MS);
          host.send(from, {
            type: 'grant',
            incarnation,
            askedAtMs: message.askedAtMs,
            copy: disk.copy,
          });
        }
        if (message.type === 'write' && (isHolder || variant === 'no-fencing')) {
          const { id, value } = message;
          if (variant === 'write-applied-twice' || id > (disk.applied[incarnation] ?? 0)) {
            disk.applied[incarnation] = id;
            disk.copy = { value, version: disk.copy.version + 1 };
            host.store(disk);
          }
          host.send(from, { type: 'wrote', incarnation, id, copy: disk.copy });
        }
      },
    };
  };

const server =
  (variant: Variant): ProtocolNode<Server> =>
  (host) => {
    const starts = (host.stored ?? 0) + 1;
    host.store(starts);
    const incarnation = `${host.self}.${starts}`;
    let copy: Copy = { value: 0, version: 0 };
    let leaseEndMs = -1;
    let requests = 0;
    let open: { id: number; operation: ReadOrWrite; answer: (result: Result) => void } | undefined;

    const isPrimary = (): boolean => host.now() < leaseEndMs;

    const finish = (result: Result): void => {
      if (!open) return;
      const { answer } = open;
      open = undefined;
      host.cancelTimer('retry');
      answer(result);
    };

    const attempt = (): void => {
      if (!open) return;
      const { id, operation } = open;
      if (!isPrimary())
        host.send('backup', { type: 'acquire', incarnation, askedAtMs: host.now() });
      else if (operation.kind === 'read') return finish(copy.value);
      else host.send('backup', { type: 'write', incarnation, id, value: operation.value });
      host.setTimer('retry', RETRY_MS);
    };

    const takeLease = (askedAtMs: number): void => {
      const wasPrimary = isPrimary();
      const startMs = variant === 'counts-from-the-grant' ? host.now() : askedAtMs;
      const durationMs = variant === 'no-margin-for-drift' ? LEASE_MS : SAFE_LEASE_MS;
      leaseEndMs = Math.max(leaseEndMs, startMs + durationMs);
      if (!wasPrimary && isPrimary()) attempt();
    };

    return {
      view: () => (isPrimary() ? 'primary' : 'standby'),
      request(operation, answer) {
        requests += 1;
        open = { id: requests, operation, answer };
        attempt();
      },
      elapsed: attempt,
      receive(_, message) {
        if (message.incarnation !== incarnation || !('copy' in message)) return;
        if (message.copy.version > copy.version) copy = message.copy;
        if (message.type === 'grant') takeLease(message.askedAtMs);
        else if (message.id === open?.id) finish('ok');
      },
    };
  };

/** Two servers compete for the lease, with clocks that run up to a tenth fast or slow. */
export const lease = sampleOf({
  name: 'lease',
  correct: CORRECT,
  mistakes: MISTAKES,
  laterMistakes: LATER_MISTAKES,
  protocols: (variant) => [
    protocolOf({
      roles: {
        server: {
          code: server(variant),
          names: ['p1', 'p2'],
          request: readOrWrite,
          openRequestsMax: 1,
        },
        backup: { code: backup(variant), names: ['backup'] },
      },
      faults: FAULTS,
      drift: 0.1,
      invariants: {
        'one primary': ({ views: { p1, p2 } }) => p1 !== 'primary' || p2 !== 'primary',
      },
      always: { linearizable: linearizable(registerFrom(0)) },
      eventually: { answered },
    }),
  ],
});
