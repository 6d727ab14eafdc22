/** What `diff` shows: changes to the stub as they are, and of the solution only what runs differently. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { subjectOf, type FolderSubject } from '#labs/harness/context/places.ts';
import { diff } from '#labs/harness/commands/diff.ts';
import { reset } from '#labs/harness/commands/files.ts';
import { restoreMissing } from '#labs/harness/learner/restore.ts';
import { giveUp } from '#labs/harness/commands/hints.ts';
import { unpack } from '#test/released/archive.ts';
import { temporary } from '#test/support/cleanups.ts';
import { RELEASED } from '#test/support/released.ts';
import { LAB, openContext, type TestContext } from './context.ts';

let context: TestContext;
beforeEach(() => (context = openContext()));
afterEach(() => context.end());

/** The output of `diff`, or of `diff of PATH`. */
const shown = async (of?: string): Promise<string> => {
  context.said();
  expect(await diff(LAB, subjectOf(context.places, LAB, of) as FolderSubject, context)).toBe(0);
  return context.said();
};

it('of a folder above the files of the lab names the command for those', () => {
  restoreMissing(context.places, LAB);
  expect(() => subjectOf(context.places, LAB, '.')).toThrow(
    /not the folder of lab 07.*run lab 07$/,
  );
  expect(subjectOf(context.places, LAB, 'mine').folder).toBe(context.places.learners(LAB));
});

describe('the stub', () => {
  it('is compared line by line, until the lab has passed', async () => {
    context.write('clock.ts', 'mine\n');
    expect(await shown()).toContain('-// stub clock.ts\n+mine');
    context.state.update(LAB.name, { passed: true });
    expect(await shown()).toContain("+ the solution's lines");
    reset(LAB, context);
    context.write('clock.ts', 'second\n');
    expect(await shown()).toContain('-// stub clock.ts\n+second');
  });

  it('is the same with the line ends of another system', async () => {
    context.write('clock.ts', '// stub clock.ts\r\n');
    expect(await shown()).toContain('no difference');
    reset(LAB, context);
    expect(context.said()).toContain('are unchanged from the stub: nothing to reset');
  });

  it('is compared with a file in UTF-16 too', async () => {
    context.write('clock.ts', '');
    const file = join(context.places.learners(LAB), 'clock.ts');
    writeFileSync(file, '\uFEFFmine\n', 'utf16le');
    expect(await shown()).toMatch(/\+\+\+ b\S+clock\.ts\n.*\n-\/\/ stub clock\.ts\n\+mine/);
  });

  it('is the same with other line breaks, but not with other words', async () => {
    const stub = [
      '/**\n * One and\n * two.\n */\nconst f = (\n  a,\n  b,\n) => {\n  todo();\n};\n',
      '// --- Rule ---\n\n// Three\n// and four.\nconst g = 1;\n',
      '/**\n * Five and\n * six.\n */\nh();\n',
    ];
    const mine = [
      '/** One and two. */\nconst f = (a, b) => {\n  mine();\n};\n',
      '// --- Rule ------\n\n// Three and four.\nconst g  = 1;\n',
      '/** Five or six. */\n// h();\n',
    ];
    writeFileSync(join(context.places.stub(LAB), 'clock.ts'), stub.join(''));
    context.write('clock.ts', mine.join(''));
    const text = await shown();
    expect(text).toMatch(/^--- a\Sstub\Sclock\.ts$/m);
    expect(text.match(/^[-+](?![-+]| the stub).*/gm)).toEqual([
      '-  todo();',
      '+  mine();',
      '-const g = 1;',
      '-/**',
      '- * Five and',
      '- * six.',
      '- */',
      '-h();',
      '+const g  = 1;',
      '+/** Five or six. */',
      '+// h();',
    ]);
  });

  it('of an earlier release is named, and not compared', async () => {
    const released = temporary();
    unpack(join(RELEASED, 'a9b2fc60', 'stubs.tar.br'), released);
    context.write(
      'clock.ts',
      readFileSync(join(released, 'labs', LAB.name, 'stub/clock.ts'), 'utf8'),
    );
    expect(await shown()).toMatch(
      /mine\nclock\.ts is the unchanged stub of an earlier release\n +next/,
    );
  });

  it('may be all that there is', async () => {
    restoreMissing(context.places, LAB);
    expect(await shown()).toMatch(/\nno difference\n {5}next {6}npm run lab 07$/);
  });

  it('cannot be compared without git: one line says so', async () => {
    context.write('clock.ts', 'mine\n');
    vi.stubEnv('PATH', '');
    const code = await diff(
      LAB,
      subjectOf(context.places, LAB, undefined) as FolderSubject,
      context,
    );
    vi.unstubAllEnvs();
    expect(code).toBe(4);
    expect(context.said()).toMatch(/diff needs git.*install it/);
  });
});

