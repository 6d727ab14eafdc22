/** A learner's files: restored, reset, brought back; byte for byte, and nothing ever lost. */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { filesIn } from '#labs/harness/context/folder.ts';
import { seedIn } from '#labs/harness/context/seed.ts';
import { addExample, reset, undo } from '#labs/harness/commands/files.ts';
import { restoreMissing } from '#labs/harness/learner/restore.ts';
import { itOnUnix } from '#test/support/systems.ts';
import { LAB, openContext, type TestContext } from './context.ts';

let context: TestContext;
beforeEach(() => (context = openContext()));
afterEach(() => context.end());

const STUB = {
  'clock.ts': '// stub clock.ts\n',
  'log.ts': '// stub log.ts\n',
};
/** A text that no editor would write. Its bytes would show a change of encoding or of line ends. */
const MINE = 'const mine = "é\u0000";\r\n\r\n';

const atticNumbers = (): string[] =>
  readdirSync(join(context.places.state, 'attic', LAB.name)).sort();

describe('a missing file', () => {
  it('is restored from the stub, in one line; others are left alone', () => {
    expect(restoreMissing(context.places, LAB)).toMatch(
      /^mine created with the starter files: clock\.ts, /,
    );
    expect(context.files()).toEqual(STUB);
    context.write('clock.ts', MINE);
    context.remove('log.ts');
    expect(restoreMissing(context.places, LAB)).toBe('mine had no log.ts: restored from the stub');
    expect(context.files()).toEqual({ ...STUB, 'clock.ts': MINE });
    expect(restoreMissing(context.places, LAB)).toBeUndefined();
  });
});

describe('reset and undo', () => {
  it('go there and back, and there again, byte for byte', () => {
    context.write('clock.ts', MINE);
    reset(LAB, context);
    expect(context.said()).toMatch(
      /kept in \.state\/attic\/lab-07-gossip-sync\/1; .*\n.* lab 07 undo\n.* lab 07$/,
    );
    expect(context.files()).toEqual(STUB);
    for (const expected of [{ ...STUB, 'clock.ts': MINE }, STUB, { ...STUB, 'clock.ts': MINE }]) {
      undo(LAB, context);
      expect(context.files()).toEqual(expected);
    }
    expect(atticNumbers()).toEqual(['1', '2', '3', '4']);
  });

  it('take with them what the last grading found, and bring it back', () => {
    const known = { verdicts: { '07.1': 'pass' }, points: 4, passed: true } as const;
    const seen = () => {
      const { verdicts, points, passed } = context.state.progress(LAB.name);
      return { verdicts, points, passed };
    };
    context.write('clock.ts', MINE);
    context.state.update(LAB.name, known);
    reset(LAB, context);
    expect(seen()).toEqual({ verdicts: {}, points: 0, passed: false });
    undo(LAB, context);
    expect(seen()).toEqual(known);
    undo(LAB, context);
    expect(seen()).toEqual({ verdicts: {}, points: 0, passed: false });
  });

  it('a second reset leaves the first to be undone', () => {
    context.write('clock.ts', MINE);
    reset(LAB, context);
    context.said();
    reset(LAB, context);
    expect(context.said()).toContain('are unchanged from the stub: nothing to reset');
    undo(LAB, context);
    expect(context.files()['clock.ts']).toBe(MINE);
  });

  it('keeps what was written after a reset', () => {
    context.write('clock.ts', MINE);
    reset(LAB, context);
    context.write('clock.ts', 'second');
    undo(LAB, context);
    expect(context.files()['clock.ts']).toBe(MINE);
    undo(LAB, context);
    expect(context.files()['clock.ts']).toBe('second');
  });

  it('never writes into a folder of the attic that is there, whatever the state says', () => {
    context.write('clock.ts', MINE);
    reset(LAB, context);
    context.state.update(LAB.name, { attic: 0 });
    context.write('clock.ts', 'second');
    reset(LAB, context);
    const first = join(context.places.state, 'attic', LAB.name, '1', 'clock.ts');
    expect(readFileSync(first, 'utf8')).toBe(MINE);
    expect(atticNumbers()).toEqual(['1', '2']);
  });

  it('undo without a reset is refused', () => {
    expect(() => undo(LAB, context)).toThrow('nothing to undo in lab 07');
    expect(existsSync(join(context.places.state, 'attic'))).toBe(false);
  });
});

