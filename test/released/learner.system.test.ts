/**
 * A learner who began with a released version goes on with today's kit: `reset` by the old program, `git pull`,
 * `undo`. The same points as before, and no file of the kit is taken.
 */
import {
  cpSync,
  existsSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { LABS } from '#labs/catalog.ts';
import type { CommandContext } from '#labs/harness/context/context.ts';
import { KIT_NAMES } from '#labs/harness/context/earlier.ts';
import { filesIn } from '#labs/harness/context/folder.ts';
import { plain } from '#labs/harness/context/layout.ts';
import { EXAMPLE_TEST } from '#labs/harness/context/own-tests.ts';
import { placesFor } from '#labs/harness/context/places.ts';
import { createStateFile } from '#labs/harness/context/state.ts';
import { undo } from '#labs/harness/commands/files.ts';
import { restoreMissing } from '#labs/harness/learner/restore.ts';
import { seedFor } from '#labs/harness/context/seed.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { ROOT, cleanUp, temporary } from '#test/support/command.ts';
import { RELEASED } from '#test/support/released.ts';
import { unpack } from './archive.ts';

const lab = LABS.find(({ number }) => number === '07')!;
const OWN = ['helper.ts', 'lib/larger.ts', 'notes.md'];
const SIX = ['answers.ts', 'clock.ts', 'given.ts', 'gossip.ts', 'log.ts', 'questions.ts'];

let root: string;
let said: string[];
let context: CommandContext;
const mine = (): string => context.places.learners(lab);
const withoutExample = (): string[] => filesIn(mine()).filter((name) => name !== EXAMPLE_TEST);
const kits = (): string => join(root, 'labs', lab.name);

/** The learner's clone after `reset` and `git pull`. */
beforeEach(() => {
  root = temporary();
  cpSync(join(ROOT, 'labs', lab.name), join(root, 'labs', lab.name), { recursive: true });
  unpack(join(RELEASED, '5a07bab/learner.tgz'), root);
  said = [];
  const note = (line: string): void => void said.push(line);
  const state = join(root, '.state');
  const places = {
    ...placesFor({}),
    root,
    course: root,
    here: root,
    classFolders: [root],
    state,
    learners: () => join(root, 'labs/mine', lab.name),
  };
  const say = (...lines: readonly string[]): void => void said.push(...lines);
  context = {
    places,
    state: createStateFile(state, note),
    paint: plain,
    say,
    note,
    clear: () => {},
  };
});
afterAll(async () => {
  cleanUp();
  await stop();
});

const pointsNow = async (): Promise<number> => {
  const ownSeed = context.state.ownSeed();
  const terms = { seed: seedFor(ownSeed, lab), ownSeed };
  return (await grade({ lab, subject: 'mine', folder: mine(), ...terms })).points;
};

describe('a learner who began with 5a07bab', () => {
  it('has the same points after reset, pull and undo', async () => {
    const before = context.state.progress(lab.name).aside!.points;
    expect(before).toBe(100);
    undo(lab, context);
    expect(said.join('\n')).toContain('6 files of lab 07 brought back');
    expect(withoutExample()).toEqual([...SIX, ...OWN].sort());
    expect(await pointsNow()).toBe(before);
  });

  it('leaves every file of the kit where it is', () => {
    undo(lab, context);
    expect(filesIn(kits())).toEqual(filesIn(join(ROOT, 'labs', lab.name)));
    // A file that is new in this folder belongs into the list, or `undo` takes it for a learner's.
    expect(KIT_NAMES).toEqual(expect.arrayContaining(readdirSync(join(ROOT, 'labs', lab.name))));
  });

  it('may have begun with the stub, and changes between both', () => {
    restoreMissing(context.places, lab);
    const stub = filesIn(mine());
    undo(lab, context);
    const work = readFileSync(join(mine(), 'clock.ts'), 'utf8');
    undo(lab, context);
    expect(filesIn(mine())).toEqual(stub);
    undo(lab, context);
    expect(withoutExample()).toEqual([...SIX, ...OWN].sort());
    expect(readFileSync(join(mine(), 'clock.ts'), 'utf8')).toBe(work);
  });

  it('finds the work that git left in the old folder, after a stash or a merge', async () => {
    const attic = join(context.places.state, 'attic', lab.name, '1');
    // Git takes away what the learner never changed.
    for (const name of SIX.filter((name) => !['given.ts', 'questions.ts'].includes(name))) {
      renameSync(join(attic, name), join(kits(), name));
    }
    rmSync(attic, { recursive: true });
    expect(restoreMissing(context.places, lab)).toMatch(/^moved from labs\/lab-07-gossip-sync to /);
    expect(filesIn(kits())).toEqual(filesIn(join(ROOT, 'labs', lab.name)));
    expect(await pointsNow()).toBe(100);
  });

  it('keeps what is written today: nothing moves over it', () => {
    restoreMissing(context.places, lab);
    writeFileSync(join(mine(), 'clock.ts'), '// written today');
    renameSync(
      join(context.places.state, 'attic', lab.name, '1', 'clock.ts'),
      join(kits(), 'clock.ts'),
    );
    expect(restoreMissing(context.places, lab)).toBeUndefined();
    expect(readFileSync(join(mine(), 'clock.ts'), 'utf8')).toBe('// written today');
    expect(existsSync(join(kits(), 'clock.ts'))).toBe(true);
  });
});
