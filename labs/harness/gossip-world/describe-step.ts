/** Describes the steps of a schedule: as sentences, and as events of a recording. */
import type { StepEvent } from '#reference/picture/recording.ts';

const ordinal = (count: number): string => {
  const ending = { 1: 'st', 2: 'nd', 3: 'rd' }[count % 10];
  return `${count}${ending === undefined || (count > 10 && count < 14) ? 'th' : ending}`;
};

const timeText = (seconds: number): string =>
  seconds >= 120 && seconds % 60 === 0
    ? `${seconds / 60} min pass`
    : `${seconds} s ${seconds === 1 ? 'passes' : 'pass'}`;

/** A step as a sentence without its full stop. What is no step stays as it is. */
export const stepText = (step: string): string => {
  const [verb = '', left = '', right = '', count] = step.split(' ');
  const nth = count === undefined ? 'next' : ordinal(Number(count));
  const message = `the ${nth} message from ${left} to ${right}`;
  switch (verb) {
    case 'write':
      return `${left} writes an entry`;
    case 'stop':
      return `${left} stops`;
    case 'start':
      return `${left} starts again from its store`;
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
    case 'part':
      return `the connection between ${left} and ${right} ends, and both are told`;
    case 'meet':
      return `a connection between ${left} and ${right} begins, and both are told`;
    case 'pay':
      return `${left} owes ${right} ${count} more`;
    case 'fork':
      return `${left} signs a second entry in place of the last one, and shows it to ${right} alone`;
    default:
      return step;
  }
};

/** The event of a recording that a step is. */
export const stepEventOf = (step: string): StepEvent => {
  const [verb, left = '', right = ''] = step.split(' ');
  const pair = [[left, right]] as const;
  return {
    on: 'step',
    step,
    words: stepText(step),
    ...((verb === 'cut' || verb === 'part') && { cut: pair }),
    ...((verb === 'mend' || verb === 'meet') && { mended: pair }),
    ...(verb === 'stop' && { stopped: [left] }),
    ...(verb === 'start' && { started: [left] }),
  };
};
