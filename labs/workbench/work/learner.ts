/**
 * Keeps the workbench's data about a learner in the browser's storage: name, seed, and the work and progress in each
 * lab.
 */
import { questionsSeed } from '../../harness/context/seed-rules.ts';
import type { Best } from '../../harness/context/state.ts';
import type { Turns } from '../../harness/play/turns.ts';
import type { Course, LabEntry } from '../data.ts';
import type { PlayStart } from '../grader/play/protocol.ts';
import { openSavedWork } from './saved-work.ts';
import { PROFILE, type SiteStorage, type Slot } from './storage.ts';
import { freshWork, type Work } from './work.ts';

/** The sizes that the learner has given to panes, in percent, by the name of their CSS variable. */
export type Sizes = { readonly [name: string]: number | undefined };

export interface Profile {
  readonly seed: string;
  readonly name: string;
  /** The name of the lab that was last edited or checked. */
  readonly lab: string;
  readonly sizes: Sizes;
  /** Each removal of the learner's work writes a new random text here, which other tabs notice. */
  readonly removal: string;
}

export interface Play {
  /** The start of the play. If it is undefined, the play began with the lab's own first steps. */
  readonly start?: PlayStart | undefined;
  /** The steps so far, grouped in turns. If it is undefined, no step has been taken. */
  readonly turns?: Turns | undefined;
}

export interface Progress {
  /** The file in the editor. */
  readonly file?: string;
  /** The line of the last edit in that file. */
  readonly line?: number | undefined;
  /** The check that the last verdict showed in full. */
  readonly red?: string | undefined;
  /** The id of another check whose step fits the failure of `red` better. */
  readonly explainedBy?: string | undefined;
  /** The checks that passed when the code last loaded. */
  readonly passed?: readonly string[] | undefined;
  /** The points of the last verdict, as words. */
  readonly score?: string | undefined;
  /** The hash of the files that got these points. */
  readonly checked?: string | undefined;
  /** Whether only checks that need the terminal were left. */
  readonly needsTerminal?: boolean;
  /** The number of hints that were shown, for each check or diagnosis. */
  readonly hints?: { readonly [key: string]: number };
  readonly best?: Best;
  /** The play that was open last. */
  readonly play?: Play;
}

/** The update that clears a lab's results when other files replace the graded ones. */
export const UNCHECKED: Progress = {
  red: undefined,
  explainedBy: undefined,
  passed: undefined,
  score: undefined,
  checked: undefined,
  line: undefined,
};

export interface Learner {
  readonly name: string | undefined;
  /** Whether this is the site of a class, and the student has typed no name. */
  readonly lacksName: boolean;
  readonly isSaved: boolean;
  /** Whether the work was removed, in this tab or another. This object then writes nothing any more. */
  readonly isRemoved: boolean;
  readonly profile: Partial<Profile>;
  rename(name: string): void;
  noteProfile(fields: Partial<Pick<Profile, 'lab' | 'sizes'>>): void;
  workOf(lab: LabEntry): Work;
  /** Returns the seed of the questions. */
  seedOf(lab: LabEntry): string;
  change(lab: LabEntry, how: (work: Work) => Work): void;
  progressOf(lab: LabEntry): Progress;
  note(lab: LabEntry, progress: Progress): void;
  /** Returns the slot for a lab's last run. It is emptied if the work needs the room. */
  runSlotOf(lab: LabEntry): Slot;
  /** Takes in the changes of other tabs. */
  refresh(): void;
  /** Removes all that this site has stored. */
  remove(): void;
}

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
      // The write has failed, so the fields stay in memory until the page is closed.
    }
  };
  return { read, update, isSaved: (field) => !(field in unsaved) };
};

const randomSeed = (): string =>
  Buffer.from(crypto.getRandomValues(new Uint8Array(6))).toString('hex');

const ignoringRefusal = (act: () => void): void => {
  try {
    act();
  } catch {
    // A storage that cannot be read holds nothing that could be removed.
  }
};

/** @param onChange Is called after each change. */
export const openLearner = (
  course: Pick<Course, 'labs' | 'class'>,
  storage: SiteStorage,
  onChange: () => void,
): Learner => {
  const storedProfile = openFields<Profile>(storage.slotOf(PROFILE));
  const { seed = randomSeed(), removal: removalAtStart } = storedProfile.read();
  const isRemoved = (): boolean =>
    (storedProfile.read().removal ?? removalAtStart) !== removalAtStart;
  const slotOf = (name: string): Slot => {
    const { read, write } = storage.slotOf(name);
    return { read, write: (text) => (isRemoved() ? undefined : write(text)) };
  };
  const runSlotOf = (lab: LabEntry): Slot => slotOf(`${lab.name} run`);

  const profile = openFields<Profile>(slotOf(PROFILE));
  profile.update({ seed });
  const works = new Map(
    course.labs.map((lab) => [lab, openSavedWork(slotOf(lab.name), freshWork(lab.stub, seed))]),
  );
  const progress = new Map(
    course.labs.map((lab) => [lab, openFields<Progress>(slotOf(`${lab.name} progress`))]),
  );
  const isSaved = (): boolean =>
    profile.isSaved('name') && [...works.values()].every((work) => work.isSaved);
  /**
   * Frees space by deleting the stored runs, which grading can make again, and retries the writes that the storage has
   * refused.
   */
  const saveAgain = (): void => {
    for (const slot of course.labs.map(runSlotOf))
      ignoringRefusal(() => void (slot.read() && slot.write('')));
    if (!profile.isSaved('name')) profile.update({});
    for (const work of works.values()) if (!work.isSaved) work.change((same) => same);
  };

  return {
    get name() {
      return profile.read().name;
    },
    get lacksName() {
      return course.class !== undefined && this.name === undefined;
    },
    get isSaved() {
      return isSaved();
    },
    get isRemoved() {
      return isRemoved();
    },
    get profile() {
      return profile.read();
    },
    rename(name) {
      profile.update({ name });
      if (!isSaved()) saveAgain();
      onChange();
    },
    noteProfile(fields) {
      profile.update(fields);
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
      if (!isSaved()) saveAgain();
      onChange();
    },
    progressOf: (lab) => progress.get(lab)!.read(),
    note(lab, fields) {
      progress.get(lab)!.update(fields);
      onChange();
    },
    runSlotOf,
    refresh() {
      for (const work of works.values()) work.refresh();
      onChange();
    },
    remove() {
      ignoringRefusal(() => storage.clear());
      storedProfile.update({ seed: randomSeed(), removal: randomSeed() });
      onChange();
    },
  };
};
