/**
 * The chapters show what their programs print.
 *
 *   <!-- ran: FILE -->   the fence below is what `npx tsx FILE` prints. After `ran, figures vary:`, digits are not compared
 *
 * `npm run renew` writes these fences.
 */
import { describe, expect, it } from 'vitest';
import { launch, within } from '#test/support/command.ts';
import { expectRecorded } from '#test/support/recorded.ts';
import { textOf } from '#test/support/text.ts';
import { PAGES } from './pages.ts';

const RAN = /<!-- ran(, figures vary)?: (\S+) -->\n\n```text\n.*?^```$/gms;

/** The block as it should be, its comment included. */
const printedBy = async (file: string, varies = '') => {
  const { ended } = launch(process.execPath, ['--import', 'tsx', file]);
  const { code, out, err } = await within(file, ended);
  if (code !== 0) throw new Error(`${file} ends with ${code}: ${err}`);
  return `<!-- ran${varies}: ${file} -->\n\n\`\`\`text\n${out}\`\`\``;
};

describe.each(PAGES.filter((page) => textOf(page).includes('<!-- ran')))('%s', (page) => {
  const blocks = [...textOf(page).matchAll(RAN)];

  it('has a fence below each marker', () => {
    expect(blocks).toHaveLength(textOf(page).match(/<!-- ran/g)!.length);
  });

  for (const [block, varies, file = ''] of blocks) {
    it(`shows what ${file} prints`, async () => {
      expect(textOf(page)).toContain(`npx tsx ${file}`);
      const printed = await printedBy(file, varies);
      const steady = (text: string) => (varies ? text.replace(/\d+/g, 'N') : text);
      const made = textOf(page).replace(block, () => printed);
      expectRecorded(page, made, steady);
    });
  }
});
