/**
 * The entry point of `npm run grade`, which marks one learner or a whole class, and makes the kit that a class gets.
 */
import { Fault } from '#contracts/faults.ts';
import { answerFlags } from '#reference/commands/dashes.ts';
import { closeEnvelope, openEnvelope } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { describeWords, nearest, readFlags, readWords } from '#reference/terminal/words.ts';
import type { CommandContext } from '../context/context.ts';
import { hanging } from '../context/layout.ts';
import { openContext } from '../context/open.ts';
import { endOnSignals, signalsHandled } from '../context/signals.ts';
import { errorOutputOf } from '../context/trouble.ts';
import type { Command } from './command.ts';
import { TEACHERS } from './teachers.ts';

/** The commands for teachers. A kit without solutions does not have them. */
const FOR_TEACHERS = ['cohort', 'handout', 'gradescope', 'exam'];

const typed = process.argv.slice(2);
const firstAt = typed.findIndex((word) => word !== '--');
const first = typed[firstAt] ?? '';
const other = Object.hasOwn(TEACHERS, first) ? TEACHERS[first] : undefined;
const named = other ? [first] : [];
const command = other ? await other() : (await import('./student-command.ts')).student;
const flags = readFlags(other ? typed.slice(firstAt + 1) : typed, command.words);
const said = flags.words;
const context = openContext(said.includes('json'));

const help = async (name: string, { usage, summary, words }: Command, { say }: CommandContext) => {
  say(...hanging('', `npm run grade${name} ${usage}: ${summary}.`));
  if (Object.keys(words).length > 0) say('', ...describeWords(words));
  if (name !== '') return EXIT.ok;
  for (const [other, load] of Object.entries(TEACHERS)) {
    const { usage, summary } = await load();
    say('', ...hanging('', `npm run grade ${other} ${usage}: ${summary}.`));
  }
  return EXIT.ok;
};

const perform = async (): Promise<number> => {
  openEnvelope(said, command.words);
  if (await answerFlags('grade', { ...flags, words: [...named, ...said] }, command.words))
    return EXIT.ok;
  if (flags.asksFor === 'help' || said.includes('help'))
    return help(other ? ` ${first}` : '', command, context);
  if (!other && FOR_TEACHERS.includes(first)) {
    throw new Fault('usage', `"${first}" is for teachers: it needs a clone of the whole kit`);
  }
  const meant = !other && nearest(first, Object.keys(TEACHERS));
  if (meant) throw new Fault('usage', `unknown command "${first}"; did you mean "${meant}"?`);
  return command.run(readWords(said, command.words, command.restMax), context);
};

/** A reader that stops early (`| head`) is no error. */
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  process.exit(error.code === 'EPIPE' ? EXIT.ok : EXIT.failed);
});

const main = async (): Promise<number> => {
  endOnSignals();
  try {
    return await perform();
  } catch (error) {
    await signalsHandled();
    const name = ['grade', ...named].join(' ');
    const { out, err, code } = errorOutputOf(error, context.places, said, name);
    for (const line of out) console.log(line);
    for (const line of err) console.error(line);
    return code;
  }
};

const code = closeEnvelope(await main());
// The process exits as soon as its output is flushed. Waiting for background work would cause a noticeable delay.
process.stdout.write('', () => process.exit(code));
