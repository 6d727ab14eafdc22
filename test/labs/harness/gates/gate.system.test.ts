/**
 * `npm run lab gate N` as a learner has it: with labs that pass, with a layer at fault, and before all is written.
 *
 * Gate 1 is played by the command, which grades its labs. In the other tests a lab counts as passed unless the test changes it.
 */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { LABS, PHASES, type Lab } from '#labs/catalog.ts';
import { gate, labsOf, type GradedLab } from '#labs/harness/commands/gate.ts';
import { plain } from '#labs/harness/context/layout.ts';
import { mineOf, placesFor } from '#labs/harness/context/places.ts';
import { createStateFile } from '#labs/harness/context/state.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import type { Result } from '#labs/harness/grading/result.ts';
import { ROOT, cleanUp, launch, temporary, within, type Ran } from '#test/support/command.ts';
import { preloadInChildren } from '#test/support/other-system.ts';
import { itSampled } from '#test/support/variants.ts';

let home: string;
beforeEach(() => {
  home = temporary();
  for (const { name } of LABS) {
    cpSync(join(ROOT, 'solutions', name), join(home, name), { recursive: true });
  }
});
afterAll(cleanUp);

/** `npm run lab ...`, where the learner's files and what is remembered of them are in `home`. */
const lab = (words: string): Promise<Ran> => {
  const program = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts', ...words.split(' ')];
  const env = { MURMURATION_STATE: join(home, 'state'), MURMURATION_LABS: home };
  return within(words, launch(process.execPath, program, { env }).ended);
};

/** The result of a lab of which every check passes. */
const passed = async (of: Lab): Promise<Result> => {
  const { checks, notCovered } = await of.checkpoint();
  const points = checks.reduce((sum, each) => sum + each.points, 0);
  return {
    schema: 'murmuration/result/1',
    lab: of.number,
    subject: 'mine',
    seed: 'gate',
    code: '',
    checks: checks.map((each) => ({
      id: each.id,
      verb: each.verb,
      law: each.law,
      verdict: 'pass',
      points: each.points,
      pointsMax: each.points,
      tried: 1,
    })),
    points,
    pointsMax: points,
    notCovered,
  };
};

/** Plays a gate in this process. Only these checks are run, and of other labs none. */
const playGate = async (number: number, checks: readonly string[] = []) => {
  const phase = PHASES.find((each) => each.number === number)!;
  const places = placesFor({ MURMURATION_STATE: join(home, 'state'), MURMURATION_LABS: home });
  const lines: string[] = [];
  const gradedOf = async (each: Lab): Promise<GradedLab> => {
    const subject = mineOf(places, each);
    const own = checks.filter((id) => id.startsWith(each.number));
    const target = { lab: each, subject: 'mine', folder: subject.folder };
    const seeds = { seed: 'gate', ownSeed: 'gate' };
    const result = own.length > 0 ? grade({ ...target, ...seeds, checks: own }) : passed(each);
    return { lab: each, subject, result: await result };
  };
  const context = {
    places,
    state: createStateFile(places.state, () => {}),
    paint: plain,
    say: (...said: readonly string[]) => void lines.push(...said),
    note: () => {},
    clear: () => {},
  };
  const code = await gate(phase, await Promise.all(labsOf(phase).map(gradedOf)), context, false);
  return { code, out: `${lines.join('\n')}\n` };
};

const edit = (file: string, find: string, replace: string): void => {
  const path = join(home, file);
  const text = readFileSync(path, 'utf8');
  expect(text.split(find)).toHaveLength(2);
  writeFileSync(path, text.replace(find, replace));
};

it('reports a grading process that cannot start as a problem of the computer', async () => {
  preloadInChildren('process.exit(134);');
  await expect(playGate(1)).rejects.toMatchObject({ code: 'environment' });
});

describe('a gate that is passed', () => {
  it('runs both layers of phase 1 in one node, and the map remembers it', async () => {
    const { code, out } = await lab('gate 1');
    expect(out).toContain(
      'your node runs your code for content and frames; ann and ben run the reference\n',
    );
    expect(out.match(/all\s+three\s+agree/g)).toHaveLength(3);
    expect(out).toMatch(/\nPASS {2}gate 1\n {5}next {6}npm run lab\n$/);
    expect(code).toBe(0);
    expect((await lab('json')).out).toContain('{"gate":1,"passed":true}');
  });

  it('is not remembered if the solutions pass it', async () => {
    expect(await lab('gate 1 of solution')).toMatchObject({ code: 0 });
    expect((await lab('json')).out).toContain('{"gate":1,"passed":false}');
  });

  itSampled(
    [
      [2, 4, 'content, frames, mailbox, trust and ledger'],
      [3, 6, 'content, frames, mailbox, trust, ledger, records, gossip and reconciliation'],
      [
        4,
        5,
        'content, frames, mailbox, trust, ledger, records, gossip, reconciliation, quarantine',
      ],
    ],
    ([number]) => number === 4,
  )('runs all layers up to phase %i in one node', async (number, acts, layers) => {
    const { code, out } = await playGate(number);
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(
      new RegExp(`your node runs your code for ${layers}.*; ann and ben run`),
    );
    expect(out.match(/all\s+three\s+agree/g)).toHaveLength(acts);
    expect(out).toContain(`\nPASS  gate ${number}\n     next      npm run lab\n`);
    expect(code).toBe(0);
  });
});

