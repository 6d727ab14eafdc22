/** The answers, computed: they must be right for every learner. */
import type { Content, Explain, Step, Trace } from '#given/lab-10-snapshot';

/** What `state` can contain after these steps and a power cut. */
const contentsOf = (steps: readonly Step[]): readonly Content[] => {
  const isRenamed = steps.includes('rename new state');
  const isNamed = steps.indexOf('sync folder') > steps.indexOf('rename new state');
  const isSynced = steps.includes('sync new') || steps.includes('sync state');
  const contents: Content[] = ['new'];
  if (!isRenamed || !isNamed) contents.push('old');
  if (!isSynced) contents.push('part', 'zeros');
  if (!isSynced && isRenamed) contents.push('empty');
  return contents;
};

export const trace: Trace = (programs) =>
  Object.fromEntries(
    Object.entries(programs).map(([letter, steps]) => [letter, contentsOf(steps)]),
  );

/** Both fsyncs come after the new state has got its name. */
const syncs = (last: Step): readonly Step[] =>
  last === 'sync state' ? ['sync folder', 'sync state'] : ['sync state', 'sync folder'];

/** In the second program, no file has the name `state` for a moment. */
export const explain: Explain = ({ damaged, missing }) => {
  const file = damaged.first === 'write new' ? 'new' : 'spare';
  const isNew = ['write new', 'rename state spare'].includes(missing.first);
  const [written, kept] = isNew ? ['new', 'spare'] : ['spare', 'new'];
  const begin = [`write ${written}`, `rename state ${kept}`];
  return {
    damaged: [`write ${file}`, `rename ${file} state`, ...syncs(damaged.last)],
    missing: [
      ...(begin[0] === missing.first ? begin : begin.reverse()),
      `rename ${written} state`,
      ...syncs(missing.last),
    ],
  };
};
