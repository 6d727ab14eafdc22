/** An observed-remove set: a state-based CRDT in which an add wins over a concurrent remove. */
import type { Draw, ProtocolCall, ProtocolNode, ProtocolRun } from '#contracts/protocol.ts';
import { FAULTS, protocolOf, sampleOf, THREE_NAMES } from './sample.ts';

const CORRECT = ['correct', 'correct-timer-only'] as const;
const MISTAKES = [
  'item-is-its-own-tag',
  'remove-leaves-no-trace',
  'removes-one-tag',
  'tag-without-a-name',
  'tags-begin-again',
  'merge-takes-theirs',
  'pushes-once',
  'answers-before-it-stores',
] as const;
type Variant = (typeof CORRECT | typeof MISTAKES)[number];

const GOSSIP_INTERVAL_MS = 1_000;

interface State {
  /** How many tags this replica has made. */
  count: number;
  /** The item of each tag. Every add makes a new tag. */
  added: Record<string, string>;
  /** The tombstones: tags that a remove has observed. */
  removed: string[];
}

type Operation = { kind: 'add' | 'remove'; item: string } | { kind: 'read' };

interface Replica {
  message: State & { type: 'state' };
  stored: State;
  operation: Operation;
  result: string[] | 'ok';
  view: string[];
}

const replica =
  (variant: Variant): ProtocolNode<Replica> =>
  (host) => {
    const peers = host.nodes('replica').filter((name) => name !== host.self);
    const state = host.stored ?? { count: 0, added: {}, removed: [] };
    if (variant === 'tags-begin-again') state.count = 0;

    const live = (): [tag: string, item: string][] =>
      Object.entries(state.added).filter(([tag]) => !state.removed.includes(tag));
    const items = (): string[] => [...new Set(live().map(([, item]) => item))].sort();

    const newTag = (item: string): string => {
      if (variant === 'item-is-its-own-tag') return item;
      state.count += 1;
      return variant === 'tag-without-a-name'
        ? `${item}${state.count}`
        : `${host.self}#${state.count}`;
    };

    const remove = (item: string): void => {
      const tags = live().flatMap(([tag, each]) => (each === item ? [tag] : []));
      if (variant === 'remove-leaves-no-trace') for (const tag of tags) delete state.added[tag];
      else state.removed.push(...(variant === 'removes-one-tag' ? tags.slice(0, 1) : tags));
    };

    const gossip = (): void => {
      for (const to of peers) host.send(to, { type: 'state', ...state });
      host.setTimer('gossip', GOSSIP_INTERVAL_MS);
    };

    host.setTimer('gossip', GOSSIP_INTERVAL_MS);
    return {
      view: items,
      request(operation, answer) {
        if (operation.kind === 'read') return answer(items());
        const { kind, item } = operation;
        if (kind === 'add') state.added[newTag(item)] = item;
        else remove(item);
        if (variant !== 'answers-before-it-stores') host.store(state);
        answer('ok');
        if (variant === 'answers-before-it-stores') host.store(state);
        if (variant !== 'correct-timer-only') gossip();
      },
      elapsed() {
        if (variant !== 'pushes-once') gossip();
      },
      receive(_, theirs) {
        Object.assign(state.added, theirs.added);
        state.removed =
          variant === 'merge-takes-theirs'
            ? theirs.removed
            : [...new Set([...state.removed, ...theirs.removed])];
        host.store(state);
      },
    };
  };

/** A call must know of what its own node has answered. A last request must know of every answer before the end. */
const mustKnow = (first: ProtocolCall, second: ProtocolCall): boolean =>
  first.response !== undefined &&
  first.response.at < second.invokedAt &&
  (first.node === second.node || (second.last && !first.last));

/** A read has an item if no remove can have observed its add, and lacks it if removes have observed all its adds. */
const addWins = ({ history, mayKnow }: Omit<ProtocolRun<Replica>, 'views'>): true | string => {
  const callsOf = (kind: 'add' | 'remove', item: string): ProtocolCall[] =>
    history.filter(({ input }) => input.kind === kind && input.item === item);
  for (const read of history) {
    const items = read.response?.output;
    if (!Array.isArray(items)) continue;
    for (const item of ['x', 'y']) {
      const adds = callsOf('add', item);
      const removes = callsOf('remove', item);
      const stays = (add: ProtocolCall): boolean =>
        mustKnow(add, read) &&
        !removes.some((remove) => mayKnow(add, remove) && mayKnow(remove, read));
      const isGone = (add: ProtocolCall): boolean =>
        !mayKnow(add, read) ||
        removes.some((remove) => mustKnow(add, remove) && mustKnow(remove, read));
      if (!items.includes(item) && adds.some(stays)) return `${read.node} lacks ${item}`;
      if (items.includes(item) && adds.every(isGone)) return `${read.node} has ${item}`;
    }
  }
  return true;
};

const drawOperation = (draw: Draw): Operation =>
  draw.pick([
    { kind: 'add', item: 'x' },
    { kind: 'add', item: 'x' },
    { kind: 'remove', item: 'x' },
    { kind: 'remove', item: 'x' },
    { kind: 'add', item: 'y' },
    { kind: 'read' },
  ]);

/** Three replicas add and remove two items, and each is read at the end. */
export const set = sampleOf({
  name: 'set',
  correct: CORRECT,
  mistakes: MISTAKES,
  protocols: (variant) => [
    protocolOf({
      roles: {
        replica: {
          code: replica(variant),
          names: THREE_NAMES,
          request: drawOperation,
          openRequestsMax: 1,
          lastRequests: () => [{ kind: 'read' }],
        },
      },
      faults: FAULTS,
      always: { 'an add wins': addWins },
      eventually: {
        converges: ({ history }) => {
          const reads = history.filter(({ last }) => last);
          return new Set(reads.map(({ response }) => JSON.stringify(response?.output))).size === 1;
        },
      },
    }),
  ],
});
