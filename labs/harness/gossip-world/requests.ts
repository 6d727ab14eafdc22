/** Checks a property of gossip (lab 07): for each requested entry, a node sends the entry or reports it as missing. */
import type { Diagnosed } from './diagnosis.ts';
import type { NodeHistory } from './history.ts';
import { namedIn, sendOf, type Event, type WorldRun } from './run.ts';
import { listText } from './describe-event.ts';

/** What a node sends before its next input; undefined if a part of it cannot be sent. */
const repliesTo = (
  { events }: WorldRun,
  event: Extract<Event, { on: 'hear' }>,
): readonly Extract<Event, { on: 'say' }>[] | undefined => {
  const after = events.slice(events.indexOf(event) + 1);
  const end = after.findIndex(({ on }) => on === 'hear' || on === 'timer' || on === 'step');
  const own = (end < 0 ? after : after.slice(0, end)).filter(
    (each) => 'node' in each && each.node === event.node,
  );
  if (own.some(({ on }) => on === 'malformed' || on === 'unusable')) return undefined;
  return own.filter((each) => each.on === 'say');
};

/** Finds a requested entry that the node lacks and does not report as missing. */
export const judgeRequest = (
  run: WorldRun,
  event: Extract<Event, { on: 'hear' }>,
  history: NodeHistory,
): Diagnosed | undefined => {
  const { node: asker, said } = sendOf(run.events, event);
  const lacked = said.type === 'request' ? said.ids.filter((id) => !history.delivered.has(id)) : [];
  if (lacked.length === 0) return undefined;
  const answers = repliesTo(run, event)?.filter(
    (each) => each.to === asker && each.said.type === 'response',
  );
  const silent = lacked.find((id) => answers?.every((each) => !namedIn(each).includes(id)));
  if (silent === undefined) return undefined;
  const { node } = event;
  return {
    diagnosis: 'answers-without-a-word',
    headline: `${node} was asked for ${silent}, lacks it, and did not report it as missing`,
    saw: answers?.[0]
      ? `a response with ${listText(answers[0].said.entries)} in \`records\` and ${listText(answers[0].said.ids)} in \`missing\``
      : `no response of ${node} to ${asker}`,
    expected: `a response to ${asker} with ${silent} in \`missing\``,
    because: `only then does ${asker} know that it has to get ${silent} from another peer`,
  };
};
