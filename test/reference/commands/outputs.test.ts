/** Commands write files through one guard, which `outputs.system.test.ts` tests. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '#start/bundle.mjs';

it('no other source file writes files, except where the kit chooses folder and name', () => {
  const writers = [
    /^reference\/host\/(output-file|acknowledged-file|key-file|reseal|snapshot-file|store-folder|host)\.ts$/,
    // The data directory. A backup calls the guard, and then writes a stream.
    /^reference\/daemon\/(backup\/(backup|restore)|components|transports|home\/(home|key-and-genesis|start-file))\.ts$/,
    // Temporary folders, and `.state/`.
    /^reference\/commands\/local-cluster\.ts$/,
    /^labs\/harness\/(class\/cohort\/unpack|class\/submissions\/(clone|take-files)|graft\/(graft|cluster\/server)|matrix\/subjects|play\/opening)\.ts$/,
    /^labs\/(harness\/(book\/book|context\/(state|trouble))|lab-10-snapshot\/killing)\.ts$/,
    // A folder that is named by the hash of its files.
    /^labs\/harness\/class\/cohort\/punctual\/(earlier-release|kept)\.ts$/,
    // Only new files, or lines that are added to a file of a lab.
    /^labs\/harness\/(class\/cohort\/kept-files|class\/handout\/(gradescope|write)|course\/new|context\/(earlier|folder|seed)|play\/open-world)\.ts$/,
  ];
  const writes = /\b(writeFile(Sync|Durably)?|createWriteStream|(copyFile|cp)(Sync)?)\(/;
  const unguarded = ['reference', 'labs']
    .flatMap((top) =>
      readdirSync(join(ROOT, top), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${top}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((file) => file.endsWith('.ts') && !file.startsWith('labs/mine/'))
    .filter((file) => !writers.some((each) => each.test(file)))
    .filter((file) => writes.test(readFileSync(join(ROOT, file), 'utf8')));
  expect(unguarded, 'use writeOutput of reference/host/output-file.ts').toEqual([]);
});
