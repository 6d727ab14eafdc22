/** Two layers in lockstep: the correct ones show no difference, the wrong ones a small one. */
import { rmSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { solutionOf, stubOf, wheatsOf, withWheat } from '#labs/harness/matrix/subjects.ts';
import { withLoaded } from '#labs/harness/grading/with-loaded.ts';
import { placesFor, subjectOf, type FolderSubject } from '#labs/harness/context/places.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { versus } from '#labs/harness/versus/versus.ts';
import { lockstep } from '#labs/harness/versus/lockstep.ts';
import { createRandom } from '#reference/sim/random.ts';
import {
  LAB,
  layOut,
  ownFolder,
  RECEIVE_LINE,
  type Variant,
} from '#test/labs/lab-07-gossip-sync/variants.ts';

/** Runs the command; gives what it said. */
const run = async (folder: string, seed?: string) => {
  const said: string[] = [];
  const subject = subjectOf(placesFor({}), LAB, folder) as FolderSubject;
  const write = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    said.push(String(text));
    return true;
  });
  const code = await versus({ lab: LAB, subject }, seed).finally(() => write.mockRestore());
  return { code, lines: said.join('').trimEnd().split('\n') };
};

const folders: string[] = [];
const variant = (name: Variant): string => {
  const folder = ownFolder();
  folders.push(folder);
  return layOut(folder, name);
};
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
});

describe('versus', () => {
  it('finds no difference in the solution, and says what was compared and what it took', async () => {
    const { code, lines } = await run(solutionOf(LAB), 'another');
    expect(lines).toEqual([
      expect.stringMatching(/^lab 07 .*: no difference in \d+ schedules, compared \d{3} times$/),
      expect.stringMatching(/^ {5}messages {2}reference \d+, yours \d+$/),
      expect.stringMatching(/^ {5}copies {4}reference \d+, yours \d+: /),
      expect.stringMatching(/^ {5}next {6}npm run lab 07 graft of /),
    ]);
    expect(code).toBe(0);
  });

  it.each(wheatsOf(LAB))(
    'finds no difference in what is correct and built otherwise: %s',
    (wheat) =>
      withWheat(LAB, wheat, async (folder) => {
        const { versus: comparison, reference } = await LAB.checkpoint();
        const random = createRandom(wheat);
        const inputs = comparison!
          .inputs({ random, own: random })
          .filter((_, index) => index % 3 === 0);
        const match = { comparison: comparison!, reference };
        const found = await withLoaded(nodeHost, { lab: LAB, subject: wheat, folder }, (loaded) =>
          lockstep(loaded, match, inputs),
        );
        expect(found).toMatchObject({ ok: true, value: { kind: 'equal', inputs: inputs.length } });
      }),
  );

  it('shows the smallest schedule, both sides of each node, and what came before', async () => {
    const { code, lines } = await run(variant('never pulls'));
    const text = lines.join('\n');
    expect(lines[0]).toBe('lab 07 versus the reference: they differ');
    expect(lines[1]).toBe('     schedule  part ann ben, write ann, meet ann ben');
    expect(lines[2]).toBe('     point     3 s after "meet ann ben"');
    expect(text).toContain('ben       reference says {ann 1}\n               yours says {}\n');
    expect(text).toContain('s  ann sends ben the digest {ann 1}\n');
    expect(lines.at(-1)).toMatch(/^ {5}next {6}npm run lab 07 of /);
    expect(lines.length).toBeLessThanOrEqual(25);
    expect(code).toBe(1);
  });

  it.each([
    ['throws in receive', `gossip.ts:${RECEIVE_LINE + 1} throws TypeError: no announcements`],
    ['loops for ever', `gossip.ts:${RECEIVE_LINE + 2} is a loop that has not ended`],
  ] as const)('says of one that %s in which schedule', async (name, words) => {
    const { code, lines } = await run(variant(name));
    expect(lines[1]).toBe('     schedule  write ann');
    expect(lines.slice(2).join(' ').replaceAll(/\s+/g, ' ')).toContain(words);
    expect(code).toBe(1);
  });

  it('refuses a stub with the task that it lacks', async () => {
    const { code, lines } = await run(stubOf(LAB));
    expect(lines[0]).toMatch(
      /^07\.\d is not written yet: labs\/lab-07-gossip-sync\/stub\/\w+\.ts:\d+$/,
    );
    expect(code).toBe(3);
  });
});
