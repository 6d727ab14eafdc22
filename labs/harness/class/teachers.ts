/** The commands of `npm run grade` for teachers. The kit that students get has an empty list in this place. */
import type { Command } from './command.ts';

export const TEACHERS: { readonly [name: string]: () => Promise<Command> } = {
  cohort: async () => (await import('./cohort/command.ts')).cohort,
  handout: async () => (await import('./handout/command.ts')).handout,
  gradescope: async () => (await import('./handout/gradescope.ts')).gradescope,
  exam: async () => (await import('./exam/command.ts')).exam,
};
