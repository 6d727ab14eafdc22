/** The class that a handout is for. Its file stays with the teacher too, because marks need the same seed. */
import { randomBytes } from 'node:crypto';
import { basename } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { CLASS_FILE, normalName, type ClassFile } from '#labs/harness/context/class-file.ts';
import { readDue } from './due.ts';

const SEED_BYTES = 16;
const NAME_LENGTH_MAX = 100;

export interface Wanted {
  /** The name of the class; by default that of the class in the clone, or else of the new folder. */
  readonly name?: string | undefined;
  readonly due?: string | undefined;
  /** Numbers of the labs that count. */
  readonly labs?: readonly string[] | undefined;
  /** The new folder. */
  readonly out: string;
}

/**
 * The class in the clone with another due date or other labs, if they were typed; or a new class with a seed of its
 * own.
 *
 * Throws Fault `usage` if the clone has the file of another class: without it, nobody could mark that class.
 */
export const classOf = (known: ClassFile | undefined, wanted: Wanted): ClassFile => {
  const name = (wanted.name ?? known?.class ?? basename(wanted.out)).trim();
  if (name === '' || name.length > NAME_LENGTH_MAX) {
    throw new Fault('usage', `class: expected a name of 1 to ${NAME_LENGTH_MAX} letters`);
  }
  if (known && normalName(known.class) !== normalName(name)) {
    throw new Fault(
      'usage',
      `${CLASS_FILE} belongs to the class ${known.class}, whose marks need it. Make a clone for each class, or move this file to a safe place first`,
    );
  }
  const labs = wanted.labs ?? known?.labs;
  const due = wanted.due === undefined ? known?.due : readDue(wanted.due);
  return {
    schema: 'murmuration/class/1',
    class: known?.class ?? name,
    seed: known?.seed ?? randomBytes(SEED_BYTES).toString('hex'),
    ...(due !== undefined && { due }),
    ...(labs && { labs }),
  };
};

/** The text of the class file. */
export const writtenClassFile = (classFile: ClassFile): string =>
  `${JSON.stringify(classFile, undefined, 2)}\n`;
