/** Runs a check in this process, for tests of what it says about a small program. */
import type { Check, Checkpoint, Finding, Parts } from '#checkpoint';
import { createRandom } from '#reference/sim/random.ts';

export const checkOf = ({ checks }: Checkpoint, id: string): Check =>
  checks.find((check) => check.id === id)!;

export const inputsOf = (check: Pick<Check, 'inputs'>): readonly unknown[] =>
  check.inputs({ random: createRandom('1'), own: createRandom('1') });

/** The finding for the first of the chosen inputs that fails. An observation travels as JSON, as it does from a child. */
export const firstFinding = (
  checkpoint: Checkpoint,
  id: string,
  parts: Parts,
  isChosen: (input: object) => boolean = () => true,
): Finding | undefined => {
  const check = checkOf(checkpoint, id);
  for (const input of inputsOf(check).filter((each) => isChosen(Object(each) as object))) {
    const finding = check.judge(input, JSON.parse(JSON.stringify(check.observe(parts, input))));
    if (finding) return finding;
  }
  return undefined;
};
