/** Each line of the warm-up turns one more check green, and the next check then fails as its step says. */
import { afterAll, describe, expect, it } from 'vitest';
import { WARM_UP } from '#labs/catalog.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { termsFor } from '../steps.ts';

afterAll(stop);

const edit = inFile('rumor.ts');

/** For each check, `pass` or the headline of its failure. */
const verdictsOf = async (edits) => {
  const { checks } = await grade({ ...termsFor(WARM_UP, `labs/${WARM_UP.name}/stub`), edits });
  return checks.map(({ verdict, finding }) => finding?.headline ?? verdict);
};

const fixesWith = (delayMs: number) => {
  const timer = `host.setTimer('again', ${delayMs});`;
  return [
    ...edit('host.send(other, rumor);', `host.send(other, rumor);\n${timer}`),
    ...edit('rumor = heard;', `rumor = heard;\n${timer}`),
    ...edit('(_from, heard) {', '(_from, heard) {\nif (heard.version <= rumor.version) return;'),
  ];
};

it('begins with a lost message, and gives no check away', async () => {
  const verdicts = await verdictsOf([]);
  expect(verdicts[0]).toBe('cleo never hears the rumor');
  expect(verdicts).not.toContain('pass');
});

describe('gives no check for a run in which nothing happens', () => {
  const timer = "host.setTimer('again', 1000);";

  it.each([
    ['only the timer in receive', edit('rumor = heard;', timer)],
    ['no message', edit('host.send(other, rumor);', timer)],
    ['no view', [...fixesWith(1_000), ...edit('view: () => rumor.text,', '')]],
  ])('%s', async (_, edits) => {
    expect(await verdictsOf(edits)).not.toContain('pass');
  });

  it('no version, in a node that sends only from a timer', async () => {
    const edits = [
      ...fixesWith(1_000).slice(0, 1),
      ...edit('+ 1 };\n      tell();', `+ 1 };\n${timer}`),
    ];
    expect((await verdictsOf(edits))[2]).toBe('ben goes back to the old rumor');
  });
});

describe.each([1, 1_000, 5_000])('with timers of %i ms', (delayMs) => {
  it.each([
    [1, ['pass', 'The rumor stops halfway', 'ben goes back to the old rumor']],
    [2, ['pass', 'pass', 'The correction is gone']],
    [3, ['pass', 'pass', 'pass']],
  ])('after line %i', async (lines, verdicts) => {
    expect(await verdictsOf(fixesWith(delayMs).slice(0, lines))).toEqual(verdicts);
  });
});