describe("a learner's own files", () => {
  const mine = (): string => context.places.learners(LAB);
  const put = (name: string, text: string): void => {
    mkdirSync(dirname(join(mine(), name)), { recursive: true });
    writeFileSync(join(mine(), name), text);
  };

  it('leave with a reset, subfolders too, and come back with undo', () => {
    context.write('clock.ts', MINE);
    put('lib/deep/queue.ts', MINE);
    put('notes.md', 'later\n');
    const all = filesIn(mine());
    reset(LAB, context);
    expect(filesIn(mine())).toEqual(LAB.files);
    expect(existsSync(join(mine(), 'lib'))).toBe(false);
    put('second.ts', 'second');
    undo(LAB, context);
    expect(filesIn(mine())).toEqual(all);
    expect(readFileSync(join(mine(), 'lib/deep/queue.ts'), 'utf8')).toBe(MINE);
    undo(LAB, context);
    expect(filesIn(mine())).toEqual([...LAB.files, 'second.ts'].sort());
  });

  it('are worth a reset when the files of the lab are still the stub', () => {
    context.write('clock.ts', STUB['clock.ts']);
    put('notes.md', 'later\n');
    reset(LAB, context);
    expect(context.said()).toContain('kept in');
    undo(LAB, context);
    expect(readFileSync(join(mine(), 'notes.md'), 'utf8')).toBe('later\n');
  });

  itOnUnix(
    'are not packages, a history, or what a link leads to elsewhere: these stay untouched',
    () => {
      const elsewhere = join(context.places.root, 'elsewhere');
      mkdirSync(elsewhere);
      writeFileSync(join(elsewhere, 'log.ts'), 'outside');
      context.write('clock.ts', MINE);
      context.remove('log.ts');
      symlinkSync(join(elsewhere, 'log.ts'), join(mine(), 'log.ts'));
      symlinkSync(elsewhere, join(mine(), 'lib'));
      symlinkSync('clock.ts', join(mine(), 'same.ts'));
      put('node_modules/large/index.js', 'large');
      put('.git/HEAD', 'ref: refs/heads/main');
      expect(filesIn(mine())).toEqual(['clock.ts', 'same.ts']);
      reset(LAB, context);
      expect(filesIn(join(context.places.state, 'attic', LAB.name, '1'))).toEqual([
        'clock.ts',
        'same.ts',
      ]);
      expect(context.files()).toEqual(STUB);
      undo(LAB, context);
      expect(readFileSync(join(mine(), 'same.ts'), 'utf8')).toBe(MINE);
      expect(readFileSync(join(elsewhere, 'log.ts'), 'utf8')).toBe('outside');
      expect(existsSync(join(mine(), 'node_modules/large/index.js'))).toBe(true);
      expect(existsSync(join(mine(), '.git/HEAD'))).toBe(true);
    },
  );

  it('include the seed of the questions, which survives a reset', () => {
    context.write('clock.ts', MINE);
    put('seed.txt', 'abc is the seed\n');
    reset(LAB, context);
    expect(seedIn(mine())).toBe('abc');
    reset(LAB, context);
    expect(context.said()).toContain('are unchanged from the stub: nothing to reset');
    undo(LAB, context);
    expect(seedIn(mine())).toBe('abc');
  });
});

describe("a learner's tests", () => {
  const EXAMPLE = 'example.test.ts';
  const path = (name: string): string => join(context.places.learners(LAB), name);
  const textOf = (name: string): string => readFileSync(path(name), 'utf8');
  beforeEach(() => writeFileSync(join(context.places.stub(LAB), EXAMPLE), 'example'));

  it('begin with the example, which stays away once it is deleted', () => {
    addExample(LAB, context);
    expect(restoreMissing(context.places, LAB)).toMatch(/: clock\.ts, log\.ts, example\.test\.ts$/);
    context.remove(EXAMPLE);
    context.remove('log.ts');
    addExample(LAB, context);
    restoreMissing(context.places, LAB);
    expect(filesIn(context.places.learners(LAB))).toEqual(LAB.files);
    expect(context.said()).toBe('');
  });

  it('get the example in a folder that was begun without it', () => {
    context.write('clock.ts', MINE);
    context.remove(EXAMPLE);
    addExample(LAB, context);
    expect(context.said()).toContain('npm run lab 07 test');
    expect([textOf('clock.ts'), textOf(EXAMPLE)]).toEqual([MINE, 'example']);
  });

  it('are never replaced by the example, a reset or an undo', () => {
    context.write('clock.ts', MINE);
    context.write(EXAMPLE, 'first');
    addExample(LAB, context);
    reset(LAB, context);
    expect(textOf(EXAMPLE)).toBe('first');
    context.write(EXAMPLE, 'second');
    context.write('new.test.ts', 'new');
    reset(LAB, context);
    expect(context.said()).toContain('are unchanged from the stub: nothing to reset');
    undo(LAB, context);
    expect(['clock.ts', EXAMPLE, 'new.test.ts'].map(textOf)).toEqual([MINE, 'second', 'new']);
  });

  it('come back from the attic, where the reset of a released version put them', () => {
    context.write('old.test.ts', 'old');
    context.write('clock.ts', MINE);
    reset(LAB, context);
    rmSync(path('old.test.ts'));
    undo(LAB, context);
    expect(textOf('old.test.ts')).toBe('old');
  });
});
