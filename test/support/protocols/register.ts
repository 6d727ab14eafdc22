/** The ABD register: a client asks a majority of replicas for their versions, and then stores one on a majority. */
import { registerFrom } from '#reference/sim/linearizability/register.ts';
import { answered, linearizable } from '#reference/sim/protocol/laws.ts';
import type { ProtocolNode } from '#contracts/protocol.ts';
import {
  FAULTS,
  protocolOf,
  readOrWrite,
  sampleOf,
  THREE_NAMES,
  type ReadOrWrite,
} from './sample.ts';

const CORRECT = ['correct', 'correct-thrifty', 'correct-fast-read'] as const;
const MISTAKES = [
  'clock-as-timestamp',
  'waits-for-all',
  'asks-once',
  'half-is-enough',
  'no-write-back',
  'no-tie-break',
  'last-arrival-wins',
  'counts-replies',
  'any-reply-of-its-type',
  'acknowledges-first',
  'same-name-after-a-crash',
  'ids-begin-again',
] as const;
type Variant = (typeof CORRECT | typeof MISTAKES)[number];

const RETRY_MS = 500;

/** A value with its timestamp, which is the pair of `count` and `writer`. */
interface Version {
  value: number;
  count: number;
  writer: string;
}

type Question = { type: 'query' } | { type: 'store'; version: Version };
type Reply = { type: 'version'; version: Version } | { type: 'stored' };
type Message = (Question | Reply) & { id: string };
type Result = number | 'ok';

interface Replica {
  message: Message;
  stored: Version;
  view: Version;
}

interface Client {
  message: Message;
  /** How often the client has started. */
  stored: number;
  operation: ReadOrWrite;
  result: Result;
  view: 'idle' | { phase: string; replies: string[] };
}

/** One question to the replicas, which is repeated until a quorum has replied. */
interface Phase {
  message: Message;
  replies: Map<string, Message>;
  next: (replies: Message[]) => void;
}

const isNewer = (variant: Variant, a: Version, b: Version): boolean =>
  a.count > b.count || (variant !== 'no-tie-break' && a.count === b.count && a.writer > b.writer);

const replica =
  (variant: Variant): ProtocolNode<Replica> =>
  (host) => {
    let version = host.stored ?? { value: 0, count: 0, writer: '' };
    return {
      view: () => version,
      receive(from, message) {
        const { id } = message;
        if (message.type === 'query') host.send(from, { type: 'version', id, version });
        if (message.type !== 'store') return;
        if (variant === 'acknowledges-first') host.send(from, { type: 'stored', id });
        if (variant === 'last-arrival-wins' || isNewer(variant, message.version, version)) {
          version = message.version;
          host.store(version);
        }
        if (variant !== 'acknowledges-first') host.send(from, { type: 'stored', id });
      },
    };
  };

const client =
  (variant: Variant): ProtocolNode<Client> =>
  (host) => {
    const replicas = host.nodes('replica');
    const bareMajority = replicas.slice(-Math.floor(replicas.length / 2) - 1);

    const newIncarnation = (): string => {
      // A random incarnation needs no disk.
      if (variant === 'correct-fast-read') return Math.floor(host.random() * 2 ** 48).toString(36);
      const starts = (host.stored ?? 0) + 1;
      host.store(starts);
      return String(starts);
    };

    const incarnation = newIncarnation();
    const writer =
      variant === 'same-name-after-a-crash' ? host.self : `${host.self}.${incarnation}`;
    let phases = 0;
    let open: Phase | undefined;

    const ask = (recipients: readonly string[]): void => {
      if (!open) return;
      for (const to of recipients) if (!open.replies.has(to)) host.send(to, open.message);
      host.setTimer('retry', RETRY_MS);
    };

    const beginPhase = (question: Question, next: Phase['next']): void => {
      phases += 1;
      const id = variant === 'ids-begin-again' ? String(phases) : `${incarnation}.${phases}`;
      open = { message: { ...question, id }, replies: new Map(), next };
      ask(variant === 'correct-thrifty' ? bareMajority : replicas);
    };

    const isReplyTo = (question: Message, reply: Message): boolean =>
      variant === 'any-reply-of-its-type'
        ? (reply.type === 'version') === (question.type === 'query')
        : reply.id === question.id;

    const isQuorum = (count: number): boolean => {
      if (variant === 'waits-for-all') return count >= replicas.length;
      if (variant === 'half-is-enough') return 2 * count >= replicas.length;
      return 2 * count > replicas.length;
    };

    const finish = (
      operation: ReadOrWrite,
      replies: Message[],
      answer: (result: Result) => void,
    ): void => {
      const versions = replies.flatMap((reply) => ('version' in reply ? [reply.version] : []));
      const newest = versions.reduce((a, b) => (isNewer(variant, b, a) ? b : a));
      if (operation.kind === 'write') {
        const count = (variant === 'clock-as-timestamp' ? host.now() : newest.count) + 1;
        const version = { value: operation.value, count, writer };
        return beginPhase({ type: 'store', version }, () => answer('ok'));
      }
      // If the whole quorum has the newest version, a read need not write it back.
      const isFast =
        variant === 'correct-fast-read' &&
        versions.every((each) => !isNewer(variant, newest, each));
      if (isFast || variant === 'no-write-back') answer(newest.value);
      else beginPhase({ type: 'store', version: newest }, () => answer(newest.value));
    };

    return {
      view: () => (open ? { phase: open.message.type, replies: [...open.replies.keys()] } : 'idle'),
      request(operation, answer) {
        beginPhase({ type: 'query' }, (replies) => finish(operation, replies, answer));
      },
      elapsed() {
        if (variant !== 'asks-once') ask(replicas);
      },
      receive(from, message) {
        if (!open || !isReplyTo(open.message, message)) return;
        const { replies, next } = open;
        const countsAgain = variant === 'counts-replies' && replies.has(from);
        replies.set(countsAgain ? `${from}${replies.size}` : from, message);
        if (!isQuorum(replies.size)) return;
        open = undefined;
        next([...replies.values()]);
      },
    };
  };

/** Three clients use three, four or five replicas, of which one may die. */
export const register = sampleOf({
  name: 'register',
  correct: CORRECT,
  mistakes: MISTAKES,
  protocols: (variant) =>
    [3, 3, 3, 4, 5].map((size) =>
      protocolOf({
        roles: {
          client: {
            code: client(variant),
            names: THREE_NAMES,
            request: readOrWrite,
            openRequestsMax: 1,
          },
          replica: {
            code: replica(variant),
            names: ['s1', 's2', 's3', 's4', 's5'].slice(0, size),
            mayDie: 1,
          },
        },
        faults: FAULTS,
        always: { linearizable: linearizable(registerFrom(0)) },
        eventually: { answered },
      }),
    ),
});
