/**
 * `npm run lab help`: lists the words of the command. `npm run lab 01 help` leaves out those that lab 01 does not
 * support.
 */
import { describeWords, type OptionSpec } from '#reference/terminal/words.ts';
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { COLUMNS_MAX, field, hanging, nextLine } from '../context/layout.ts';
import { graftPlace, hasGraft } from '../graft/layer-labs.ts';
import { DAILY, optionSpec } from './grammar.ts';

const wordsFor = async (lab: Lab): Promise<OptionSpec> => {
  const { checks, own, versus } = await lab.checkpoint();
  const hasRuns = checks.some(({ recording }) => recording);
  const lacking = new Set([
    ...(hasRuns || lab.pictures ? [] : ['html', 'to']),
    ...(hasRuns ? [] : ['text', 'mermaid']),
    ...(own ? [] : ['play']),
    ...(versus ? [] : ['versus']),
    ...(hasGraft(lab) ? [] : ['graft']),
  ]);
  const words = { ...optionSpec, graft: { summary: `runs your layer in ${graftPlace(lab)}` } };
  return Object.fromEntries(Object.entries(words).filter(([word]) => !lacking.has(word)));
};

/** Prints the help, and gives the exit code. */
export const help = async (lab: Lab | undefined, { say }: CommandContext): Promise<number> => {
  const words = Object.entries(lab ? await wordsFor(lab) : optionSpec);
  const rowsOf = (isDaily: boolean): string[] =>
    describeWords(
      Object.fromEntries(words.filter(([word]) => DAILY.includes(word) === isDaily)),
      COLUMNS_MAX,
    );
  say(
    ...hanging(
      '',
      'npm run lab [LAB] [CHECK] [OPTIONS]: grades one of your labs, or one check, such as 07.4. Alone, it shows the map of the course. A command without a lab uses the lab that you worked on last.',
    ),
    '',
    'Every day:',
    ...rowsOf(true),
    '',
    'More:',
    ...rowsOf(false),
    '',
    ...field(
      'exit',
      '0: every check passed. 1: one failed. 2: another of your labs blocks a check. 3: still a stub. 4: this machine cannot run it. 5: a defect of the kit. 64: usage error.',
    ),
    nextLine(lab ? `npm run lab ${lab.number} watch` : 'npm run lab watch'),
  );
  return 0;
};
