/**
 * Parses the founding members of a cooperative for `node init`. They are typed as `name=did,name=did`, or listed in a
 * file with one member in each line: as `name=did`, as a name and a DID, or as a table whose heading has these two
 * columns.
 */
import { existsSync } from 'node:fs';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Records } from '#contracts/records.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import {
  foldedName,
  looksOf,
  nameFault,
  normalName,
} from '#reference/layers/shared/names/names.ts';
import { similarTo } from '#reference/operations/shared/accounts.ts';
import { listed } from '#reference/terminal/lists.ts';
import {
  cellOf,
  readTable,
  readTableText,
  warnOfUnread,
  type Table,
  type TableKind,
} from '#reference/terminal/read-table.ts';

/** The default name of the founder. */
const FOUNDER_NAME = 'founder';
/** The most characters of an invalid line that a message shows. */
const SHOWN_LENGTH_MAX = 160;

const MEMBERS: TableKind = {
  needed: ['name', 'did'],
  isRow: (cellIn) => cellIn('did').startsWith('did:'),
};

/** Reads a file of members, which must list at least one. Warns of columns that are ignored. Throws Fault `usage`. */
export const readMembersFile = async (file: string): Promise<string> => {
  const text = await readTableText(file).catch((error: unknown) => {
    throw new Fault('usage', `members: the file ${file} cannot be read: ${messageOf(error)}`);
  });
  if (rowsOf(text).length === 0) {
    throw new Fault(
      'usage',
      `members: the file ${file} lists nobody. Expected a name and a DID in each line`,
    );
  }
  const { columns = [], rows = [] } = readTable(text, MEMBERS) ?? {};
  const isUnread = (column: string, at: number): boolean =>
    column === '' ? rows.some(({ cells }) => cells[at]) : !MEMBERS.needed.includes(column);
  warnOfUnread(columns.filter(isUnread));
  return text;
};

const isPair = (text: string): boolean => /^[^=]+=did:[^\s=;]+$/.test(text);

/** The text of the file that the word names; the word itself, with commas, if it is a list. */
export const membersText = async (word: string): Promise<string> => {
  if (word === '' || word.includes('=did:')) return listed(word, isPair).join(',');
  const isTyped = !existsSync(word) && (word.includes('=') || !/[./\\]/.test(word));
  return isTyped ? word : readMembersFile(word);
};

interface Row {
  readonly name: string;
  readonly did: string;
  /** The prefix of an error message about this row, with its line number if it has one. */
  readonly where: string;
}

/** The cells of a line, without the spaces and quotes around them. Empty cells are dropped. */
const cellsOf = (line: string): string[] =>
  line
    .split(/[,;\t]/)
    .map((cell) =>
      cell
        .trim()
        .replace(/^"(.*)"$/, '$1')
        .trim(),
    )
    .filter((cell) => cell !== '');

/** Without a heading, a line has nothing but names and DIDs. */
const pairsIn = (text: string): Row[] => {
  const lines = text.split(/\r\n|\r|\n/).map(cellsOf);
  return lines.flatMap((cells, index) => {
    const where = lines.length > 1 ? `members: line ${index + 1}: ` : 'members: ';
    const pairs = cells.some((cell) => cell.includes('=')) ? cells : [cells.join('=')];
    return pairs
      .filter((pair) => pair !== '')
      .map((pair): Row => {
        const [name = '', did = '', ...more] = pair.split('=').map((part) => part.trim());
        if (name !== '' && did !== '' && more.length === 0) return { name, did, where };
        throw new Fault(
          'usage',
          `${where}expected name=did:key:...,name=did:key:..., or a file with a member a line, got ${pair.slice(0, SHOWN_LENGTH_MAX)}. A table with a title or more columns needs the heading name,did`,
        );
      });
  });
};

const rowsIn = (table: Table): Row[] =>
  table.rows.map(({ line, cells }) => {
    const [name, did] = [cellOf(table, cells, 'name'), cellOf(table, cells, 'did')];
    if (name !== '' && did !== '') return { name, did, where: `members: line ${line}: ` };
    throw new Error(`line ${line}: the ${name === '' ? 'name' : 'DID'} is missing`);
  });

/** The members in a text. Throws Fault `usage` naming the line. */
export const rowsOf = (text: string): Row[] => {
  try {
    const table = readTable(text, MEMBERS);
    return table ? rowsIn(table) : pairsIn(text);
  } catch (error) {
    throw error instanceof Fault ? error : new Fault('usage', `members: ${messageOf(error)}`);
  }
};

/**
 * All members by name, the founder first. Each has one name and one DID, and no two names may be easy to confuse. The
 * list may include the founder. Throws Fault `usage` naming the line.
 */
export const readMembers = (
  text: string,
  [said, founder]: readonly [name: string | undefined, did: Did],
  publicKey: Records['publicKey'],
): Map<string, Did> => {
  const rows = rowsOf(text);
  const own = said ?? rows.find(({ did }) => did === founder)?.name ?? FOUNDER_NAME;
  const members = new Map<string, Did>();
  const byLook = new Map<string, string>();
  const add = (typed: string, did: Did, where: string): void => {
    const fault = nameFault(typed);
    if (fault !== undefined) throw new Fault('usage', `${where}${fault}`);
    const name = normalName(typed);
    const looks = looksOf(name);
    const other = looks.map((look) => byLook.get(look)).find((each) => each !== undefined);
    if (other !== undefined) throw new Fault('usage', `${where}${sameName(name, other)}`);
    for (const look of looks) byLook.set(look, name);
    members.set(name, did);
  };
  add(own, founder, 'name: ');
  const dids = new Set([founder]);
  const isFounder = (row: Row): boolean =>
    row.did === founder && foldedName(row.name) === foldedName(own);
  for (const row of rows.filter((each) => !isFounder(each))) {
    const { name, where } = row;
    add(name, row.did as Did, where);
    const key = publicKey(row.did);
    if (!key.ok) throw new Fault('usage', `${where}${name}: ${key.reason}`);
    const did = row.did as Did;
    if (dids.has(did)) throw new Fault('usage', `${where}${name}: ${did} is named twice`);
    if (similarTo(did, [founder]) !== undefined) {
      throw new Fault(
        'usage',
        `${where}${name}: ${did} differs from your own DID, ${founder}, in a character or two`,
      );
    }
    dids.add(did);
  }
  return members;
};

const sameName = (name: string, other: string): string =>
  foldedName(name) === foldedName(other)
    ? `${name}: ${other} is named twice`
    : `${asTyped(name)} looks like ${asTyped(other)}, and people would pay the wrong one. Add a second name to one of them`;
