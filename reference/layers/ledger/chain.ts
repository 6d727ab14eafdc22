/**
 * The shape of one author's chain.
 *
 * Picture a stem. An honest author's chain is nothing else: one branch, and the record of sequence n
 * is found by counting. Where an author signed two children of one record, a side branch leaves the
 * stem and remembers where. So two questions, on which all else rests, cost one step for each branch
 * crossed, and none at all for the honest: which record of this path has sequence n (`placeAt`), and
 * where did two paths part (`meet`)?
 *
 * Rejected: walking `previous` step by step, which makes the thousandth record a thousand times as
 * dear as the first; skip pointers in every record, which make the honest pay for the forgers.
 */
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Held } from './stored-entry.ts';
import { ROOT, type Branch, type Chain, type Place, type Rows } from './state.ts';

/** A chain without records. `index` is its column in every sight. */
export const createChain = (index: number, topic: Topic, author: Did): Chain => {
  // The trunk and its chain name each other, so one of them gets the other afterwards.
  const trunk = {
    chain: undefined as unknown as Chain,
    from: 0,
    fork: ROOT,
    parent: null,
    places: [ROOT],
  };
  trunk.chain = {
    index,
    topic,
    author,
    trunk,
    sides: new Map(),
    forks: new Set(),
    sighting: 0,
    chosen: undefined,
    settled: ROOT,
  };
  return trunk.chain;
};

/** Whether a record follows this one in its author's chain, or begins the chain where there is none. */
export const isLinked = (record: SignedRecord, previous: Held | undefined): boolean => {
  if (record.previous === null) return record.sequence === 1;
  return (
    previous?.chain?.author === record.author &&
    previous.chain.topic === record.topic &&
    previous.sequence + 1 === record.sequence
  );
};

/** The place of this sequence on the path that ends in `place`; the sequence is not beyond it. */
export const placeAt = (rows: Rows, place: Place, sequence: number): Place => {
  if (sequence === 0) return ROOT;
  let branch = rows.branches[place]!;
  // The trunk starts at 0, so a branch that starts later has a parent.
  while (sequence < branch.from) branch = branch.parent!;
  return branch.places[sequence - branch.from]!;
};

/** The last place that both paths share; the root at the least. Both are of one chain. */
export const meet = (rows: Rows, one: Place, other: Place): Place => {
  let left = one;
  let right = other;
  while (left !== ROOT && right !== ROOT && rows.branches[left] !== rows.branches[right]) {
    // The branch that starts later cannot hold what they share: step down to where it left.
    const [ofLeft, ofRight] = [rows.branches[left]!, rows.branches[right]!];
    if (ofLeft.from >= ofRight.from) left = ofLeft.fork;
    else right = ofRight.fork;
  }
  return rows.sequences.at(left) <= rows.sequences.at(right) ? left : right;
};

/** Whether `place` is on the path that ends in `end`. */
export const leadsTo = (rows: Rows, place: Place, end: Place): boolean => {
  const sequence = rows.sequences.at(place);
  return sequence <= rows.sequences.at(end) && placeAt(rows, end, sequence) === place;
};

/** The places from this one back to `before`, which is on its path and is not among them. */
export const pathTo = (rows: Rows, end: Place, before: Place = ROOT): Place[] => {
  const path: Place[] = [];
  for (let place = end; place !== before; place = rows.previous.at(place)) path.push(place);
  return path;
};

/** Every branch of a chain, the trunk first. */
export const branchesOf = ({ trunk, sides }: Chain): Branch[] => [
  trunk,
  ...[...sides.values()].flat(),
];

/** The ends of a chain: the places that nothing follows, the root aside. */
export const tipsOf = (chain: Chain): Place[] =>
  branchesOf(chain)
    .map(({ places }) => places.at(-1)!)
    .filter((place) => place !== ROOT && !chain.sides.has(place));

/** The places that follow this one. */
export const childrenOf = (rows: Rows, chain: Chain, place: Place): Place[] => {
  const { from, places } = rows.branches[place] ?? chain.trunk;
  const next = rows.sequences.at(place) + 1 - from;
  const sides = chain.sides.get(place) ?? [];
  return [...places.slice(next, next + 1), ...sides.map((side) => side.places[0]!)];
};

/** Puts a row after `previous`: on its branch if nothing follows it yet, else on a new one. Gives the branch. */
export const grow = (rows: Rows, chain: Chain, previous: Place, place: Place): Branch => {
  const parent = rows.branches[previous] ?? chain.trunk;
  if (parent.places.at(-1) === previous && !chain.sides.has(previous)) {
    parent.places.push(place);
    return parent;
  }
  const branch = {
    chain,
    from: rows.sequences.at(previous) + 1,
    fork: previous,
    parent,
    places: [place],
  };
  chain.sides.set(previous, [...(chain.sides.get(previous) ?? []), branch]);
  chain.forks.add(previous);
  return branch;
};

/** Takes away a place without children. */
export const prune = (rows: Rows, chain: Chain, place: Place): void => {
  if (childrenOf(rows, chain, place).length > 0) {
    throw new Error(`ledger: ${rows.ids.at(place)} carries others`);
  }
  const previous = rows.previous.at(place);
  rows.branches[place]!.places.pop();
  const sides = chain.sides.get(previous)?.filter(({ places }) => places.length > 0) ?? [];
  if (sides.length > 0) chain.sides.set(previous, sides);
  else chain.sides.delete(previous);
  if (childrenOf(rows, chain, previous).length < 2) chain.forks.delete(previous);
};

/** A place and all that rests on it, each after the one it rests on. */
export const withDescendants = (rows: Rows, chain: Chain, place: Place): Place[] => {
  const places = [place];
  for (const each of places) places.push(...childrenOf(rows, chain, each));
  return places;
};
