/**
 * The first chapter and the README are sessions at a terminal. Each is played from top to bottom, as a learner types it.
 *
 *   <!-- typed: npm run lab 00 -->          the fence below is what the command prints; after `typed, end:`, what it
 *                                           prints behind the empty line
 *   <!-- written: FILE | TEXT -->           the fence below takes the place of TEXT in the learner's file
 *
 * `npm run renew` writes what commands print.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ROOT, cleanUp, launch, temporary, within } from '#test/support/command.ts';
import { expectRecorded } from '#test/support/recorded.ts';
import { textOf } from '#test/support/text.ts';

const LAB = 'lab-00-rumor';
const BLOCK = /<!-- (typed|typed, end|written): (.+?) -->\n\n```(?:text|js)\n(.*?)^```$/gms;

/** A token changes with every letter of the stub. */
const steady = (text: string): string => text.replaceAll(/(?<=npm run lab replay )\S+/g, 'TOKEN');

afterAll(cleanUp);

it.each([
  ['modules/01-environment.md', 3],
  ['README.md', 1],
])('%s shows what its reader sees', async (pagePath, outputs) => {
  const home = temporary();
  const state = join(home, 'state');
  mkdirSync(state);
  writeFileSync(join(state, 'labs.json'), JSON.stringify({ ownSeed: 'chapter', labs: {} }));
  const env = { MURMURATION_STATE: state, MURMURATION_LABS: home, COLUMNS: '80' };

  const type = async (command: string): Promise<string> => {
    const words = command.replace('npm run lab', '').trim().split(' ');
    const program = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts', ...words];
    const { out } = await within(command, launch(process.execPath, program, { env }).ended);
    return out.replaceAll(home, 'labs/mine');
  };
  const write = (where: string, text: string): void => {
    const [file = '', old = ''] = where.split(' | ');
    const path = join(home, LAB, file);
    const before = readFileSync(path, 'utf8');
    expect(before.split(old)).toHaveLength(2);
    writeFileSync(path, before.replace(old, text.trim()));
  };

  let page = textOf(pagePath);
  for (const [block, kind, what = '', text = ''] of page.matchAll(BLOCK)) {
    if (kind === 'written') write(what, text);
    else {
      const all = await type(what);
      const printed = kind === 'typed' ? all : all.slice(all.indexOf('\n\n') + 2);
      const [lead = ''] = block.split('```');
      page = page.replace(block, () => `${lead}\`\`\`text\n${printed}\`\`\``);
    }
  }
  expectRecorded(pagePath, page, steady);
  expect(page.match(/<!-- typed/g)).toHaveLength(outputs);
});