describe('a layer at fault', () => {
  const FAULTS = [
    {
      gate: 1,
      // This check passes, so only the node shows the fault.
      check: '02.1',
      file: 'lab-02-frames/frames.ts',
      find: 'setUint32(0, body.length)',
      replace: 'setUint32(0, body.length, true)',
      fault: 'your frames layer (lab 02): ',
    },
    {
      gate: 2,
      check: '05.2',
      file: 'lab-05-mini-ledger/ledger.ts',
      find: '+ debit - credit',
      replace: '- debit + credit',
      fault: 'your ledger layer (lab 05): ann, ben and your node show wrong balances\n',
    },
    {
      gate: 3,
      check: '06.5',
      file: 'lab-06-signed-record/record.ts',
      find: "if (tools.idOf(content) !== id) return 'id_mismatch';",
      replace: 'void content;',
      fault: 'your records layer (lab 06): your node shows wrong balances\n',
    },
    {
      gate: 4,
      check: '09.2',
      file: 'lab-09-merge-quarantine/forks.ts',
      find: 'fork.toSorted()[0]',
      replace: 'fork[0]',
      fault: 'your quarantine layer (lab 09): ann, ben and your node show different balances\n',
    },
    {
      gate: 1,
      check: '01.3',
      file: 'lab-01-content-address/content.ts',
      find: 'Object.keys(value).sort()',
      replace: 'Object.keys(value)',
      fault: 'your content layer (lab 01): ',
    },
    {
      gate: 3,
      check: '07.7',
      file: 'lab-07-gossip-sync/gossip.ts',
      find: 'take(response.records, peer);',
      replace: 'take([], peer);',
      fault: 'your gossip layer (lab 07): your node shows wrong balances\n',
    },
    {
      gate: 3,
      check: '08.4',
      file: 'lab-08-pull-protocol/filter.ts',
      find: '...size, salt,',
      replace: "...size, salt: salt && 'murmuration',",
      fault: 'your reconciliation layer (lab 08): your node lacks entries\n',
    },
  ];

  itSampled(FAULTS, ({ gate: number }) => number <= 2)(
    'is named with its line: $file',
    async ({ gate: number, check, file, find, replace, fault }) => {
      edit(file, find, replace);
      const { code, out } = await playGate(number, [check]);
      expect(out).toContain(`\nFAIL  ${fault}`);
      expect(out).toMatch(new RegExp(`\\n {5}where {5}\\S*/${file}:\\d+ `));
      expect(out).toMatch(new RegExp(`\\n {5}next {6}npm run lab ${check.slice(0, 2)}\\n$`));
      expect(code).toBe(1);
    },
  );
});

describe('a gate before all is written', () => {
  it('does not take code that cannot be read for a task that is not written', async () => {
    writeFileSync(join(home, 'lab-01-content-address/content.ts'), 'export const canonical = ;\n');
    const { code, out } = await playGate(1, ['01.1']);
    expect(out).toMatch(/ {5}01 {2}Content address {2}cannot be loaded: content\.ts:1 /);
    expect(out).toContain('your node runs your code for frames, and the reference for content;');
    expect(out).toMatch(/\nIn progress: [^]* lab 01\n {5}next {6}npm run lab 01\n$/);
    expect(code).toBe(1);
  });

  it('lets the reference fill a lab that is not begun, and makes no folder for it', async () => {
    const folder = join(home, 'lab-02-frames');
    rmSync(folder, { recursive: true });
    const { code, out } = await lab('gate 1');
    expect(out).toMatch(/ {5}02 {2}Frames +not begun\n/);
    expect(out).toContain('your node runs your code for content, and the reference for frames;');
    expect(out).toMatch(/\nIn progress: [^]* lab 02\n {5}next {6}npm run lab 02\n$/);
    expect(code).toBe(3);
    expect(existsSync(folder)).toBe(false);
    expect((await lab('json')).out).toContain('{"gate":1,"passed":false}');
  });

  it('waits while no layer is written', async () => {
    for (const name of ['lab-01-content-address', 'lab-02-frames']) {
      cpSync(join(ROOT, 'labs', name, 'stub'), join(home, name), { recursive: true });
    }
    const { code, out } = await playGate(1, ['01.1', '02.1']);
    expect(out).toMatch(/ {5}02 {2}Frames +0 of \d+ points; 02\.1 is not written yet\n/);
    expect(out).toMatch(/\n {5}skipped {3}the test with three nodes[^]*next {6}npm run lab 01\n$/);
    expect(code).toBe(3);
  });
});
