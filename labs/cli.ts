/** The entry point of `npm run lab`, the learner's command line. The commands themselves are in `harness/commands/`. */
import { answerFlags } from '#reference/commands/dashes.ts';
import { closeEnvelope, openEnvelope } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { addPrograms } from './harness/commands/chapter-programs.ts';
import { labFlags } from './harness/commands/flags.ts';
import { optionSpec } from './harness/commands/grammar.ts';
import { labDefaults } from './harness/commands/last-lab.ts';
import { withLabOfFile } from './harness/commands/open-file.ts';
import { readRequest } from './harness/commands/request.ts';
import { openContext } from './harness/context/open.ts';
import { endOnSignals, signalsHandled } from './harness/context/signals.ts';
import { errorOutputOf } from './harness/context/trouble.ts';

const flags = labFlags(process.argv.slice(2));
const typed = flags.words;
openEnvelope(typed, optionSpec);
const isData = ['json', 'text', 'mermaid'].some((word) => typed.includes(word));
const context = openContext(isData);

/** A reader that closes the pipe early (`| head`) is not an error. */
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  process.exit(error.code === 'EPIPE' ? EXIT.ok : EXIT.failed);
});

const main = async (): Promise<number> => {
  try {
    if (await answerFlags('lab', flags, optionSpec)) return EXIT.ok;
    const request = readRequest(withLabOfFile(typed, context.places), labDefaults(context));
    // These commands handle signals themselves, because they must stop their processes in an orderly way.
    const isOrderly =
      request.isPlayed || request.isStaying || ['graft', 'versus'].includes(request.action);
    if (!isOrderly) endOnSignals();
    addPrograms(context.places, context.note);
    const { perform } = await import('./harness/commands/perform.ts');
    return await perform(request, context);
  } catch (error) {
    await signalsHandled();
    const { out, err, code } = errorOutputOf(error, context.places, typed);
    for (const line of out) console.log(line);
    for (const line of err) console.error(line);
    return code;
  }
};

const code = closeEnvelope(await main());
// The process exits as soon as its output is flushed. Waiting for background work would cause a noticeable delay.
process.stdout.write('', () => process.exit(code));
