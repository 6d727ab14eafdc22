/** The map and the doctor, what the kit says about defects of its own, and whose layers are whose. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Fault } from '#contracts/faults.ts';
import { allLabs, CORE_PATH, ELECTIVES, findLab, LABS, PHASES, WARM_UP } from '#labs/catalog.ts';
import { examine } from '#labs/harness/commands/doctor.ts';
import { giveUp, hint } from '#labs/harness/commands/hints.ts';
import { map } from '#labs/harness/commands/map.ts';
import { afterPass } from '#labs/harness/commands/next-step.ts';
import { statusOf } from '#labs/harness/learner/progress.ts';
import { editionOfCapstone, editionOfGate } from '#labs/harness/learner/upgrade.ts';
import { NODE, otherLayers } from '#labs/harness/commands/with-mine.ts';
import { editionOf } from '#labs/harness/context/edition.ts';
import { fitTerminal } from '#labs/harness/context/layout.ts';
import type { LabProgress } from '#labs/harness/context/state.ts';
import { errorOutputOf } from '#labs/harness/context/trouble.ts';
import { countBeats } from '#test/support/beats.ts';
import { itOnUnix } from '#test/support/systems.ts';
import { LAB, openContext, type TestContext } from './context.ts';

let context: TestContext;
beforeEach(() => {
  const { places, ...rest } = openContext();
  context = { ...rest, places: { ...places, learners: ({ name }) => join(places.root, name) } };
});
afterEach(() => context.end());

/** Remembers this, and gives the learner a file of that lab, unless only its stub was graded. */
const graded = (name: string, progress: LabProgress) => {
  context.state.update(name, progress);
  if (statusOf(progress) === 'stub') return;
  const folder = join(context.places.root, name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, (allLabs().find((lab) => lab.name === name) ?? LAB).files[0]!),
    '// work\n',
  );
};

