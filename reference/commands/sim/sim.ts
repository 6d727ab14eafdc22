/** `npm run sim`: chooses what to simulate or check, and loads only the code for that. */
import { commandsHere } from '../../terminal/commands-here.ts';
import { EXIT } from '../../terminal/exit.ts';
import { SUBCOMMANDS } from './words.ts';

/** Runs the command; gives its exit code. */
export const sim = async (typed: readonly string[]): Promise<number> => {
  // After `seed` or `to`, the name of a subcommand is a value.
  const at = typed.findIndex(
    (word, index) => SUBCOMMANDS.includes(word) && !['seed', 'to'].includes(typed[index - 1] ?? ''),
  );
  const others = typed.toSpliced(at, 1);
  if (typed[at] === 'ledgers') return (await import('./ledgers/command.ts')).ledgers(others);
  if (typed[at] === 'history') return (await import('./history/command.ts')).history(others);
  if (typed[0] === 'help') {
    console.log(commandsHere((await import('./help.ts')).help()));
    return EXIT.ok;
  }
  return (await import('./cluster.ts')).simulateCluster(typed);
};
