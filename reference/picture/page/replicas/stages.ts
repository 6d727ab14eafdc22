/**
 * Pure functions that divide a run of a replicated log into stages: the logs of all servers after each step that
 * changes one of them.
 */
import type { Moment, Moments } from '../../moments.ts';
import { isSameLog } from './blocks.ts';

export interface Stage {
  /** The step, or the election that it causes, as a sentence without its full stop. */
  readonly words: string;
  /** The index of the moment that is shown. */
  readonly at: number;
  /** The index of an entry that a server loses at this moment, although some server has committed it. */
  readonly lost?: { readonly node: string; readonly index: number };
}

const hasEntries = ({ nodes }: Moment): boolean => nodes.some(({ replica }) => replica?.log.length);

/**
 * Each stage shows the last change of its step. If the run has a mistake, that moment is the last stage, unless the
 * loss of a committed entry follows. A run without entries has no stages.
 */
export const stagesOf = ({ recording, moments, bad = Infinity }: Moments): readonly Stage[] => {
  const replicas = new Map(Object.entries(recording.replicas ?? {}));
  const committed: string[] = [];
  let words = 'At the beginning';
  const stages: Stage[] = hasEntries(moments[0]!) ? [{ words, at: 0 }] : [];

  const add = (stage: Stage): void => {
    const last = stages.at(-1)?.at ?? 0;
    const isSameStep = moments[last]!.steps === moments[stage.at]!.steps;
    if (isSameStep && last > 0 && last !== bad) stages.pop();
    stages.push(stage);
  };

  for (const [at, moment] of moments.entries()) {
    const { kind, node = '', nodes } = moment;
    if (kind === 'step') words = moment.words.replace(/\.$/, '');
    if (kind === 'end') words = 'In the end';
    const before = replicas.get(node);
    const after = nodes.find(({ name }) => name === node)?.replica;
    if (after) replicas.set(node, after);
    if (after?.role === 'leader' && before?.role !== 'leader')
      words = `${node} wins term ${after.term}`;
    if (!before || !after || isSameLog(before, after)) {
      if (at === bad && at > 0 && stages.length > 0) add({ words, at });
      continue;
    }
    const gone = committed.findIndex(
      (entry, place) => before.log[place] === entry && after.log[place] !== entry,
    );
    const isDamage = gone >= 0 && at >= bad;
    add({ words, at, ...(isDamage && { lost: { node, index: gone + 1 } }) });
    if (isDamage) return stages;
    committed.push(...after.log.slice(committed.length, after.commitIndex));
  }
  return stages.filter(({ at }) => at <= bad);
};