const SOLUTION = `
/** The larger of each two counters. */
export const merge = (left: Clock, right: Clock): Clock => {
  const merged = new Map(left);
  for (const [author, count] of right) merged.set(author, Math.max(count, merged.get(author) ?? 0));
  return merged;
};

export const create = (topic: string) => {
  const held = new Map<string, Entry>();
  const missing = (entry: Entry) => entry.links.filter((id) => !held.has(id));
  return {
    missing,
    has: (id) => held.has(id),
    add(entry: Entry) {
      if (missing(entry).length > 0) return false;
      held.set(entry.id, entry);
      return true;
    },
  };
};
`;

/** The same program by somebody else: other comments, order, types, braces and layout. */
const SAME = `import type { Clock } from './own.ts'
export function create(topic: string): Log {
    // mine
    const held: Map<string, Entry> = new Map()
    function add(entry) {
        if (missing(entry).length > 0) { return false }
        held.set(entry.id, entry) // now it is here
        return true
    }
    const missing = (entry: Entry) => { return entry.links.filter(id => !held.has(id)) }
    return { has(id) { return held.has(id) }, add, missing }
}

export const merge = (left, right) => {
    const merged = new Map(left)
    for (const [author, count] of right) {
        merged.set(author,
            Math.max(count, merged.get(author) ?? 0))
    }
    return merged
}
`;

describe('the solution', () => {
  const solve = (): void => {
    writeFileSync(join(context.places.solution(LAB), 'clock.ts'), SOLUTION);
    context.state.update(LAB.name, { passed: true });
  };
  beforeEach(solve);

  it.each([
    ['comments, order, types and layout', SAME],
    ['line ends and a byte-order mark', `\uFEFF${SOLUTION.replaceAll('\n', '\r\n')}`],
  ])('does not differ by %s', async (_, text) => {
    context.write('clock.ts', text);
    expect(await shown()).toMatch(/\nno difference\n {5}next /);
  });

  it('does not differ by UTF-16', async () => {
    context.write('clock.ts', '');
    const file = join(context.places.learners(LAB), 'clock.ts');
    writeFileSync(file, `\uFEFF${SOLUTION}`, 'utf16le');
    expect(await shown()).toMatch(/\nno difference\n {5}next /);
  });

  it('shows the lines that differ, below their file and function', async () => {
    const text = SAME.replace('?? 0', '|| 1').replace('return true', 'return held.size');
    context.write('clock.ts', text);
    const [, ...lines] = (await shown()).split('\n');
    expect(lines).toEqual([
      '',
      'clock.ts  merge',
      '    const merged = new Map(left);',
      '    for (const [author, count] of right)',
      '-     merged.set(author, Math.max(count, merged.get(author) || 1));',
      '+     merged.set(author, Math.max(count, merged.get(author) ?? 0));',
      '    return merged;',
      '  }',
      '',
      'clock.ts  add',
      '    if (missing(entry).length > 0) return false;',
      '    held.set(entry.id, entry);',
      '-   return held.size;',
      '+   return true;',
      '  }',
      '',
      '     next      npm run lab 07',
    ]);
  });

  it('finds functions that were moved to another file, or renamed', async () => {
    const [, merge, create] = SOLUTION.split(/(?=^export )/m);
    context.write('clock.ts', `export { merge } from './lib/merge.ts';\n${create}`);
    mkdirSync(join(context.places.learners(LAB), 'lib'));
    writeFileSync(
      join(context.places.learners(LAB), 'lib/merge.ts'),
      merge!.replace('merge =', 'larger ='),
    );
    expect(await shown()).toContain('\nno difference\n');
  });

  it("leaves out the learner's tests", async () => {
    context.write('clock.ts', SOLUTION);
    context.write('own.test.ts', 'const twice = (count: number) => 2 * count;');
    expect(await shown()).toContain('\nno difference\n');
  });

  it('is compared with code that cannot be read, too', async () => {
    context.write('clock.ts', `${SOLUTION}\n}} const`);
    expect(await shown()).toMatch(/ next {6}npm run lab 07$/);
  });

  it('is closed until the lab has passed or was given up, by whatever path', async () => {
    context.state.update(LAB.name, { passed: false });
    restoreMissing(context.places, LAB);
    for (const of of ['solution', join(context.places.root, 'solution')]) {
      await expect(shown(of)).rejects.toThrow(
        /^the solution opens when lab 07 has passed, or with /,
      );
    }
    giveUp(LAB, context);
    expect(await shown('solution')).toContain('+export const merge');
  });
});
