/**
 * Stores the hash graph of a gossip log that has no retention window, as one row of numbers for each record
 * (shared/columns/columns.ts).
 *
 * A record links to its `previous` and its parents, and all of these are in the log before it enters. So a link is the
 * number of an earlier row, and a row never changes. retention/graph.ts does the same with objects, for a log whose
 * links may lead to removed records.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { Column, Lists, type PackedLists } from '#reference/layers/shared/columns/columns.ts';
import { Ids, type PackedIds } from '#reference/layers/shared/columns/ids.ts';
import type { LogEntry } from './log-entry.ts';

/** The number of a row. Rows count from 1, in the order in which their records were added. */
export type Row = number;
/** The value that stands for the previous row of an author's first record. */
export const NO_ROW: Row = 0;
const NO_LINK = -1;

/** Some rows, as JSON. */
export type PackedRows = {
  readonly ids: PackedIds;
  readonly links: PackedLists;
  /** The author of each row that begins a chain. */
  readonly authors: { readonly [row: Row]: Did };
};

export const createLogRows = () => {
  const ids = new Ids<RecordId>();
  /** For each row, its previous row and then the rows of its parents. */
  const links = new Lists();
  links.push([]);

  // The next three columns are filled in by `derive`, from the links.
  const authors: Did[] = ['' as Did];
  const sequences = new Column(Int32Array, [0]);
  const depths = new Column(Int32Array, [-1]);
  // The links to a row form a linked list: each row has its newest link, and each link has the next older one.
  const newestLinks = new Column(Int32Array, [NO_LINK]);
  const olderLinks = new Column(Int32Array);
  const linkOwners = new Column(Int32Array);
  /** Every row without dependents, and other rows that `heads` has not filtered out yet. */
  let candidates: Row[] = [];

  const heads = (): readonly Row[] =>
    (candidates = candidates.filter((row) => newestLinks.at(row) === NO_LINK && ids.isHeld(row)));

  const previousOf = (row: Row): Row => links.items.at(links.start(row));

  /** Computes the other columns of a row from its links. The caller must call it once for each row, in order. */
  const derive = (row: Row, author: Did): void => {
    let depth = 0;
    for (let link = links.start(row); link < links.start(row + 1); link++) {
      const target = links.items.at(link);
      depth = Math.max(depth, depths.at(target) + 1);
      olderLinks.push(newestLinks.at(target));
      linkOwners.push(row);
      newestLinks.set(target, link);
    }
    authors.push(author);
    sequences.push(sequences.at(previousOf(row)) + 1);
    depths.push(depth);
    newestLinks.push(NO_LINK);
    candidates.push(row);
  };

  /** The links to a row, the newest first. */
  const linksTo = (row: Row): number[] => {
    const found: number[] = [];
    for (let link = newestLinks.at(row); link !== NO_LINK; link = olderLinks.at(link)) {
      found.push(link);
    }
    return found;
  };

  const unlink = (link: number): void => {
    const target = links.items.at(link);
    const newer = linksTo(target).find((each) => olderLinks.at(each) === link);
    if (newer === undefined) newestLinks.set(target, olderLinks.at(link));
    else olderLinks.set(newer, olderLinks.at(link));
    if (target !== NO_ROW && !candidates.includes(target)) candidates.push(target);
  };

  const idsOf = (rows: Iterable<Row>): RecordId[] => Array.from(rows, (row) => ids.at(row));

  return {
    ids,
    idsOf,
    previousOf,
    authorOf: (row: Row): Did => authors[row]!,
    sequenceOf: (row: Row): number => sequences.at(row),
    depthOf: (row: Row): number => depths.at(row),
    /** The ids that a row links to: its `previous`, if it has one, and its parents. */
    linksOf: (row: Row): RecordId[] => idsOf(links.at(row).filter((target) => target !== NO_ROW)),
    heads: (): readonly RecordId[] => idsOf(heads()).sort(),
    /** All ids, sorted by depth and then by id, so that each record comes after its ancestors. */
    ordered: (): readonly RecordId[] =>
      idsOf(
        ids
          .held()
          .sort(
            (left, right) =>
              depths.at(left) - depths.at(right) || (ids.at(left) < ids.at(right) ? -1 : 1),
          ),
      ),

    entry: (row: Row): LogEntry => ({
      id: ids.at(row),
      author: authors[row]!,
      sequence: sequences.at(row),
      previous: previousOf(row) === NO_ROW ? null : ids.at(previousOf(row)),
      parents: idsOf(links.at(row).subarray(1)),
      depth: depths.at(row),
      dependents: idsOf(linksTo(row).map((link) => linkOwners.at(link))).reverse(),
    }),

    /** Adds a row. The caller must have checked that the id is new, and that `previous` is by the same author. */
    add(id: RecordId, author: Did, previous: Row, parents: readonly Row[]): Row {
      const row = ids.add(id);
      links.push([previous, ...parents]);
      // Reusing the author's string of the previous row saves a copy for each record.
      derive(row, previous === NO_ROW ? author : authors[previous]!);
      return row;
    },

    /** Removes a row. The caller must make sure that it has no dependents. */
    remove(row: Row): void {
      for (let link = links.start(row); link < links.start(row + 1); link++) unlink(link);
      ids.remove(row);
    },

    /** Packs the rows of these records. See `Packing` in `contracts/packing.ts`. */
    pack(packed: readonly RecordId[]): PackedRows | undefined {
      const packedIds = ids.pack(packed);
      if (!packedIds) return undefined;
      const { from } = packedIds;
      const firsts = packed
        .map((_, offset) => from + offset)
        .filter((row) => previousOf(row) === NO_ROW);
      return {
        ids: packedIds,
        links: links.pack(from, from + packed.length),
        authors: Object.fromEntries(firsts.map((row) => [row, authors[row]!])),
      };
    },

    /**
     * Adds packed rows, and calls `added` for each. The caller must pass the results of `pack` in their original order.
     */
    unpack(page: PackedRows, added: (row: Row) => void): void {
      ids.unpack(page.ids);
      links.unpack(page.links);
      for (let row = page.ids.from; row < ids.next; row++) {
        const previous = previousOf(row);
        derive(row, previous === NO_ROW ? page.authors[row]! : authors[previous]!);
        added(row);
      }
      heads();
    },
  };
};