describe('the map', () => {
  it.each([
    [{}, 'stub'],
    [{ verdicts: { a: 'unfinished' }, points: 0 }, 'stub'],
    [{ verdicts: { a: 'fail' }, points: 0 }, 'begun'],
    [{ verdicts: { a: 'pass', b: 'unfinished' }, points: 4 }, 'begun'],
    [{ verdicts: { a: 'pass', b: 'fail' }, points: 4, gaveUp: true }, 'gave up'],
    [{ verdicts: { a: 'pass', b: 'pass' }, points: 8, gaveUp: true }, 'yours'],
    [{ verdicts: {}, points: 0, passed: true }, 'stub'],
    [{ verdicts: { a: 'pass' }, points: 8, problem: 'log.ts:1 has a syntax error' }, 'begun'],
  ] as const)('%j: %s', (progress, standing) => {
    expect(statusOf(progress)).toBe(standing);
  });

  it('offers the core path until its labs have passed', async () => {
    await map(context, false);
    expect(context.said()).toMatch(
      /core path is labs 01, 05, 06, 07 and 09: 15.5 hours[^]*begin with lab 07/,
    );
    for (const name of CORE_PATH) graded(name, { verdicts: { a: 'pass' }, points: 100 });
    await map(context, false);
    expect(context.said()).not.toContain('core path');
  });

  it('shows points, and one next command: the lab, the gate, the real node, the capstone', async () => {
    await map(context, false, [LAB]);
    expect(context.said().split('\n').slice(-5)).toEqual([
      '  07  Gossip sync  not begun, 7 hours  ┐ Systems',
      '                                       ┘ gate 3: integration test',
      '  capstone         final test of all your labs together',
      '',
      '     next      npm run lab 07',
    ]);
    graded(LAB.name, {
      verdicts: { a: 'pass', b: 'fail' },
      points: 4,
      pointsMax: 9,
      edition: editionOf(LAB.name),
    });
    await map(context, false, [LAB]);
    expect(context.said()).toContain('Gossip sync  4 of 9 points');
    giveUp(LAB, context);
    context.said();
    await map(context, false, [LAB]);
    expect(context.said()).toMatch(/sync {2}gave up [^]*lab 07 diff$/);
    graded(LAB.name, { verdicts: { a: 'pass', b: 'pass' } });
    await map(context, false, [LAB]);
    expect(context.said()).toMatch(/sync {2}passed, 4 points [^]*lab gate 3$/);
    graded('gate-3', { passed: true });
    await map(context, false, [LAB]);
    expect(context.said()).toMatch(/sync {2}passed, 4 points [^]*lab 07 graft$/);
    graded(LAB.name, { grafted: true });
    await map(context, false, [LAB]);
    expect(context.said()).toMatch(/\n {5}next {6}npm run lab capstone$/);
    graded('capstone', { passed: true, edition: editionOfCapstone() });
    await map(context, false, [LAB]);
    expect(context.said()).toMatch(
      /\n {2}capstone +passed\n[^]*\n {5}done {6}you have passed every lab[^]*lab 07 diff$/,
    );
  });

  /** The map of a learner in the kit, with a warm-up and four electives. */
  const largestMap = async (columns: number) => {
    const more = (number, title, row) => ({ ...row, number, name: `lab-${number}`, title });
    const labs = [
      WARM_UP,
      ...LABS.slice(0, 13),
      ...['15', '16', '17', '18'].map((each) => more(each, 'Replicated data types', ELECTIVES[0])),
    ];
    fitTerminal({ columns }, {});
    const places = { ...context.places, root: join(import.meta.dirname, '../../../..') };
    await map({ ...context, places }, false, labs).finally(() => fitTerminal({}, {}));
    return context.said();
  };
  const widthOf = (text: string) => Math.max(...text.split('\n').map(({ length }) => length));

  it('fits 80 by 24 with the prompt, also with a warm-up and four electives', async () => {
    const { name } = findLab('09')!;
    graded(name, { verdicts: { a: 'pass' }, points: 100, turn: 1, edition: editionOf(name) });
    const text = await largestMap(80);
    expect(text).toMatch(/^ {2}09 {2}Merge and quarantine +passed, 100 points +┐ Ownership$/m);
    expect(text.match(/^ {2}\d\d {2}/gm)).toHaveLength(18);
    expect(text).toContain('chapter   Snapshots and Crash Consistency: npm run lab 10 read');
    // What this computer lacks comes first, and takes lines of its own.
    expect(text.replace(/^It lacks .*\n(?: {7,}.*\n)*/gm, '').split('\n')).toHaveLength(23);
    expect(widthOf(text)).toBeLessThanOrEqual(80);
  });

  it('is a list in 40 columns', async () => {
    const text = await largestMap(40);
    expect(text).toMatch(
      /\nSystems\n {2}06 {2}Signed record: [^]*\n {2}gate 3: integration test\n/,
    );
    expect(text).toMatch(/\n {2}00 {2}Rumor: not begun, 10 minutes\s+\(warm-up\)\nFoundations/);
    expect(widthOf(text)).toBeLessThanOrEqual(40);
  });

  it("names the chapter of a teacher's lab by its title", async () => {
    writeFileSync(join(context.places.root, '16-counters.md'), '\uFEFF# Counters\r\n');
    await map(context, false, [{ ...LAB, number: '14', chapter: '16-counters.md' }]);
    expect(context.said()).toContain('chapter   Counters: npm run lab 14 read\n');
  });

  it('leads to the gate of a phase when its labs are done, and remembers that it was passed', async () => {
    const labs = [
      { ...LAB, name: 'lab-1', phase: 1 },
      { ...LAB, phase: 2 },
    ];
    graded('lab-1', { verdicts: { a: 'pass' }, points: 100, pointsMax: 100 });
    await map(context, false, labs);
    expect(context.said()).toMatch(/ gate 1: integration test[^]*next {6}npm run lab gate 1$/);
    graded('gate-1', { passed: true, edition: editionOfGate(PHASES[0]!) });
    await map(context, false, labs);
    expect(context.said()).toMatch(/ gate 1: passed\n[^]*next {6}npm run lab 07$/);
    // What was begun comes first.
    graded('gate-1', { passed: false });
    graded(LAB.name, { verdicts: { a: 'fail' }, points: 4, pointsMax: 9 });
    await map(context, false, labs);
    expect(context.said()).toMatch(/next {6}npm run lab 07$/);
  });

  const YOURS = { verdicts: { a: 'pass' }, points: 100 } as const;
  const BEGUN = { verdicts: { a: 'fail' }, points: 10 } as const;
  const upTo = (last: number) =>
    Object.fromEntries(LABS.slice(0, last).map(({ number }) => [number, YOURS]));

  it.each<[string, Record<string, LabProgress>, string]>([
    ['a look at a stub', { '07': { verdicts: { a: 'unfinished' }, turn: 1 } }, '00'],
    ['a line of the warm-up', { '00': { ...BEGUN, turn: 1 } }, '00'],
    ['the warm-up', { '00': { ...YOURS, turn: 1 } }, '01'],
    [
      'a lab, and a try of the warm-up',
      { '05': { ...BEGUN, turn: 1 }, '00': { ...BEGUN, turn: 2 } },
      '05',
    ],
    ['a start in the middle', { '07': { ...YOURS, turn: 1 } }, '08'],
    ['a try, then the start', { '07': { ...BEGUN, turn: 1 }, '01': { ...YOURS, turn: 2 } }, '02'],
    ['two labs begun', { '01': { ...BEGUN, turn: 1 }, '07': { ...BEGUN, turn: 2 } }, '07'],
    ['the last lab first', { '13': { ...YOURS, turn: 1 } }, '01'],
    ['a syntax error', { '05': { problem: 'ledger.ts:1 has a syntax error', turn: 1 } }, '05'],
    ['a lab given up', { '01': { ...BEGUN, gaveUp: true, turn: 1 } }, '02'],
    ['a gate left out', upTo(5), 'gate 2'],
    ['a later gate', { ...upTo(5), 'gate-2': { passed: true } }, '06'],
    ['the capstone, without gates and grafts', { ...upTo(13), capstone: { passed: true } }, '15'],
    ['an elective too', { ...upTo(13), capstone: { passed: true }, 15: YOURS }, '16'],
    [
      'all electives',
      { ...upTo(13), capstone: { passed: true }, 15: YOURS, 16: YOURS, 17: YOURS, 18: YOURS },
      '13 diff',
    ],
    ['an elective begun early', { 15: { ...BEGUN, turn: 1 } }, '01'],
    ['all labs, and an elective begun', { ...upTo(13), 15: { ...BEGUN, turn: 1 } }, 'gate 4'],
  ])('has the right next command after %s', async (_, known, next) => {
    for (const [name, progress] of Object.entries(known)) {
      graded(findLab(name)?.name ?? name, progress);
    }
    await map(context, true);
    expect(JSON.parse(context.said()).next).toBe(`npm run lab ${next}`);
  });

  it('leads through the labs of a class, and no others', async () => {
    const file = { schema: 'murmuration/class/1', class: 'c', seed: 'a'.repeat(32), labs: ['07'] };
    const [folder] = context.places.classFolders;
    mkdirSync(folder!, { recursive: true });
    writeFileSync(join(folder!, 'class.json'), JSON.stringify(file));
    await map(context, false);
    expect(context.said()).toMatch(/next {6}npm run lab 07$/);
    graded(LAB.name, { ...YOURS, grafted: true });
    await map(context, false);
    expect(context.said()).toMatch(/done {6}every lab of your class has passed/);
  });

  it('leads to an elective that the class names', async () => {
    const file = { schema: 'murmuration/class/1', class: 'c', seed: 'a'.repeat(32), labs: ['15'] };
    const [folder] = context.places.classFolders;
    mkdirSync(folder!, { recursive: true });
    writeFileSync(join(folder!, 'class.json'), JSON.stringify(file));
    await map(context, false);
    expect(context.said()).toMatch(
      /capstone .*\n {2}15 {2}Replicated log .*\(elective\)[^]* npm run lab 15$/,
    );
  });

  it('spends no hint while the files do not load', async () => {
    graded(LAB.name, { ...BEGUN, problem: 'log.ts:1 has a syntax error' });
    await hint(LAB, undefined, context);
    expect(context.said()).toMatch(/did not load[^]*log\.ts:1[^]*next {6}npm run lab 07$/);
    expect(context.state.progress(LAB.name).hints).toBeUndefined();
  });

  it('leads to the real node after the first pass, and to the map once that was seen', () => {
    expect(afterPass(LAB, {})).toBe('npm run lab 07 graft');
    expect(afterPass(findLab('15')!, {})).toBe('npm run lab 15 graft');
    expect(afterPass(LAB, { grafted: true })).toBe('npm run lab');
  });

  it('does not let a lab be given up that has passed', () => {
    graded(LAB.name, { passed: true });
    giveUp(LAB, context);
    expect(context.said()).toContain('nothing to give up');
    expect(context.state.progress(LAB.name).gaveUp).toBeUndefined();
  });
});

