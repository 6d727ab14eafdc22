/**
 * Computes the edition of the checks of a lab, the gates or the capstone: a short hash of their source, which an
 * upgrade of the kit may change. The npm package lacks these sources, so there a table replaces this module.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#start/built.mjs';
import { filesIn } from './folder.ts';

/** Checks that import from one of these folders change with it, and with the folders that it builds on. */
const SHARED: readonly (readonly [folder: string, ...bases: string[]])[] = [
  ['harness/checks'],
  ['harness/world'],
  ['harness/gossip-world', 'harness/world'],
  ['harness/raft-world', 'harness/world'],
  ['harness/protocol-world', 'harness/world', '../reference/sim/protocol'],
];

const decides = (file: string): boolean =>
  file.endsWith('.ts') && file !== 'hints.ts' && !file.startsWith('stub/');

const sourceIn = (folder: string): string =>
  filesIn(join(ROOT, 'labs', folder))
    .filter(decides)
    .map((file) => readFileSync(join(ROOT, 'labs', folder, file), 'latin1'))
    .join('');

/** @param folder A folder below `labs/`: the name of a lab, `harness/gates` or `harness/capstone`. */
export const editionOf = (folder: string): string => {
  const own = sourceIn(folder);
  const used = new Set(SHARED.filter(([name]) => own.includes(name)).flat());
  const shared = [...used].map(sourceIn);
  // Git may have changed the ends of lines.
  const text = [own, ...shared].join('').replaceAll('\r', '');
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
};
