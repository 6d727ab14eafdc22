/** The one grader gives the same verdicts on its two hosts: Web Workers in Chromium, and Node.js. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { allLabs, findLab, type Lab } from '#labs/catalog.ts';
import { type Edit, grade, stop } from '#labs/harness/grading/grade.ts';
import { exitCodeOf } from '#labs/harness/grading/result.ts';
import { NO_RESULT } from '#labs/harness/matrix/mutant.ts';
import { mutantsOf, solutionOf, stubOf } from '#labs/harness/matrix/subjects.ts';
import { type Verdict, verdictOf } from '#labs/harness/verdict/verdict.ts';
import { write } from '#test/labs/harness/class/clone.ts';
import { checkOf } from '#test/labs/harness/grading/fixture/lab.ts';
import { browserMissing } from '#test/support/browser.ts';
import { temporary } from '#test/support/cleanups.ts';
import { textOf } from '#test/support/text.ts';
import { variantUnless } from '#test/support/variants.ts';
import type { Texts } from '#labs/workbench/grader/protocol.ts';
import { openGradingPage } from './page.ts';

const OPTIONS = { seed: '42', ownSeed: 'a1b2c3d4e5f6', withProgress: true };
/** These checks have inputs that measure memory. In 05.8, only the goal does. */
const OF_MEMORY = ['02.8', '04.7'];

const filesOf = (lab: Lab, folder: string, edits: readonly Edit[] = []): Texts => {
  const files = Object.fromEntries(
    lab.files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );
  for (const { file, find, replace } of edits) files[file] = files[file]!.split(find).join(replace);
  return files;
};

/** Leaves out what depends on memory. Of all other labs, every field is compared. */
const withoutMemory = (verdict: Verdict) => {
  if (!['02', '04', '05'].includes(verdict.lab)) return verdict;
  return verdict.checks
    .filter(({ id }) => !OF_MEMORY.includes(id))
    .map((check) =>
      check.id === '05.8' ? { ...check, proved: '', goal: '', figure: check.figure?.value } : check,
    );
};

it('has the same esbuild on both hosts', () => {
  const versionOf = (folder: string) => JSON.parse(textOf(`${folder}/package.json`)).version;
  expect(versionOf('labs/workbench/node_modules/esbuild-wasm')).toBe(
    versionOf('node_modules/esbuild'),
  );
});

