/**
 * Describes the schedule steps that the simulations of gossip and Raft share: time passes, or something happens to a
 * message or a connection.
 */
import type { Timed } from './timeline.ts';

const ordinal = (count: number): string => {
  const ending = { 1: 'st', 2: 'nd', 3: 'rd' }[count % 10];
  return `${count}${ending === undefined || (count > 10 && count < 14) ? 'th' : ending}`;
};

const timeText = (seconds: number): string =>
  seconds >= 120 && seconds % 60 === 0
    ? `${seconds / 60} min pass`
    : `${seconds} s ${seconds === 1 ? 'passes' : 'pass'}`;

/** Such a step as a sentence without its full stop. Any other text stays as it is. */
export const commonStepText = (step: string): string => {
  const [verb = '', left = '', right = '', count] = step.split(' ');
  const nth = count === undefined ? 'next' : ordinal(Number(count));
  const message = `the ${nth} message from ${left} to ${right}`;
  switch (verb) {
    case 'wait':
      return timeText(Number(left));
    case 'hold':
      return 'from now on messages wait for you';
    case 'release':
      return 'all waiting messages arrive';
    case 'pass':
      return `${message} arrives`;
    case 'lose':
      return `${message} is lost`;
    case 'twice':
      return `${message} arrives twice`;
    case 'late':
      return `${message} comes late`;
    case 'cut':
      return `the connection between ${left} and ${right} breaks, and neither is told`;
    case 'mend':
      return `the connection between ${left} and ${right} works again`;
    default:
      return step;
  }
};

/** Returns the time at which a run ended. That can be after its last event, if its last step is a wait. */
export const endOf = ({
  events,
}: {
  readonly events: readonly Timed<{ readonly on: string; readonly step?: string }>[];
}): number => {
  const last = events.findLast((event) => event.on === 'step');
  const seconds = Number(/^wait (?<seconds>\S+)$/.exec(last?.step ?? '')?.groups?.['seconds'] ?? 0);
  return Math.max(events.at(-1)?.atMs ?? 0, (last?.atMs ?? 0) + 1_000 * seconds);
};
