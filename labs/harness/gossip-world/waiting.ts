/** Entries that wait for others: whether one of them still waits when it lacks nothing any more. */
import type { Diagnosed } from './diagnosis.ts';
import type { Past } from './past.ts';
import type { Event, Run } from './run.ts';
import { listText } from './words.ts';

/** Nodes say how many entries wait, and not which: more than lack something are too many. */
export const judgeWaiting = (run: Run, event: Event, past: Past): Diagnosed | undefined => {
  if (event.on !== 'state') return undefined;
  const came = [...past.given.keys()].filter(
    (entry) => run.written[entry]?.bad === false && !past.delivered.has(entry),
  );
  const ready = came.filter((entry) =>
    run.written[entry]!.links.every((link) => past.delivered.has(link)),
  );
  const { node, state } = event;
  if (ready.length === 0 || state.waiting <= came.length - ready.length) return undefined;
  const entry = ready[0]!;
  return {
    diagnosis: 'left-waiting',
    headline: `${node} keeps ${entry} waiting, although it lacks nothing`,
    saw: `${state.waiting} waiting; ${entry} names ${listText(run.written[entry]!.links)}, held by ${node}`,
    expected: `${entry} enters together with the last entry that it was waiting for`,
    because: 'an entry waits as long as something that it names is missing, and no longer',
  };
};