describe('the doctor', () => {
  it('looks for everything, and has a fix for what is missing', async () => {
    const findings = await examine(context.places);
    expect(findings.map(({ name }) => name.split(' ')[0])).toEqual([
      'Node',
      'git',
      'writable',
      'QUIC',
      'multicast',
      'LevelDB',
    ]);
    for (const { problem = ': ' } of findings) expect(problem).toMatch(/: /);
  });

  itOnUnix(
    'soon gives up on a program that does not answer, and does not call it missing',
    async () => {
      const { root } = context.places;
      writeFileSync(join(root, 'git'), '#!/bin/sh\nexec /bin/sleep 1000\n', { mode: 0o755 });
      vi.stubEnv('PATH', root);
      const beats = countBeats();
      const findings = await examine(context.places).finally(() => vi.unstubAllEnvs());
      expect(beats()).toBeLessThan(10_000);
      expect(findings).toContainEqual({ name: 'git' });
    },
  );

  it('says where there is no git', async () => {
    vi.stubEnv('PATH', context.places.root);
    const findings = await examine(context.places).finally(() => vi.unstubAllEnvs());
    expect(findings).toContainEqual({
      name: 'git',
      problem: expect.stringContaining('install it') as string,
    });
  });
});

describe('with mine', () => {
  it('names the layers that the reference fills, and not the one that is graded', () => {
    const text = otherLayers(LAB, NODE, []).join(' ');
    expect(text).toMatch(/^with mine {2}the reference for content, .*ledger/);
    expect(text).not.toMatch(/gossip/);
  });
});

