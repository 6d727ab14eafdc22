/** Turns the next step that a verdict suggests into the command that a learner types in a terminal. */
import type { NextStep } from './next.ts';

/**
 * The command that grades one check. It names the lab too, if the check's id alone would lead to another.
 *
 * @param lab the `number` of its lab
 */
export const checkCommand = (lab: string, check: string): string =>
  `npm run lab ${check.startsWith(`${lab}.`) ? '' : `${lab} `}${check}`;

export interface CommandOptions {
  /** These words say whose code is meant, such as ` of ../x`. */
  readonly ofWords?: string;
  /** `hint` finds the check with this id by itself, so the command leaves the id out. */
  readonly current?: string | undefined;
}

/** Returns the command for a step in the lab with that number. */
export const commandFor = (
  step: NextStep,
  lab: string,
  { ofWords = '', current }: CommandOptions = {},
): string => {
  const start = `npm run lab ${lab}`;
  switch (step.kind) {
    case 'hint':
      return step.check === current ? `${start} hint` : `${start} hint ${step.check}`;
    case 'question':
      return `${start} questions ${step.check}${ofWords}`;
    case 'replay':
      return `npm run lab replay ${step.token}${ofWords}`;
    case 'terminal':
      return `${checkCommand(lab, step.check)}${ofWords}`;
    case 'grade':
      return `${start}${ofWords}`;
    case 'watch':
      return `${start}${ofWords} watch`;
    case 'reference':
      return `${start} of reference`;
    case 'lab':
      return `npm run lab ${step.lab}`;
    case 'map':
      return 'npm run lab';
  }
};
