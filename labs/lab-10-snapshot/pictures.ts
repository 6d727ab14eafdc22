/** Draws the pictures of lab 10 (snapshot): the disk calls as a timeline, with a lane for each file. */
import type { Finding } from '#checkpoint';
import type { Picture, Pictures } from '#labs/pictures.ts';
import type { Chip, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import type { FileState, Frame, Recorded, Recording } from './checks/recording.ts';

const FILES_MAX = 5;
const LISTED_MAX = 4;

/** These findings are about how `save` ends. All others are about what `load` gives. */
const OF_SAVE: readonly string[] = ['saves-later', 'returns-after-a-refusal', 'next-save-throws'];

const listText = (items: readonly string[], separator: string): string =>
  (items.length > LISTED_MAX ? [...items.slice(0, LISTED_MAX - 1), 'others'] : items).join(
    separator,
  );

const chipOf = (file?: FileState): Chip | null => {
  if (!file) return null;
  const { content, isDamaged, isContentDurable, isNameDurable } = file;
  if (isContentDurable && isNameDurable) return { text: content, tone: isDamaged ? 'off' : 'good' };
  const cached = isContentDurable ? 'name' : isNameDurable ? 'content' : 'content and name';
  return { text: `${content}, ${cached} cached`, tone: 'pending' };
};

/** The names of all files. Those that have changed last come last. */
const filesIn = (frames: readonly Frame[]): readonly string[] => {
  const versions = new Map(
    frames.flatMap(({ files }) => files.map((file) => [JSON.stringify(file), file.name])),
  );
  return [...new Set([...versions.values()].reverse())].reverse();
};

const loadText = ({ found, calls }: NonNullable<Recording['load']>): string => {
  if (!calls) return `load gives ${found}`;
  const reads = calls
    .filter((call) => call.startsWith('read '))
    .map((call) => call.slice('read '.length));
  return `load reads ${listText([...new Set(reads)], ' and ') || 'no file'}, and gives ${found}`;
};

const rowsOf = (
  { frames, load, allowed }: Recording,
  names: readonly string[],
  finding?: Finding,
): readonly TimelineRow[] => {
  const chipsOf = (frame?: Frame) =>
    names.map((name) => chipOf(frame?.files.find((file) => file.name === name)));
  const isOfSave = finding && OF_SAVE.includes(finding.diagnosis);
  const end = frames.findLast(({ on }) => on === 'end');
  const rows = frames.map((frame): TimelineRow => ({
    text: frame.text,
    states: [...chipsOf(frame), { text: listText(frame.recoveries, ' or ') }],
    isBreak: ['power cut', 'SIGKILL', 'restart'].includes(frame.on),
    wrong:
      isOfSave && frame === end
        ? `${load ? '' : `${finding.saw}; `}expected: ${finding.expected}`
        : undefined,
  }));
  if (!load) return rows;
  const wrong = finding && !isOfSave ? `expected: ${allowed.join(' or ')}` : undefined;
  const files = chipsOf(frames.at(-1)).map((chip) => chip ?? { text: 'no file' });
  return [...rows, { text: loadText(load), states: [...files, null], wrong }];
};

const drawDisk = ({ recording }: Recorded, finding?: Finding): Timeline => {
  const all = filesIn(recording?.frames ?? []);
  const names = all.slice(-FILES_MAX).sort();
  return {
    kind: 'timeline',
    title: 'The disk',
    caption: [
      'S1, S2 and so on are the saved states. What is only cached may survive a power cut, or not.',
      'The last lane shows what load can give if the power is cut at that moment.',
      ...(finding ? [] : ['Of the runs that the check tries for this input, this is the last.']),
      ...(recording?.isPart ? ['Earlier calls are left out.'] : []),
      ...(all.length > names.length
        ? [`Only ${names.length} of ${all.length} files are drawn.`]
        : []),
    ].join(' '),
    legend: {
      good: 'content and name are durable',
      pending: 'in the page cache, not durable',
      off: 'damaged on the disk',
    },
    lanes: [...names.map((name) => `file ${name.slice(0, 30)}`), 'load after a power cut'],
    rows: recording
      ? rowsOf(recording, names, finding)
      : [{ text: 'the check cuts no power for this input', states: [null] }],
  };
};

const saves: Picture<object, Recorded> = {
  detailed: (input) => ({ ...input, isDetailed: true }),
  draw: (_, recorded, finding) => [drawDisk(recorded, finding)],
  // In each check, this input has an old state and at most one fault before the last save.
  example: (inputs) => inputs[1]!,
};

export const pictures: Pictures = {
  checks: { '10.3': saves, '10.4': saves, '10.5': saves, '10.6': saves },
  showcase: '10.3',
};
