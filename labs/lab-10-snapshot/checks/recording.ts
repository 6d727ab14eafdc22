/**
 * Records one trial (a run on one disk) for the picture of a check in lab 10 (snapshots). After each event, it notes
 * the files, what is durable, and what `load` would give after a power cut.
 */
import type { Check, Parts } from '#checkpoint';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { createDisk, type DiskEvent, type DiskImage, type LogEntry } from '../disk.ts';
import { functionsOf } from '../parts.ts';
import { afterCut, readerOf, recoverFrom, sameBytes, tryLoad, type Loaded } from './cuts.ts';
import { brief } from './states.ts';
import { watchTrials, type Trial } from './trials.ts';

export interface FileState {
  readonly name: string;
  /** A description such as `S2`, `S2 + old bytes` or `torn`. */
  readonly content: string;
  readonly isDamaged: boolean;
  readonly isContentDurable: boolean;
  readonly isNameDurable: boolean;
}

/** An event, and the disk after it. */
export interface Frame {
  readonly on: DiskEvent['on'];
  readonly text: string;
  readonly files: readonly FileState[];
  /** Everything that `load` gives on the disks that a power cut can leave now. */
  readonly recoveries: readonly string[];
}

/** States are called S1, S2 and so on, in the order of their first saves. */
export interface Recording {
  readonly frames: readonly Frame[];
  /** Earlier events are left out. */
  readonly isPart: boolean;
  /** The `load` after the last frame. */
  readonly load:
    { readonly found: string; readonly calls: readonly string[] | undefined } | undefined;
  readonly allowed: readonly string[];
}

/** The observation of a detailed input. It has no recording if a probe skips this input. */
export interface Recorded {
  readonly seen: unknown;
  readonly recording: Recording | undefined;
}

const FRAMES_MAX = 24;

/** The name of each state, and each whole write with the name of what it has written. */
interface Names {
  readonly states: ReadonlyMap<string, string>;
  readonly writes: readonly { readonly bytes: Uint8Array; readonly name: string }[];
}

/**
 * Names the states and writes of a log. The search for copied files begins at the entry `from`, because it is slow in a
 * long log.
 */
const namesIn = (log: readonly LogEntry[], from: number): Names => {
  const states = new Map<string, string>();
  const writes: Names['writes'][number][] = [];
  let saving: string | undefined;
  for (const [index, { event, disk, count }] of log.entries()) {
    if (event.on === 'save') {
      saving = states.get(event.state) ?? `S${states.size + 1}`;
      states.set(event.state, saving);
    }
    if (event.on !== 'call' || !event.bytes?.some((byte) => byte !== 0)) continue;
    const { bytes } = event;
    // A copy of a file keeps the name of its content, so a copy of a torn file gets none.
    const isCopy =
      index >= from &&
      [...disk.image(count - 1).contents.values()].some((each) => sameBytes(each, bytes));
    if (!isCopy) writes.push({ bytes, name: saving ?? 'other bytes' });
  }
  return { states, writes };
};

const contentOf = (
  bytes: Uint8Array,
  { writes }: Names,
): Pick<FileState, 'content' | 'isDamaged'> => {
  const write =
    writes.find((each) => sameBytes(each.bytes, bytes)) ??
    writes.findLast((each) => sameBytes(each.bytes, bytes.subarray(0, each.bytes.length)));
  if (!write) {
    const content =
      bytes.length === 0 ? 'empty' : bytes.some((byte) => byte !== 0) ? 'torn' : 'zeros';
    return { content, isDamaged: true };
  }
  const rest = bytes.length - write.bytes.length;
  return { content: rest > 0 ? `${write.name} + old bytes` : write.name, isDamaged: false };
};

const resultOf = ({ text, other = 'undefined' }: Loaded, { states }: Names): string =>
  text === undefined ? other.slice(0, 60) : (states.get(text) ?? brief(text));

const textOf = (event: DiskEvent, { states }: Names): string => {
  if (event.on === 'call') return event.text.slice(0, 100);
  if (event.on === 'save') return `save ${states.get(event.state)} = ${brief(event.state)}`;
  if (event.on === 'settled') return 'the disk at the start';
  return event.on === 'end' ? `save ${event.how}` : event.on;
};

/** Something is durable if it is the same on all disks that a power cut can leave. */
const frameOf = ({ event, disk, count }: LogEntry, names: Names, reader: Parts): Frame => {
  const [view, images] = [disk.image(count), disk.cut(count)];
  const files = [...view.names].map(([path, file]): FileState => {
    const bytes = view.contents.get(file)!;
    const contents = new Set(images.map((image) => image.contents.get(file) ?? bytes));
    return {
      name: path.slice(1),
      ...contentOf(bytes, names),
      isContentDurable: [...contents].every((each) => sameBytes(each, bytes)),
      isNameDurable: images.every((image) => image.names.get(path) === file),
    };
  });
  const results = new Set(images.map((image) => resultOf(recoverFrom(reader, image), names)));
  return { on: event.on, text: textOf(event, names), files, recoveries: [...results].sort() };
};

const loadOn = (reader: Parts, image: DiskImage): Trial['load'] => {
  const disk = createDisk({ image });
  return { found: tryLoad(() => quietly(() => functionsOf(reader).load(disk))), calls: disk.calls };
};

const record = ({ disk, cut, allowed, ...trial }: Trial, reader: Parts): Recording => {
  const all = (cut ? afterCut(disk, cut.moment, { image: cut.image }) : disk).log();
  const log = all.at(-1)?.event.on === 'load' ? all.slice(0, -1) : all;
  const from = Math.max(
    0,
    log.length - FRAMES_MAX,
    log.findLastIndex(({ event }) => event.on === 'settled'),
  );
  const names = namesIn(log, from);
  const load = cut ? loadOn(reader, cut.image) : trial.load;
  return {
    frames: log.slice(from).map((entry) => frameOf(entry, names, reader)),
    isPart: from > 0,
    load: load && { found: resultOf(load.found, names), calls: load.calls },
    allowed: [...new Set(allowed)]
      .map((text) => resultOf(text === undefined ? {} : { text }, names))
      .sort(),
  };
};

const isDetailed = (input: unknown): boolean => 'isDetailed' in (input as object);

/** Wraps a check so that its observation of an input with `isDetailed` is a `Recorded`. */
export const withRecording = (own: Check): Check => ({
  ...own,
  observe(parts, input, others, start = () => parts) {
    const observe = (): unknown => own.observe(parts, input, others, start);
    if (!isDetailed(input)) return observe();
    const [seen, trial] = watchTrials(observe);
    return { seen, recording: trial && record(trial, readerOf(parts, start)) } satisfies Recorded;
  },
  judge: (input, seen) => own.judge(input, isDetailed(input) ? (seen as Recorded).seen : seen),
});
