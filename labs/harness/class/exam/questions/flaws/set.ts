/**
 * The exam question about flaws for lab 18 (CRDTs): other designs of a replicated set. The simulator of
 * `labs/harness/protocol-world/` runs each design and the reference's OR-set, and the final sets are compared.
 */
import type { ProtocolNode } from '#contracts/protocol.ts';
import type { Cluster } from '#labs/harness/protocol-world/cluster.ts';
import { playQuietly } from '#labs/harness/protocol-world/run.ts';
import { subjectOf } from '#labs/harness/protocol-world/subject.ts';
import { CLUSTERS } from '#labs/lab-18-crdts/checks/clusters.ts';
import { COUNTER } from '#labs/lab-18-crdts/reference/counter.ts';
import { replica } from '#labs/lab-18-crdts/reference/set.ts';
import { replicaOf, type DataType } from '#labs/lab-18-crdts/reference/state-based.ts';
import { listed } from '#reference/picture/sentences.ts';
import type { Random } from '#reference/sim/random.ts';
import { signed, table } from '../template.ts';
import { cachedBy } from './cached.ts';
import type { Change, Flaws } from './question.ts';

const NAMES = ['ann', 'ben'];
const ITEMS = ['beans', 'bread', 'eggs', 'jam', 'milk', 'rice', 'salt', 'tea'];
/** The numbers of updates that the items of every sheet get during the partition. */
const LENGTHS = [2, 2, 3, 3];

type Update = { kind: 'add' | 'remove' };

/** What happens to one item. An update is written as `ann add`. */
interface Story {
  readonly item: string;
  /** The replica that adds the item before the partition. */
  readonly adder: string;
  readonly updates: readonly string[];
}

export type State = readonly Story[];

interface Design extends Change<State> {
  readonly code: ProtocolNode;
  /** Says why the design gives the same set as the reference, in a state in which it does. */
  readonly whyHarmless: string | ((state: State) => string);
}

/**
 * Makes a replica from a data type for a single item, whose `read` returns whether that item is in the set. Items do
 * not affect each other, so a run needs only one.
 */
const codeOf = <Kept extends object>(type: DataType<Kept, Update, boolean>): ProtocolNode =>
  replicaOf({ ...type, read: (state) => (type.read(state) ? ['milk'] : []) }) as ProtocolNode;

