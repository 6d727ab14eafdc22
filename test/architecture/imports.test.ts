/** Every import of the repository agrees with the table of `README.md` in this folder, and so do the maps. */
import { describe, expect, it } from 'vitest';
import { CLONE_FILES } from '#test/support/clone-files.ts';
import { textOf } from '#test/support/text.ts';
import { importsIn } from './find-imports.ts';
import { allowedBy, complaintAbout, lists, rowOf, ROWS } from './table.ts';

/** Files at the top may be programs of the clone's owner. */
const SOURCES = CLONE_FILES.filter((file) => /\/.*\.[cm]?[jt]sx?$/.test(file));
const IMPORTS = SOURCES.flatMap((file) => importsIn(file, textOf(file)));

const complaintsAbout = (imports) => imports.filter((each) => !allowedBy(each)).map(complaintAbout);

it('allows every import of the repository', () => {
  expect(IMPORTS.length).toBeGreaterThan(SOURCES.length);
  expect(complaintsAbout(IMPORTS)).toEqual([]);
});

it('has no row without files, and no exception without a reason or a use', () => {
  const used = new Set([...SOURCES.map(rowOf), ...IMPORTS.map(allowedBy)]);
  const idle = ROWS.filter((row) => !used.has(row) || (row.isException && row.why === ''));
  expect(idle.map(({ folder }) => folder)).toEqual([]);
});

describe('a planted import', () => {
  const LAYER = 'reference/layers/frames/planted.ts';
  const complaintsIn = (file, text) => complaintsAbout(importsIn(file, text));

  it.each([
    "import { readFileSync } from 'node:fs';",
    'import fs from "fs";',
    "import 'node:perf_hooks';",
    "import { createHash, randomInt as roll } from 'crypto';",
    "import * as crypto from 'node:crypto';",
    "import crypto, { createHash } from 'node:crypto';",
    "import { randomBytes } from '@noble/hashes/utils.js';",
    "export { readFileSync } from 'node:fs';",
    "export * from '../gossip/gossip.ts';",
    "import type { Inbound } from './../frames/../gossip/admission.ts';",
    "type Files = import('#reference/host/files.ts').Files;",
    "import '#reference/layers/gossip/gossip.ts';",
    "import { create } from 'murmuration-kit/lab/reference/layers/gossip/gossip.ts';",
    "import { explore } from 'murmuration-kit/sim';",
    "import { create } from '../gossip/gossip.js';",
    "import chalk from '../../../node_modules/chalk/source/index.js';",
    "import { after } from 'zod/../../reference/host/timer.ts';",
    `import 'data:text/javascript,import "node:fs"';`,
    'const later = () => import(`node:fs`);',
    "const later = () => import('node:' + 'fs');",
    "import fs = require('node:fs');",
    "const fs = require('node:fs');",
    "const fs = createRequire(import.meta.url)('node:fs');",
    "const fs = globalThis.process.getBuiltinModule('fs');",
  ])('is refused in a layer: %s', (text) => {
    expect(complaintsIn(LAYER, text)).toHaveLength(1);
  });

  it.each([
    "import { createHash as hashOf } from 'crypto';",
    "import { create } from './frames.ts';",
    "import { create } from './frames.js';",
    "import { create } from '../frames/frames.ts';",
    "import '#reference/layers/frames/frames.ts';",
    "import { Fault } from '../../contracts/faults.ts';",
    "// import 'node:fs';",
    'const example = `import fs from "node:fs"; require("fs");`;',
    'gossip.import(now, claims); witnesses.require(own);',
  ])('is allowed in a layer: %s', (text) => {
    expect(complaintsIn(LAYER, text)).toEqual([]);
  });

  it.each([
    ['reference/contracts/a.ts', "import 'zod';"],
    ['reference/node/peers/a.ts', "import '../../picture/show.ts';"],
    ['reference/node/a.ts', "import '#reference/layers/gossip/gossip.ts';"],
    ['reference/operations/a.ts', "import '../../labs/catalog.ts';"],
    ['reference/operations/a.ts', "import type { Home } from '../daemon/home/home.ts';"],
    ['reference/operations/a.ts', "import '#reference/terminal/print.ts';"],
    ['reference/operations/network/a.ts', "import { isIPv4 } from 'node:net';"],
    ['reference/daemon/a.ts', "import '../commands/node/subcommand.ts';"],
    ['reference/start/a.mjs', "/** @type {import('../config.ts').Settings} */\nlet settings;"],
    ['reference/new-folder/a.ts', "import '#contracts/faults.ts';"],
    ['labs/harness/grading/a.ts', "import './node/host.ts';"],
    ['labs/harness/grading/a.ts', "import { build } from 'esbuild';"],
    ['labs/harness/verdict/a.ts', "import '../grading/grade.ts';"],
    ['labs/harness/class/a.ts', "import '#labs/harness/commands/perform.ts';"],
    ['labs/lab-02-frames/checks/a.ts', "import 'fs';"],
    ['labs/lab-02-frames/stub/a.ts', "import '../checkpoint.ts';"],
    ['labs/lab-02-frames/a.ts', "import '../../solutions/lab-02-frames/answers.ts';"],
    ['solutions/lab-01-content-address/a.ts', "import '../lab-02-frames/answers.ts';"],
    ['test/a.test.ts', "import { run } from './support/command.ts';"],
  ])('is refused in %s: %s', (file, text) => {
    expect(complaintsIn(file, text)).toEqual([
      expect.stringContaining('test/architecture/README.md'),
    ]);
  });
});

describe('the maps', () => {
  /** What the table allows against the order of a map, in which a folder may import only those before it. */
  const against = (folders) => {
    const placeOf = (file) => folders.findIndex((folder) => file.startsWith(folder));
    const files = SOURCES.filter((file) => placeOf(file) !== -1);
    // One file stands for all files of its folder that have the same row.
    const samples = new Map(files.map((file) => [`${placeOf(file)} ${rowOf(file)?.folder}`, file]));
    return [...samples.values()].flatMap((file) =>
      files
        .filter((target) => placeOf(target) > placeOf(file))
        .filter((target) => lists(rowOf(file)!, { place: 'kit', target, name: 'type' }))
        .map((target) => `${folders[placeOf(file)]} may import ${folders[placeOf(target)]}`)
        .slice(0, 1),
    );
  };

  it('of the reference lets a folder import only those above it', () => {
    const names = textOf('reference/README.md').match(/(?<=^ {6})\w+(?:\/|\.ts)/gm)!;
    const folders = names.map((name) => `reference/${name}`);
    expect(against(folders)).toEqual([]);
    expect(against(folders.toReversed())).not.toEqual([]);
  });

  it('of the harness lets a folder import only those below it', () => {
    const names = textOf('labs/harness/README.md').match(/(?<=^\| `)[^`]+/gm)!;
    const folders = names.map((name) => `labs/harness/${name}`);
    expect(against(folders.toReversed())).toEqual([]);
    expect(against(folders)).not.toEqual([]);
  });
});
