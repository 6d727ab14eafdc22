/** All that a browser keeps about a learner: name, seed, and the work and progress in each lab. */
import { questionsSeed } from '../../harness/context/seed-rules.ts';
import type { Best } from '../../harness/context/state.ts';
import type { Course, LabEntry } from '../data.ts';
import { openSavedWork, type Slot } from './saved-work.ts';
import { freshWork, type Work } from './work.ts';

export interface Progress {
  /** The file in the editor. */
  readonly file?: string;
  /** The check that the last verdict showed in full. */
  readonly red?: string | undefined;
  /** The checks that passed when the code last loaded. */
  readonly passed?: readonly string[] | undefined;
  /** The points of the last verdict, as words. */
  readonly score?: string | undefined;
  /** The number of hints that were shown, for each check or diagnosis. */
  readonly hints?: { readonly [key: string]: number };
  readonly best?: Best;
}

export interface Learner {
  readonly name: string | undefined;
  /** Whether this is the site of a class, and the student has typed no name. */
  readonly lacksName: boolean;
  readonly isSaved: boolean;
  rename(name: string): void;
  workOf(lab: LabEntry): Work;
  /** Returns the seed of the questions. */
  seedOf(lab: LabEntry): string;
  change(lab: LabEntry, how: (work: Work) => Work): void;
  progressOf(lab: LabEntry): Progress;
  note(lab: LabEntry, progress: Progress): void;
  /** Takes in the changes of other tabs. */
  refresh(): void;
}

/** Sites can share an origin, and with it their storage, so each key has the folder of the page. */
export const keyOf = (pathname: string, name: string): string =>
  `murmuration/workbench/1 ${pathname.replace(/\/(?:index(?:\.html)?)?$/, '')} ${name}`;

interface Fields<Value> {
  read(): Partial<Value>;
  isSaved(field: keyof Value): boolean;
  update(fields: Partial<Value>): void;
}

/** An object in which the last write of each field wins. */
const openFields = <Value>(slot: Slot): Fields<Value> => {
  let unsaved: Partial<Value> = {};
  const read = (): Partial<Value> => {
    try {
      return { ...(JSON.parse(slot.read() ?? '{}') as Partial<Value>), ...unsaved };
    } catch {
      return unsaved;
    }
  };
  const update = (fields: Partial<Value>): void => {
    unsaved = { ...unsaved, ...fields };
    try {
      slot.write(JSON.stringify(read()));
      unsaved = {};
    } catch {
      // The fields last until the page is closed.
    }
  };
  return { read, update, isSaved: (field) => !(field in unsaved) };
};

const randomSeed = (): string =>
  Buffer.from(crypto.getRandomValues(new Uint8Array(6))).toString('hex');

/** @param onChange It is called after each change. */
export const openLearner = (
  course: Pick<Course, 'labs' | 'class'>,
  slotOf: (name: string) => Slot,
  onChange: () => void,
): Learner => {
  const profile = openFields<{ readonly seed: string; readonly name: string }>(slotOf('learner'));
  const seed = profile.read().seed ?? randomSeed();
  profile.update({ seed });
  const works = new Map(
    course.labs.map((lab) => [lab, openSavedWork(slotOf(lab.name), freshWork(lab.stub, seed))]),
  );
  const progress = new Map(
    course.labs.map((lab) => [lab, openFields<Progress>(slotOf(`${lab.name} progress`))]),
  );

  return {
    get name() {
      return profile.read().name;
    },
    get lacksName() {
      return course.class !== undefined && this.name === undefined;
    },
    get isSaved() {
      return profile.isSaved('name') && [...works.values()].every(({ isSaved }) => isSaved);
    },
    rename(name) {
      profile.update({ name });
      onChange();
    },
    workOf: (lab) => works.get(lab)!.work,
    seedOf(lab) {
      const { name } = this;
      return course.class && name !== undefined
        ? questionsSeed(course.class, name)
        : this.workOf(lab).seed;
    },
    change(lab, how) {
      works.get(lab)!.change(how);
      // The storage may have room again for what it refused before.
      if (!profile.isSaved('name')) profile.update({});
      for (const other of works.values()) if (!other.isSaved) other.change((work) => work);
      onChange();
    },
    progressOf: (lab) => progress.get(lab)!.read(),
    note(lab, fields) {
      progress.get(lab)!.update(fields);
      onChange();
    },
    refresh() {
      for (const work of works.values()) work.refresh();
      onChange();
    },
  };
};
