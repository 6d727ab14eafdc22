/** The forms in which the manual lists a subcommand. */
import type { Subcommand } from '#reference/commands/node/subcommand.ts';

/** A subcommand as it is typed: one form for each of its second words, and one without if that is allowed. */
export const formsOf = (name: string, command: Subcommand): (readonly [string, Subcommand])[] => [
  ...(command.verbs === undefined || command.restMin === 0 ? [[name, command] as const] : []),
  ...Object.entries(command.verbs ?? {}).map(([verb, each]) => [`${name} ${verb}`, each] as const),
];
