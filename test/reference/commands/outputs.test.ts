/** Commands write files through one guard, which `outputs.system.test.ts` tests. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '#start/bundle.mjs';
import { CLONE_FILES } from '#test/support/clone-files.ts';

it('no other source file writes files, except where the kit chooses folder and name', () => {
  const writers = [
    /^reference\/host\/(output-file|acknowledged-file|key-file|reseal|snapshot-file|store-folder|host)\.ts$/,
    // The data directory. A backup calls the guard, and then writes a stream.
    /^reference\/daemon\/(backup\/(backup|restore)|components|transports|home\/(home|key-and-genesis|start-file))\.ts$/,
    // Temporary folders, and `.state/`.
    /^reference\/(commands\/local-cluster|host\/(state-folder|try-writing))\.ts$/,
    /^labs\/harness\/(class\/cohort\/unpack|class\/submissions\/(clone|take-files)|commands\/diff|graft\/(graft|cluster\/server)|matrix\/subjects|play\/opening)\.ts$/,
    /^labs\/(harness\/(book\/book|context\/(state|trouble))|lab-10-snapshot\/killing)\.ts$/,
    // A folder that is named by the hash of its files.
    /^labs\/harness\/class\/cohort\/versions\/(earlier-release|kept)\.ts$/,
    // Only new files, or lines that are added to a file of a lab.
    /^labs\/harness\/(class\/cohort\/kept-files|class\/handout\/(gradescope|write)|course\/new|context\/(earlier|folder|seed)|play\/open-world)\.ts$/,
  ];
  const writes = /\b(writeFile(Sync|Durably)?|createWriteStream|(copyFile|cp)(Sync)?)\(/;
  const unguarded = CLONE_FILES.filter((file) => /^(?:reference|labs)\/.+\.ts$/.test(file))
    .filter((file) => !writers.some((each) => each.test(file)))
    .filter((file) => writes.test(readFileSync(join(ROOT, file), 'utf8')));
  expect(unguarded, 'use writeOutput of reference/host/output-file.ts').toEqual([]);
});
