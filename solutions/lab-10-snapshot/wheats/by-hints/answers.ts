/** The answers of a learner who follows each third hint word for word. */
import type { Content, Ends, Explain, Step, Trace } from '#given/lab-10-snapshot';

// new is always possible. old is possible unless "sync folder" follows "rename new state". part and zeros are
// possible unless there is "sync new" or "sync state". So is empty, but not after "write state", which changes the
// old file itself.
const contentsOf = (steps: readonly Step[]): readonly Content[] => {
  const contents: Content[] = ['new'];
  if (!/rename new state.*sync folder/.test(steps.join())) contents.push('old');
  if (steps.includes('sync new') || steps.includes('sync state')) return contents;
  return [
    ...contents,
    'part',
    'zeros',
    ...(steps.includes('write state') ? [] : (['empty'] as const)),
  ];
};

export const trace: Trace = (programs) =>
  Object.fromEntries(
    Object.entries(programs).map(([letter, steps]) => [letter, contentsOf(steps)]),
  );

const endOf = ({ last }: Ends): readonly Step[] => [
  last === 'sync state' ? 'sync folder' : 'sync state',
  last,
];
const fileOf = ({ first }: Ends): string => first.split(' ').at(-1)!;

// damaged: write the file, and rename it to state at once. missing: write new or spare, and rename state to the other
// of these two, in the order that the question asks for; then rename the written file to state. Both programs end
// with "sync state" and "sync folder", in the order that the question asks for.
export const explain: Explain = ({ damaged, missing }) => {
  const other = fileOf(missing) === 'new' ? 'spare' : 'new';
  const rest = missing.first.startsWith('write')
    ? [`rename state ${other}`, `rename ${fileOf(missing)} state`]
    : [`write ${other}`, `rename ${other} state`];
  return {
    damaged: [damaged.first, `rename ${fileOf(damaged)} state`, ...endOf(damaged)],
    missing: [missing.first, ...rest, ...endOf(missing)],
  };
};
