/** The page on commands agrees with the code. */
import { subcommands } from '#reference/commands/node.ts';
import { plumbing } from '#reference/operations/plumbing/commands.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { code, hasTables, table } from './page.ts';

const commands = (): string =>
  table(
    ['subcommand', 'what it does', 'its words'],
    Object.entries(subcommands).map(([name, { usage, summary, words }]) => [
      code(`${name} ${usage}`.trim()),
      summary,
      Object.keys(words).map(code).join(' '),
    ]),
  );

const plumbings = (): string =>
  table(
    ['plumbing', 'JSON in, JSON out'],
    Object.entries(plumbing.commands).map(([name, { summary }]) => [code(name), summary]),
  );

const exits = (): string =>
  table(
    ['exit code', 'meaning'],
    [
      [String(EXIT.ok), 'done, or every law held'],
      [String(EXIT.failed), 'failed or refused; the status says why'],
      [String(EXIT.inconclusive), 'unknown or blocked'],
      [String(EXIT.unfinished), 'still a stub'],
      [String(EXIT.environment), 'the environment cannot run it'],
      [String(EXIT.defect), 'a defect of the kit itself'],
      [String(EXIT.stalled), 'no law was broken, but nodes never agreed'],
      [String(EXIT.usage), 'wrong usage'],
      [String(EXIT.interrupted), 'interrupted: Ctrl-C'],
    ],
  );

hasTables('commands', {
  exits,
  commands,
  plumbing: plumbings,
});