describe('trouble', () => {
  it('of the kit is one line, with the stack in a file that names no place', () => {
    const { root } = context.places;
    const error = new Error('x is undefined\nand more');
    error.stack = `${error}\n at ${pathToFileURL(root).href}/labs/x.ts:1\n at ${root}/labs/y.ts:2`;
    const trouble = errorOutputOf(error, context.places, ['07']);
    expect(trouble).toEqual({
      out: [],
      err: [
        'a defect of the kit: x is undefined; please report .state/defect.txt',
        '     next      npm run lab',
      ],
      code: 5,
    });
    const report = readFileSync(join(context.places.state, 'defect.txt'), 'utf8');
    expect(report).toMatch(/^npm run lab 07\nNode \d+\.\d+\.\d+\nError: x is undefined\n/);
    expect(report).toMatch(/\n at \.\/labs\/x\.ts:1\n at \.\/labs\/y\.ts:2\n$/);
  });

  it.each([
    'enum Colour { red }',
    "import { ReadableOptions } from 'node:stream';",
    "import './hints';",
  ])('of a lab with %s leads to the type checker', async (text) => {
    const file = join(context.places.root, 'checkpoint.ts');
    writeFileSync(file, `${text}\nexport {};`);
    const error = await Promise.try(createRequire(file), file).catch((thrown: unknown) => thrown);
    expect(errorOutputOf(error, context.places, []).err.join(' ')).toMatch(/npm run typecheck$/);
  });

  it('of the person is one sentence, and leaves no file', () => {
    const trouble = errorOutputOf(new Fault('usage', 'no such thing'), context.places, [
      'x',
      'json',
    ]);
    const answer = { ok: false, status: 'usage', reason: 'no such thing' };
    expect(trouble).toEqual({ out: [JSON.stringify(answer)], err: [], code: 64 });
    expect(existsSync(join(context.places.state, 'defect.txt'))).toBe(false);
  });
});
