/**
 * Describes the steps of a schedule in lab 07 (gossip sync), such as `write ann`: as sentences, and as events of a
 * recording.
 */
import type { StepEvent } from '#reference/picture/recording.ts';
import { commonStepText } from '../world/steps.ts';

/** A step as a sentence without its full stop. A text that is not a step stays as it is. */
export const stepText = (step: string): string => {
  const [verb = '', left = '', right = '', count] = step.split(' ');
  switch (verb) {
    case 'write':
      return `${left} writes an entry`;
    case 'stop':
      return `${left} stops`;
    case 'start':
      return `${left} starts again from its store`;
    case 'part':
      return `the connection between ${left} and ${right} ends, and both are told`;
    case 'meet':
      return `a connection between ${left} and ${right} begins, and both are told`;
    case 'pay':
      return `${left} owes ${right} ${count} more`;
    case 'fork':
      return `${left} signs a second entry in place of the last one, and shows it to ${right} alone`;
    default:
      return commonStepText(step);
  }
};

/** Turns a step into an event of a recording. */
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
