/** A context without a terminal: a lab with a stub and a solution in a folder of its own. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findLab, type Lab } from '#labs/catalog.ts';
import type { CommandContext } from '#labs/harness/context/context.ts';
import { plain } from '#labs/harness/context/layout.ts';
import { createStateFile } from '#labs/harness/context/state.ts';
import { copyAll } from '#test/support/copy.ts';

export const LAB: Lab = {
  ...findLab('07')!,
  files: ['clock.ts', 'log.ts'],
};

export interface TestContext extends CommandContext {
  /** What was said since the last call. */
  said(): string;
  /** The learner's files, by name. */
  files(): { readonly [name: string]: string };
  write(name: string, text: string): void;
  remove(name: string): void;
  end(): void;
}

/** A learner who has nothing yet. */
export const openContext = (): TestContext => {
  const root = mkdtempSync(join(tmpdir(), 'murmuration-context-'));
  const places = {
    root,
    course: root,
    here: root,
    classFolders: [root],
    state: join(root, '.state'),
    learners: () => join(root, 'mine'),
    stub: () => join(root, 'stub'),
    solution: () => join(root, 'solution'),
  };
  const names = LAB.files;
  for (const folder of ['stub', 'solution']) {
    mkdirSync(join(root, folder));
    for (const name of names) writeFileSync(join(root, folder, name), `// ${folder} ${name}\n`);
  }
  let lines: string[] = [];
  const path = (name: string): string => join(root, 'mine', name);
  const note = (line: string): void => void lines.push(line);
  return {
    places,
    state: createStateFile(places.state, note),
    paint: plain,
    say: (...more) => void lines.push(...more),
    note,
    clear: () => {},
    said() {
      const text = lines.join('\n');
      lines = [];
      return text;
    },
    files: () => Object.fromEntries(names.map((name) => [name, readFileSync(path(name), 'utf8')])),
    write(name, text) {
      copyAll(places.stub(), join(root, 'mine'), { force: false });
      writeFileSync(path(name), text);
    },
    remove: (name) => rmSync(path(name)),
    end: () => rmSync(root, { recursive: true, force: true, maxRetries: 10 }),
  };
};
