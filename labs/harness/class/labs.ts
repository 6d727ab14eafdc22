/** Selects the labs for a command of `npm run grade`: those that were typed, or those that count in a class. */
import { Fault } from '#contracts/faults.ts';
import { listed } from '#reference/terminal/words.ts';
import { markedLabs, ownNumberOf, type Lab } from '#labs/catalog.ts';
import { labOf } from '../context/lab-name.ts';
import { CLASS_FILE, type ClassFile } from '../context/class-file.ts';

/** Reports and platforms tell checks apart by their ids alone. */
const refuseSharedIds = (labs: readonly Lab[]): void => {
  for (const lab of labs) {
    const other = labs.find((each) => each !== lab && each.number === ownNumberOf(lab));
    if (!other) continue;
    throw new Fault(
      'usage',
      `${other.name} and ${lab.name} both number their checks from ${other.number}.1, so one report cannot hold both: name one of them at a time`,
    );
  }
};

/** The lab of that name, if the kit has one. Throws Fault `usage` for the warm-up. */
const markedLabOf = (name: string): Lab | undefined => {
  const lab = labOf(name);
  if (!lab?.isWarmUp) return lab;
  throw new Fault(
    'usage',
    `lab ${lab.number} is a warm-up, which counts for no mark: leave it out`,
  );
};

/** The labs that were typed, such as `07 gossip` or `07,08`, in the order of the course. Throws Fault `usage`. */
export const labsNamed = (...typed: readonly string[]): readonly Lab[] => {
  const named = typed
    .flatMap((text) => listed(text))
    .map((name) => {
      const lab = markedLabOf(name);
      if (lab) return lab;
      const known = markedLabs()
        .map(({ number }) => number)
        .join(', ');
      throw new Fault('usage', `this kit has no lab "${name}"; it has ${known}`);
    });
  const labs = markedLabs().filter((lab) => named.includes(lab));
  refuseSharedIds(labs);
  return labs;
};

/** The labs that count in a class; undefined if its teacher named none. Throws Fault `usage` if the kit lacks one. */
export const labsOfClass = (classFile: ClassFile | undefined): readonly Lab[] | undefined =>
  classFile?.labs && labsNamed(...classFile.labs);

/**
 * Returns dates or weights with the numbers of their labs as keys. Throws Fault `usage` for a lab that is unknown or
 * named twice.
 *
 * @param source the option or field that an error message names
 */
export const byLabNumber = <Value>(
  source: string,
  entries: readonly (readonly [lab: string, Value])[],
): { readonly [lab: string]: Value } => {
  const values = new Map<string, Value>();
  for (const [name, value] of entries) {
    const number = markedLabOf(name)?.number;
    if (!number)
      throw new Fault(
        'usage',
        `${source}: expected one lab of this kit, such as 07, got "${name}"`,
      );
    if (values.has(number)) throw new Fault('usage', `${source}: lab ${number} is there twice`);
    values.set(number, value);
  }
  return Object.fromEntries(values);
};

/** The same class, with dates and weights by the numbers of labs. Throws Fault `usage` if one of them would be ignored. */
export const withLabNumbers = (classFile: ClassFile): ClassFile => {
  const { dates, weights } = classFile;
  return {
    ...classFile,
    ...(dates && { dates: byLabNumber(`${CLASS_FILE}: dates`, Object.entries(dates)) }),
    ...(weights && { weights: byLabNumber(`${CLASS_FILE}: weights`, Object.entries(weights)) }),
  };
};
