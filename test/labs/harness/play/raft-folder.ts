/** A learner's folder of lab 15, and the world of a play on it. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findLab } from '#labs/catalog.ts';
import { openWorld } from '#labs/harness/play/open-world.ts';
import { raftRules } from '#labs/harness/play/raft-rules.ts';
import { ROOT, temporary } from '#test/support/command.ts';

export const lab = findLab('lab-15-replicated-log');
export const SOLUTION = join(ROOT, 'solutions', lab.name);

export const folderWith = (edits, from = SOLUTION, files = lab.files) => {
  const folder = temporary();
  for (const file of files) cpSync(join(from, file), join(folder, file));
  for (const { file, find, replace } of edits) {
    const text = readFileSync(join(folder, file), 'utf8');
    if (!text.includes(find)) throw new Error(`${file} does not have ${find}`);
    writeFileSync(
      join(folder, file),
      text.replace(find, () => replace),
    );
  }
  return folder;
};

export const worldOn = (folder, rules = raftRules()) =>
  openWorld({
    lab,
    rules,
    subject: { name: 'mine', folder, words: '', pathOf: (file) => `mine/${file}` },
  });
