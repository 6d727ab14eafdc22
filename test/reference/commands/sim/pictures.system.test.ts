/** `npm run sim` with `html`, `text` and `mermaid`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { sim } from '#reference/commands/sim/sim.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { cleanUp, inProcessOf, refusal, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

const typed = (words: string) =>
  inProcessOf({ node: sim, reportFailure })(...`seed 1 entries 9 ${words}`.split(' '));

it('prints the trace and nothing else, and keeps the exit code', async () => {
  const text = await typed('text');
  expect(text).toMatchObject({ code: 0, err: '' });
  expect(text.out).toMatch(/^(?: {2} *\d+\.\d{3} s {2}\S.*\n)+$/);
  const diagram = await typed('canary mint mermaid');
  expect(diagram).toMatchObject({ code: 0, err: '' });
  expect(diagram.out).toMatch(/^sequenceDiagram\n[^]*\n {2}rect /);
});

it('says of a planted fault that was not caught where to find a seed', async () => {
  const { out, code } = await typed('canary chatter');
  expect(code).not.toBe(0);
  expect(out).toMatch(/MISSED[^]*npm run sim many 1/);
  const { out: text } = await typed('canary chatter text');
  expect(text).toMatch(/\n> .* The planted fault "chatter" was not caught\. /);
});

it('makes a page beside what it printed before', async () => {
  const file = join(temporary(), 'run.html');
  const { out, code } = await typed(`html to ${file}`);
  const timeless = (lines: string) => lines.replace(/took .*/, '');
  expect(code).toBe(0);
  expect(timeless(out)).toBe(`${timeless((await typed('loss 0.2')).out)}page: ${file}\n`);
  expect(readFileSync(file, 'utf8')).toContain('<title>Simulator, seed 1</title>');
  writeFileSync(file, 'mine');
  const again = await typed(`html to ${file}`);
  expect(again.code).toBe(64);
  // The place is looked at before the run.
  expect(again).toMatchObject({
    out: '',
    err: expect.stringMatching(/^usage: .* exists and is not the page of a run: /),
  });
});

it.each([
  ['text many 5', /not both/],
  ['html json', /not both/],
  ['mermaid shrink', /not both/],
  ['to run.html', /html to FILE/],
])('refuses %s', async (words, reason) => {
  const ran = await typed(words);
  if (words.includes('json'))
    expect(ran).toMatchObject({ code: 64, out: expect.stringMatching(reason) });
  else expect(ran).toEqual(refusal(64, 'usage', reason));
});

it('warns of each word without effect, and runs as it does without them', async () => {
  const run = (words: string) => inProcessOf({ node: sim, reportFailure })(...words.split(' '));
  const words = 'stewards 1 seed 1 keep 1 json';
  const { err, ...warned } = await run(`${words} workers 2 show shrink churn 0.5 nodes 9`);
  expect({ ...warned, err: '' }).toEqual(await run(words));
  const idle = [...err.matchAll(/^warning: "(\w+)" has no effect/gm)].map(([, word]) => word);
  expect(idle).toEqual(['workers', 'show', 'shrink', 'churn', 'nodes']);
});
