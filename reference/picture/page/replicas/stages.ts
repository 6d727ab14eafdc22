/** The logs of all servers after each step that changes one of them. Pure. */
import type { Moments } from '../../moments.ts';
import { isSameLog } from './blocks.ts';

export interface Stage {
  /** The step, or the election that it causes, as a sentence without its full stop. */
  readonly words: string;
  /** The place of the moment with its last change. */
  readonly at: number;
  /** The first moment that is wrong lies in this step. */
  readonly isBad: boolean;
  /** By server, the index of an entry that it loses here, although some server has committed it. */
  readonly lost: ReadonlyMap<string, number>;
}

/** Empty for a run without logs. If servers begin with entries, that is the first stage. */
export const stagesOf = ({ recording, moments, bad }: Moments): readonly Stage[] => {
  const replicas = new Map(Object.entries(recording.replicas ?? {}));
  const stages = new Map<number, Stage>();
  const committed: string[] = [];
  let words = 'At the beginning';
  if ([...replicas.values()].some(({ log }) => log.length > 0)) {
    stages.set(0, { words, at: 0, isBad: false, lost: new Map() });
  }
  for (const [at, moment] of moments.entries()) {
    const { kind, steps, node = '', nodes } = moment;
    if (kind === 'step') words = moment.words.replace(/\.$/, '');
    const before = replicas.get(node);
    const after = before && nodes.find(({ name }) => name === node)?.replica;
    if (!after || after === before) continue;
    replicas.set(node, after);
    if (after.role === 'leader' && before.role !== 'leader')
      words = `${node} wins term ${after.term}`;
    if (isSameLog(before, after)) continue;
    const lost = new Map(stages.get(steps)?.lost);
    const gone = committed.findIndex(
      (entry, place) => before.log[place] === entry && after.log[place] !== entry,
    );
    // A correct server can lose in a crash what it has neither stored nor acknowledged.
    if (gone >= 0 && bad !== undefined) lost.set(node, gone + 1);
    committed.push(...after.log.slice(committed.length, after.commitIndex));
    const wrong = moments[bad ?? -1];
    stages.set(steps, { words, at, isBad: wrong?.steps === steps && wrong.kind !== 'end', lost });
  }
  return [...stages.values()];
};