interface Tags {
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

const liveOf = ({ added, removed }: Tags): readonly string[] =>
  added.filter((tag) => !removed.includes(tag));

type TagUpdate = (tags: Tags, self: string) => Tags;

const add: TagUpdate = ({ added, removed }, self) => ({
  added: [...added, `${self}.${added.length}`],
  removed,
});

const removing =
  (chosen: (live: readonly string[], self: string) => readonly string[]): TagUpdate =>
  (tags, self) => ({ ...tags, removed: [...tags.removed, ...chosen(liveOf(tags), self)] });

const remove = removing((live) => live);

/** An OR-set with tombstones, in which some functions are replaced. */
const tagged = (
  own: Partial<Record<Update['kind'], TagUpdate> & { read(tags: Tags): boolean }>,
): ProtocolNode =>
  codeOf<Tags>({
    initial: { added: [], removed: [] },
    update: (tags, { kind }, self) => ({ add, remove, ...own })[kind](tags, self),
    merge: (a, b) => ({
      added: [...new Set([...a.added, ...b.added])],
      removed: [...new Set([...a.removed, ...b.removed])],
    }),
    read: own.read ?? ((tags) => liveOf(tags).length > 0),
  });

const countOf = ({ updates }: Story): number =>
  updates.reduce((count, update) => count + (update.endsWith('add') ? 1 : -1), 1);

const CHANGES: Readonly<Record<string, Design>> = {
  union: {
    rule: 'A remove deletes the item’s tags from its replica, and makes no tombstones. A merge is still the union of the tags, and there is no vector “seen”.',
    whyHarmless:
      'Each item is removed on both replicas, or has an add that no remove has seen. So no merge brings back a removed tag of an item that should be gone.',
    inGeneral: 'Yes. If only one replica removes an item, the merge brings it back.',
    code: tagged({ remove: () => ({ added: [], removed: [] }) }),
  },
  twoPhase: {
    rule: 'A tombstone names the item, and covers all of its adds: a two-phase set.',
    whyHarmless:
      'Of each item that is removed at all, every add has been seen by a remove. So no tombstone covers an add that should win.',
    inGeneral: 'Yes. It loses an add that follows a remove, or is concurrent with one.',
    code: tagged({ read: ({ removed }) => removed.length === 0 }),
  },
  lastWriter: {
    rule: 'For each item, the latest add or remove wins. The clocks are exact.',
    whyHarmless:
      'No item’s latest update is a remove while the other replica has an add that no remove has seen. So the latest update always agrees with add-wins.',
    inGeneral: 'Yes. A later remove erases a concurrent add that it has not seen.',
    code: (host) =>
      codeOf({
        initial: { atMs: -1, isIn: false },
        update: (_, { kind }) => ({ atMs: host.now(), isIn: kind === 'add' }),
        merge: (a, b) => (a.atMs > b.atMs ? a : b),
        read: ({ isIn }) => isIn,
      })(host),
  },
  counter: {
    rule: 'Each item has a PN-counter. An add counts up, a remove counts down, and the item is in the set if its counter is above 0.',
    whyHarmless: (state) =>
      `The counters end at ${listed(state.map((story) => `${signed(countOf(story))} for ${story.item}`))}.`,
    inGeneral: 'Yes. One remove does not undo two adds, and two concurrent removes undo too much.',
    code: codeOf({
      ...COUNTER,
      update: (state, { kind }, self) =>
        COUNTER.update(state, { kind: 'add', amount: kind === 'add' ? 1 : -1 }, self),
      read: (state) => COUNTER.read(state) > 0,
    }),
  },
  lazyAdd: {
    rule: 'An add does nothing if its replica has the item in the set already.',
    whyHarmless:
      'A missing tag matters only if its add should win over a concurrent remove. Here no such add is skipped, or the item also has an add after a remove on one replica, which gets a tag.',
    inGeneral: 'Yes. Such an add gets no new tag, so a concurrent remove wins over it.',
    code: tagged({ add: (tags, self) => (liveOf(tags).length > 0 ? tags : add(tags, self)) }),
  },
  ownTags: {
    rule: 'A remove makes tombstones only for the tags that its own replica has created.',
    whyHarmless:
      'Fewer tombstones can only keep an item that should be gone. Here there is no such item, or each replica that has added it also removes it later.',
    inGeneral: 'Yes. A replica cannot remove an item that the other one has added.',
    code: tagged({ remove: removing((live, self) => live.filter((tag) => tag.startsWith(self))) }),
  },
  replacing: {
    rule: 'An add also makes tombstones for all older tags of its item that its replica has seen.',
    whyHarmless:
      'Each such add leaves its own new tag, which keeps the item until a remove has seen it.',
    inGeneral:
      'No. The new tag keeps the item, and a remove that has seen it has seen the older tags too.',
    code: tagged({ add: (tags, self) => add(remove(tags, self), self) }),
  },
};

/** The lab's cluster with two replicas, and without the checks of properties that these designs violate. */
const cluster: Cluster = {
  ...CLUSTERS[0]!,
  roles: { replica: { ...CLUSTERS[0]!.roles['replica']!, names: NAMES } },
  always: [],
};

/**
 * Replicas send their states once a second. The updates take less time, so each replica sees only its own until the
 * next exchange.
 */
const stepsOf = ({ adder, updates }: Story): readonly string[] => {
  const exchange = ['wait 1', 'release'];
  const apart = updates.flatMap((update) => ['wait 0.1', `ask ${update} milk`]);
  return [`ask ${adder} add milk`, ...exchange, ...apart, ...exchange, 'ask ann read'];
};

const playStory = (story: Story, { code }: Pick<Design, 'rule' | 'code'>): boolean => {
  const schedule = { cluster: cluster.name, steps: stepsOf(story), seed: 0 };
  const subject = subjectOf(cluster, () => code);
  const { broken, nodes } = playQuietly(cluster, subject, schedule);
  if (broken) throw broken;
  return (nodes.history.at(-1)!.response!.output as string[]).length > 0;
};

/** Whether the item is in the set in the end. */
const isInSet = cachedBy(({ adder, updates }, { rule }) => [adder, updates, rule], playStory);

const REFERENCE = { rule: 'the reference', code: replica as ProtocolNode };

const itemsIn = (state: State, design: Pick<Design, 'rule' | 'code'>): readonly string[] =>
  state.filter((story) => isInSet(story, design)).map(({ item }) => item);

/** Generates random updates of one item. A replica removes the item only while it has the item. */
const drawStory = (random: Random, item: string, length: number): Story => {
  const updates: string[] = [];
  while (updates.length < length) {
    const name = random.pick(NAMES);
    const isRemoved = updates.findLast((each) => each.startsWith(name))?.endsWith('remove');
    updates.push(`${name} ${isRemoved || random.next() < 0.4 ? 'add' : 'remove'}`);
  }
  return { item, adder: random.pick(NAMES), updates };
};

export const setFlaws: Flaws<State, Design> = {
  title: 'Other designs of a replicated set',
  minutes: 12,
  changes: CHANGES,
  draw(random) {
    const items = random.shuffle(ITEMS).slice(0, LENGTHS.length).sort();
    return random.shuffle(LENGTHS).map((length, at) => drawStory(random, items[at]!, length));
  },
  show: (state) => ({
    paragraphs: [
      'ann and ben begin with an empty set. Each item of the table is added once, and both replicas merge. During a partition, they then make the updates of the last column, in this order of time. Finally, they merge again.',
      'The correct design is an OR-set with tombstones, in which adds win. Each change is made alone, on both replicas.',
    ],
    figure: table(
      ['item', 'added by', 'during the partition'],
      state.map(({ item, adder, updates }) => [
        item,
        adder,
        updates.map((update) => `${update}s`).join(', '),
      ]),
    ),
  }),
  ask: 'list all *items on which the final set differs from that of the correct design.*',
  boxes: ['items that differ'],
  elsewhere: 'with other updates',
  harms(state, design) {
    const [right, found] = [itemsIn(state, REFERENCE), itemsIn(state, design)];
    const differing = ITEMS.filter((item) => right.includes(item) !== found.includes(item));
    if (differing.length === 0) return [];
    const effect = `The set has ${listed(found)}, but an OR-set has ${listed(right)}.`;
    return [{ answer: [differing.join(', ')], effect }];
  },
  whyHarmless: (state, { whyHarmless }) =>
    `${typeof whyHarmless === 'string' ? whyHarmless : whyHarmless(state)} Both sets have ${listed(itemsIn(state, REFERENCE))}.`,
};
