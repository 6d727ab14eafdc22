/** A clone in which a native binary is missing: commands go on without it, or say what to do. None shows a stack. */
import { cpSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { cleanUp, launch, ROOT, temporary } from '#test/support/command.ts';
import { npmDone } from '#test/support/installed.ts';
import { itSampled, VARIANT } from '#test/support/variants.ts';

afterAll(cleanUp);

const PARTS = ['labs', 'modules', 'reference', 'solutions', 'package.json', 'tsconfig.json'];
const PACKAGES = join(ROOT, 'node_modules');

/** A clone without this place in `node_modules`. Packages that could reach it are copied, and all others are linked. */
const cloneWithout = (missing: string, copied: readonly string[] = []): string => {
  const clone = temporary();
  const filter = (source: string) =>
    ![join(ROOT, 'labs/mine'), join(PACKAGES, missing)].includes(source);
  for (const part of [...PARTS, 'package-lock.json']) {
    cpSync(join(ROOT, part), join(clone, part), { recursive: true, filter });
  }
  mkdirSync(join(clone, 'node_modules'));
  for (const name of readdirSync(PACKAGES).filter((each) => each !== missing)) {
    const [from, to] = [join(PACKAGES, name), join(clone, 'node_modules', name)];
    if (copied.includes(name)) cpSync(from, to, { recursive: true, filter });
    else symlinkSync(from, to);
  }
  return clone;
};

/** A clone without Vite's native binary, as if its packages were installed for another computer. */
const withoutViteBinary = cloneWithout('@rolldown', ['rolldown', 'vite', 'vitest']);

const START = 'reference/start/start.mjs';
const [MAIN, LAB] = [`${START} reference/main.ts`, `${START} labs/cli.ts`];

/** The exit code, and all that was printed. */
const type = async (clone: string, words: string, node = process.execPath) => {
  const { code, out, err } = await launch(node, words.split(' '), { cwd: clone }).ended;
  expect(out + err).not.toMatch(/^\s+at .*:\d+:\d+|defect/m);
  return { code, text: out + err };
};

const says = (code: number, words: RegExp) => ({ code, text: expect.stringMatching(words) });

const startNode = async (clone: string) => {
  await type(clone, `${MAIN} node init network coop name ann`);
  return type(clone, `${MAIN} node start alone host 127.0.0.1`);
};

describe('without QUIC', () => {
  let clone: string;
  beforeAll(() => {
    clone = cloneWithout('@chainsafe');
  });

  itSampled([
    `${MAIN} demo`,
    `${LAB} 07 graft of solution`,
    // Its impostor must be dialled over the same transport.
    `${LAB} 11 graft of solution`,
    `${LAB} 15 graft of solution`,
    `${LAB} capstone with discovery of solution`,
  ])('%s uses WebTransport and says so', async (words) => {
    const ran = await type(clone, words);
    expect(ran).toEqual(says(0, /use WebTransport[^]*npm install/));
    expect(ran.text).not.toContain('over QUIC');
  });

  it('a node keeps its transport, and names the other', async () => {
    expect(await startNode(clone)).toEqual(says(4, /npm install.*transport webtransport/));
  });
});

describe('without LevelDB', () => {
  let clone: string;
  beforeAll(() => {
    clone = cloneWithout('classic-level/prebuilds', ['classic-level']);
  });
  const refusal = says(4, /LevelDB[^]*npm ci/);

  itSampled([
    `${MAIN} demo`,
    `${LAB} 07 graft of solution`,
    `${LAB} capstone with mailbox of solution`,
  ])('%s blames the computer, and no layer', async (words) => {
    expect(await type(clone, words)).toEqual(refusal);
  });

  it('a node does not start, the doctor says why, and labs are graded', async () => {
    expect(await startNode(clone)).toEqual(refusal);
    expect(await type(clone, LAB)).toEqual(says(0, /lacks LevelDB/));
    expect(await type(clone, `${LAB} 01 of solution`)).toMatchObject({ code: 0 });
  });
});

const withOldVitest = cloneWithout('vitest');
mkdirSync(join(withOldVitest, 'node_modules/vitest'));
writeFileSync(join(withOldVitest, 'node_modules/vitest/package.json'), '{ "version": "3.2.4" }');

it('names vite if only that is missing, as in a project that Yarn has installed', async () => {
  const clone = cloneWithout('vite', ['vitest']);
  const words = `--eval import('#start/packages.mjs').then((all)=>all.vitestProblem()).then(console.log)`;
  expect(await type(clone, words)).toEqual(says(0, /needs the package vite\.[^]*Type: .* vite'/));
});

describe.each([`${START} vitest`, `${LAB} 01 test`])('%s', (words) => {
  it('says how to get the binary of vitest', async () => {
    expect(await type(withoutViteBinary, words)).toEqual(says(4, /binary[^]*npm ci/));
  });

  it('names the vitest that it needs', async () => {
    expect(await type(withOldVitest, words)).toEqual(says(4, /3\.2\.4[^]*vitest@4/));
  });
});

/** The program of another version of Node.js, from npm. */
const nodeOf = async (version: string): Promise<string> => {
  const [folder, name] = [temporary(), `node-${process.platform}-${process.arch}`];
  writeFileSync(join(folder, 'package.json'), '{}');
  await npmDone(folder, 'install', `${name}@${version}`);
  return join(folder, 'node_modules', name, 'bin/node');
};

itSampled(['12.22.9', '24.13.0'])(
  'on Node.js %s, commands name the version that they need',
  async (version) => {
    const node = await nodeOf(version);
    for (const words of [`${START} vitest`, `${LAB} 01`]) {
      expect(await type(withoutViteBinary, words, node)).toEqual(
        says(4, /needs Node\.js 26 or newer/),
      );
    }
  },
);

it('on the oldest Node.js of the package, nodes and labs run', VARIANT, async () => {
  const node = await nodeOf('26.0.0');
  expect(await type(withoutViteBinary, `${LAB} 07 graft of solution`, node)).toMatchObject({
    code: 0,
  });
});
