/** The capstone with all layers at once, and with a fault that takes several runs to place. */
import { afterAll, describe, expect, it } from 'vitest';
import { LABS } from '#labs/catalog.ts';
import { cleanUp } from '#test/support/command.ts';
import { capstone, folderWith } from './capstone.ts';

afterAll(cleanUp);

describe('the solutions', () => {
  it('pass all stages together, and each layer has done something', async () => {
    const { code, out } = await capstone('of solution seed a');
    expect(out.match(/^PASS {2}[1-4] /gm)).toHaveLength(4);
    expect(out).toContain(`\nPASS  a node with ${LABS.length} layers of ${LABS.length} yours\n`);
    expect(out).not.toContain('not used');
    expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(25);
    expect(Math.max(...out.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(80);
    expect(code).toBe(0);
  });
});

describe('one layer with a fault among solutions', () => {
  it('is named if only a real node shows it, after a few more runs', async () => {
    const name = 'lab-10-snapshot';
    const edit = {
      file: 'store.ts',
      find: 'export const save = (disk: Disk, text: string): void => {\n',
      replace:
        "export const save = (disk: Disk, text: string): void => {\n  if (text.includes('garden:plans')) return;\n",
    };
    const { code, out } = await capstone(
      `with mailbox,snapshot of ${folderWith(name, [edit])} seed a`,
    );
    expect(out).toMatch(/\nFAIL {2}3 a real day /);
    expect(out).toContain('\n     at fault  snapshot (lab 10)\n');
    expect(out).toMatch(/\n {5}where {5}\S*lab-10-snapshot\/store\.ts:\d+/);
    expect(code).toBe(1);
  });
});