describe.skipIf(browserMissing)('in Chromium', () => {
  let page: Awaited<ReturnType<typeof openGradingPage>>;
  beforeAll(async () => void (page = await openGradingPage()));
  afterAll(() => Promise.all([page.close(), stop()]));

  const gradeOnBoth = async (lab: Lab, files: Texts, checks?: string[]) => {
    const folder = temporary();
    for (const [name, text] of Object.entries(files)) write(folder, name, text);
    const [browser, node] = await Promise.all([
      page.grade(lab, { ...OPTIONS, files, checks }),
      grade({ ...OPTIONS, lab, folder, subject: 'mine', checks }),
    ]);
    return { browser, node: verdictOf(node, lab, { watching: true }) };
  };

  describe.each(allLabs())('lab $number has the verdict of Node.js', (lab) => {
    it('for the stub', variantUnless(lab.number === '07'), async () => {
      const { browser, node } = await gradeOnBoth(lab, filesOf(lab, stubOf(lab)));
      expect(withoutMemory(browser)).toEqual(withoutMemory(node));
      // The stub of the warm-up is written, and wrong.
      expect(exitCodeOf(browser)).toBe(lab.isWarmUp ? 1 : 3);
    });

    it('for the solution', async () => {
      const { browser, node } = await gradeOnBoth(lab, filesOf(lab, solutionOf(lab)));
      expect(withoutMemory(browser)).toEqual(withoutMemory(node));
      const ids = node.checks.map(({ id }) => id);
      expect(browser.checks.filter(({ verdict }) => verdict !== 'pass')).toMatchObject(
        ids
          .filter((id) => OF_MEMORY.includes(id))
          .map((id) => ({
            id,
            verdict: 'environment',
            needsTerminal: true,
            points: 0,
            reason: expect.stringContaining('needs the terminal'),
          })),
      );
      expect(await page.evaluate('reported.sort()')).toEqual(ids.sort());
    });

    it('for a mutant', async ({ skip }) => {
      const mutants = (await mutantsOf(lab)).filter(
        ({ remark, diagnosis, killedBy }) =>
          !remark && diagnosis !== NO_RESULT && !OF_MEMORY.includes(killedBy),
      );
      skip(mutants.length === 0, 'this lab has no mutants');
      const { edits, killedBy, diagnosis } = mutants[Math.floor(mutants.length / 2)]!;
      const { browser, node } = await gradeOnBoth(lab, filesOf(lab, solutionOf(lab), edits));
      expect(withoutMemory(browser)).toEqual(withoutMemory(node));
      expect(checkOf(browser, killedBy)).toMatchObject({
        finding: { diagnosis },
        where: { line: expect.any(Number) },
        token: expect.any(String),
      });
    });
  });

  describe('memory', () => {
    const gradeMutant = async (id: string, diagnosis: string) => {
      const lab = findLab(id.slice(0, 2))!;
      const { edits } = (await mutantsOf(lab)).find(
        (each) => each.killedBy === id && each.diagnosis === diagnosis,
      )!;
      const { browser, node } = await gradeOnBoth(lab, filesOf(lab, solutionOf(lab), edits), [id]);
      return [browser.checks[0]!, node.checks[0]!] as const;
    };

    it.each([
      ['02.8', 'keeps-what-it-gave'],
      ['04.7', 'friends-beyond-memory'],
    ])('gives no pass in %s to the mistake %s', async (id, diagnosis) => {
      expect(await gradeMutant(id, diagnosis)).toMatchObject([
        { verdict: 'environment', points: 0 },
        { verdict: 'fail' },
      ]);
    });

    it('lets the other inputs fail with the same token, and claims no rule about memory', async () => {
      const [browser, node] = await gradeMutant('04.7', 'closed-for-good');
      const [ofMemory, ...rules] = node.rules!;
      expect(ofMemory).toEqual({ name: 'memory is bounded', holds: true });
      expect(browser).toEqual({ ...node, rules, progress: expect.anything() });
    });

    it('neither charges nor excuses a slip whose control input measures memory', async () => {
      const lab = findLab('02')!;
      const files = {
        'right.ts': filesOf(lab, solutionOf(lab))['frames.ts']!,
        'frames.ts': `import * as right from './right.ts';
          export * from './right.ts';
          export const createDecoder = (bytesMax) => {
            const decoder = right.createDecoder(bytesMax);
            const push = (chunk) => {
              const found = decoder.push(chunk);
              if (found.some((body) => body.length > 255)) throw new RangeError('too long');
              return found;
            };
            return { ...decoder, push };
          };`,
      };
      const { browser, node } = await gradeOnBoth(lab, files, ['02.8']);
      expect(node.checks).toMatchObject([{ verdict: 'pass', leftOut: { reportedBy: ['02.4'] } }]);
      expect(browser.checks).toMatchObject([{ verdict: 'environment', points: 0, tried: 0 }]);
    });

    it('holds up no later step, and at last leads to the terminal', async () => {
      const lab = findLab('04')!;
      const files = filesOf(lab, solutionOf(lab));
      const unanswered = { ...files, 'answers.ts': filesOf(lab, stubOf(lab))['answers.ts']! };
      expect(await page.grade(lab, { ...OPTIONS, files: unanswered })).toMatchObject({
        next: { kind: 'question' },
      });
      expect(await page.grade(lab, { ...OPTIONS, files })).toMatchObject({
        state: 'open',
        next: { kind: 'terminal', check: '04.7' },
      });
    });

    it('leaves a goal open that it cannot measure', async () => {
      const lab = findLab('05')!;
      const past = textOf(`solutions/${lab.name}/wheats/clocks/past.ts`).replaceAll('../../', './');
      const files = { ...filesOf(lab, solutionOf(lab)), 'past.ts': past };
      const { browser, node } = await gradeOnBoth(lab, files, ['05.8']);
      expect(node.checks[0]!.goal!.isMet).toBe(true);
      expect(browser.checks[0]).toMatchObject({
        verdict: 'pass',
        goal: { isMet: false, text: expect.stringContaining('needs the terminal') },
      });
    });
  });

  describe('everyday code', () => {
    const lab = findLab('01')!;
    /** The solution, whose function runs `body` first. The file is saved as Notepad does it. */
    const withBody = (body: string, top = ''): Texts => ({
      'lib/right.ts': filesOf(lab, solutionOf(lab))['content.ts']!,
      'content.ts': [
        `\uFEFFimport * as right from './lib/right.js'; ${top}`,
        'export const canonical = (value) => {',
        body,
        'return right.canonical(value); };',
      ].join('\r\n'),
    });
    const jobOf = (body: string) => ({ ...OPTIONS, files: withBody(body), checks: ['01.1'] });

    it.each([
      ['const x = (1 + ;', 'content.ts:3 has a syntax error', ''],
      ['value.a.b.c.d.e.f;', 'content.ts:3 throws TypeError', ''],
      ['if (name) return;', 'content.ts:3 throws ReferenceError', ''],
      ['Date.now();', 'content.ts:3 uses Date.now', ''],
      ['Temporal.Now.instant();', 'content.ts:3 uses Temporal.Now', ''],
      ['using x = { [Symbol.dispose]: () => Math.random() };', 'content.ts:3 uses Math.random', ''],
      ['setTimeout(() => {});', 'content.ts:3 uses setTimeout', ''],
      ['const get = fetch;', 'content.ts:3 uses fetch', ''],
      ['postMessage(1);', 'content.ts:3 throws ReferenceError', ''],
      ['new Function("")();', 'content.ts:3 uses eval or new Function', ''],
      ['Promise.reject(new Error("late"));', 'content.ts:3 throws Error: late', ''],
      ['join();', 'content.ts:1 imports node:path', "import { join } from 'node:path';"],
      ['x();', './lib/right.ts is', "import { x } from './lib/Right';"],
    ])('fails in the same words for %s', async (body, reason, top) => {
      const { browser, node } = await gradeOnBoth(lab, withBody(body, top), ['01.1']);
      expect(browser).toEqual(node);
      expect(browser.checks[0]!.reason).toContain(reason);
    });

    it('prints the same, and has the same Buffer', async () => {
      const body = `const [bytes, ab] = [new Uint8Array(2), Buffer.from('ab')];
        console.log(ab.copy(bytes), ab.equals(bytes), ab.includes(bytes), ab, bytes);
        console.log(new Map([['a', { b: [1n] }]]), new Set([1]), new Error('x'), btoa('a'));`;
      const { browser, node } = await gradeOnBoth(lab, withBody(body), ['01.1']);
      expect(browser).toEqual(node);
      expect(browser.checks[0]!.printed).toContain('2 true true <Buffer 61 62>');
    });

    it('names a wrong regular expression on both hosts', async () => {
      const { browser, node } = await gradeOnBoth(lab, withBody('/a**/.test("");'), ['01.1']);
      for (const { problem } of [browser, node])
        expect(problem!.reason).toContain('Invalid regular expression');
    });

    it.each([
      ['console.log(new Set([1]).keys());', 'pass', 'unknown in a browser'],
      ['require("./lib/" + value);', 'environment', 'needs the terminal'],
    ])('says what it cannot do for %s', async (body, verdict, words) => {
      const [check] = (await page.grade(lab, jobOf(body))).checks;
      expect(check!.verdict).toBe(verdict);
      expect(check!.reason ?? check!.printed).toContain(words);
    });

    it('ends an endless loop, refuses a wrong job, and grades the next one', async () => {
      const { browser, node } = await gradeOnBoth(lab, withBody('for (;;);'), ['01.1']);
      expect(browser).toEqual(node);
      expect(browser.checks[0].reason).toMatch(/^content\.ts:\d+ is a loop that has not ended/);
      await expect(page.grade(lab, { ...jobOf(''), seed: '?' })).rejects.toThrow('a seed is');
      expect(exitCodeOf(await page.grade(lab, jobOf('')))).toBe(0);
    });

    it('grades nothing in a page that allows eval, or after it is closed', async () => {
      const other = await openGradingPage('');
      try {
        expect((await other.grade(lab, jobOf(''))).checks).toMatchObject([
          { verdict: 'defect', reason: expect.stringContaining('must forbid eval') },
        ]);
        const running = `{ const job = grader.call('grade', ${JSON.stringify(jobOf(''))}); grader.close(); job.catch(String) }`;
        expect(await other.evaluate(running)).toContain('closed');
        await expect(other.grade(lab, jobOf(''))).rejects.toThrow('closed');
      } finally {
        await other.close();
      }
    });
  });
});
