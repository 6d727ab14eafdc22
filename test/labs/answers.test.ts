/** Every question of every lab takes the example of its stub, and understands or explains an answer of another type. */
import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { ELECTIVES, findLab, LABS, type Lab } from '#labs/catalog.ts';
import type { Check, Finding, Parts } from '#labs/checkpoint.ts';
import { bundleOnce } from '#labs/harness/grading/bundle.ts';
import { diskFiles } from '#labs/harness/grading/node/files.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { PARENTHESES } from '#labs/harness/checks/parentheses.ts';
import { type Edit, folderSubject, type Subject } from '#labs/harness/grading/subject.ts';
import { drawFor } from '#labs/harness/grading/target.ts';
import { stubOf } from '#labs/harness/matrix/subjects.ts';

const MISTYPED = 'answer-of-another-type';
/** The diagnoses that refuse the form of an answer. */
const MALFORMED = /another-type|too-long|(?:^|-)no-(?!binding|peer-nonce)/;

/** The answers of a stub with these edits, or why they cannot be bundled. */
const editedStub = async (
  lab: Lab,
  edits: readonly Omit<Edit, 'file'>[],
): Promise<Parts | string> => {
  const subject = folderSubject(
    diskFiles,
    lab,
    stubOf(lab),
    edits.map((edit) => ({ file: 'answers.ts', ...edit })),
  ) as Subject;
  const bundle = await bundleOnce(nodeHost, { ...subject, parts: { answers: 'answers.ts' } });
  return bundle.ok ? runInThisContext(bundle.script)() : bundle.problem.reason;
};

const inputsOf = (check: Check): readonly unknown[] =>
  check.inputs(drawFor(check, { seed: '1', ownSeed: 'own1' }));

/** Does with an answer all that the grader does. */
const findingOf = (check: Check, input: unknown, parts: Parts): Finding | undefined => {
  const observation: unknown = JSON.parse(JSON.stringify(check.observe(parts, input)));
  check.describe?.(input, observation);
  check.kept?.write(observation);
  return check.judge(input, observation);
};

/** The same answer in Maps, Sets and BigInts. */
const inOtherTypes = (value: unknown): unknown => {
  if (Number.isInteger(value)) return BigInt(value as number);
  if (typeof value !== 'object' || value === null) return value;
  if (!Array.isArray(value))
    return new Map(Object.entries(value).map(([key, item]) => [key, inOtherTypes(item)]));
  const items = value.map(inOtherTypes);
  return new Set(items).size === items.length ? new Set(items) : items;
};

/** The answer with another value in place of all of it, and in place of its first number or string. */
const withPart = (answer: unknown, other: (part: unknown) => unknown): readonly unknown[] => {
  const [first] = typeof answer === 'object' ? Object.entries(answer ?? {}) : [];
  const inner = first
    ? withPart(first[1], other).map((part) =>
        Object.assign(structuredClone(answer as object), { [first[0]]: part }),
      )
    : [];
  return [other(answer), ...inner.slice(-1)];
};

const cyclic: unknown[] = [];
cyclic.push(cyclic);
const BEYOND_JSON = [
  Number.NaN,
  Infinity,
  Symbol('a'),
  () => 1,
  cyclic,
  /a/,
  new Map().keys(),
  Promise.resolve(1),
];
const ODD = [undefined, null, 0.5, [], {}, { toString: 1 }, new Date(0), new Uint8Array(2)];

/** A teacher's own labs follow these, and may ask their questions in another way. */
const OF_KIT = [...LABS.filter(({ number }) => Number(number) <= 13), ...ELECTIVES];

describe.each(OF_KIT)('$name', async (lab) => {
  const checks = (await lab.checkpoint()).checks.filter(({ verb }) => verb !== 'implement');
  const answers = await import(`../../solutions/${lab.name}/answers.ts`);

  it('takes each example in place of its todo', async () => {
    const stub = readFileSync(`${stubOf(lab)}/answers.ts`, 'utf8');
    const edits = checks.map(({ id }) => {
      const find = `todo('${id}')`;
      const comment = stub.slice(0, stub.indexOf(find)).split('/**').at(-1)!;
      return { find, replace: comment.split('`').at(-2)!.replaceAll('\n *', '\n') };
    });
    const parts = await editedStub(lab, edits);
    if (typeof parts === 'string') throw new Error(parts);
    for (const check of checks) {
      for (const input of inputsOf(check)) {
        expect(findingOf(check, input, parts)?.diagnosis ?? '').not.toMatch(MALFORMED);
      }
    }
  });

  it.each(checks)('$id understands or explains other types', (check) => {
    const [input] = inputsOf(check);
    const right = check.observe({ answers }, input);
    const judged = (written: unknown): Finding | undefined =>
      findingOf(check, input, { answers: { [check.place.symbol]: written } });
    expect(judged(inOtherTypes(right))).toBeUndefined();
    for (const value of BEYOND_JSON) {
      const findings = withPart(right, () => value).flatMap((answer) => judged(() => answer) ?? []);
      expect(findings).not.toEqual([]);
      for (const { diagnosis, because } of findings) {
        expect([diagnosis, because.includes('async')]).toEqual([
          MISTYPED,
          value instanceof Promise,
        ]);
      }
    }
    for (const answer of ODD.flatMap((value) => withPart(right, () => value))) {
      expect(() => judged(answer)).not.toThrow();
    }
    const swapped = withPart(right, (part) =>
      typeof part === 'string' ? 1 : JSON.stringify(part),
    );
    // The pairs of 01.9 hold any values.
    for (const answer of check.id === '01.9' ? swapped.slice(0, 1) : swapped) {
      expect(judged(answer)?.diagnosis ?? MISTYPED).toMatch(MALFORMED);
    }
  });
});

describe('the advice about parentheses', async () => {
  const lab = findLab('05')!;
  const check = (await lab.checkpoint()).checks.find(({ id }) => id === '05.9')!;

  it.each([
    ['{ accepted: [1], balances: { ann: 1 } }', true],
    ["{\n  // mine\n  'a-b': [1],\n}", true],
    ['{ accepted: [1] }', true],
    ['{ accepted, balances: {} }', true],
    ['({ accepted: [1 2] })', false],
    ['{ accepted: [1 2] }', false],
    ['{ return { accepted: [1] balances: {} }; }', false],
    ['{ outer: for (;;) { break outer; } }', false],
    ['{ accepted: [1] }; const a = (', false],
    ['{ const accepted = [1]; }', false],
  ])('for () => %j: %s', async (replace, isAdvised) => {
    const parts = await editedStub(lab, [{ find: "{\n  return todo('05.9');\n}", replace }]);
    const words =
      typeof parts === 'string' ? parts : findingOf(check, inputsOf(check)[0], parts)!.because;
    expect(words.includes(PARENTHESES)).toBe(isAdvised);
  });
});
