/**
 * The buttons and texts of the `play` page for the labs that run in the simulator of `explore` (00 and 16 to 18):
 * requests and crashes for each node.
 */
import { momentsOf } from '#reference/picture/moments.ts';
import type { Event, Recording } from '#reference/picture/recording.ts';
import { capital } from '#reference/picture/sentences.ts';
import { operationText, withNumbers } from '../../protocol-world/operations.ts';
import { lettersOf } from '../letters.ts';
import type { Turn } from '../turns.ts';
import type { Beginning } from '../world.ts';
import type { Controls, Move } from './controls.ts';

/** Returns an explanation if a node is down and a request has waited for some time. That is how a protocol blocks. */
const blockingIn = (recording: Recording): string | undefined => {
  const { events, endMs } = recording;
  const down = momentsOf(recording)
    .moments.at(-1)!
    .nodes.find(({ runs }) => !runs);
  const [waiting] = events.flatMap((event, at) => {
    if (event.on !== 'invoke' || event.atMs === endMs) return [];
    const ends = (later: Event): boolean =>
      later.on === 'return'
        ? later.invokedAt === at
        : later.on === 'step' && later.stopped?.includes(event.node) === true;
    return events.slice(at).some(ends) ? [] : [event];
  });
  if (!down || !waiting) return undefined;
  return `${down.name} is down, and a request has waited at ${waiting.node} for ${(endMs - waiting.atMs) / 1_000} s. That breaks no law: it needs its answer only after the faults have ended. Let more time pass, deliver messages, or restart ${down.name}.`;
};

const guideOf = (recording: Recording): string => {
  if (recording.finding)
    return 'A broken law ends the run. Go back to an earlier step, or change your code.';
  const blocking = blockingIn(recording);
  if (blocking !== undefined) return blocking;
  return lettersOf(recording).length > 0
    ? 'Deliver, lose or double a message. One that you leave alone is late. Or make another request first.'
    : 'Make a request with the buttons of a node, stop a node, or let time pass.';
};

/** Each new request has a number that no earlier one has, so its effect can be told apart. */
const nextNumber = (turn: Turn): number => {
  const words = turn.filter((step) => step.startsWith('ask ')).flatMap((step) => step.split(' '));
  return 1 + Math.max(0, ...words.map(Number).filter(Number.isFinite));
};

export const protocolControls = ({ operations = {}, verbs }: Beginning, turn: Turn): Controls => ({
  guideOf,
  endingOf: () =>
    `The faults end: ${verbs?.includes('restart') === false ? '' : 'stopped nodes restart, and '}all messages arrive for a while.`,
  waits: [{ label: 'Wait 1 s', key: '1', steps: ['wait 1'] }],
  ofNode({ name, runs }) {
    const action = (label: string, step: string, off = false): Move => ({
      label,
      name: `${label}: ${name}`,
      off,
      steps: [step],
    });
    const requests = (operations[name] ?? []).map((example) =>
      operationText(withNumbers(example, () => nextNumber(turn))),
    );
    return [
      ...requests.map((words) => action(capital(words, []), `ask ${name} ${words}`, !runs)),
      runs ? action('Stop', `stop ${name}`) : action('Restart', `restart ${name}`),
    ];
  },
});
