/**
 * The entry point of `murmuration-kit`, the command of the npm package. It offers the commands of a clone, such as
 * `lab` for `npm run lab`, and also `new`, which makes a course folder for a learner.
 */
import { setSourceMapsSupport } from 'node:module';
import { Fault } from '#contracts/faults.ts';
import { EXIT, reportFailure } from '#reference/terminal/exit.ts';
import { explained, fitted } from '#reference/terminal/fitted.ts';
import { nearest, readFlags } from '#reference/terminal/words.ts';
import { endWithNpm, enterWorkingFolder } from '#start/npm-script.mjs';
import { KIT, VERSION } from '../context/manifest.ts';
import { print } from '../naming.ts';
import { COMMANDS } from './folder.ts';
import { newCourse } from './new.ts';

const ALL = { new: 'a folder for your course: new my-course', ...COMMANDS };
const WIDTH = Math.max(...Object.keys(ALL).map(({ length }) => length));

const help = (): string =>
  [
    ...fitted([
      `${KIT} ${VERSION}: a course in which you rebuild a replicated ledger, and the ledger itself.`,
      '',
      `npx ${KIT} COMMAND [OPTIONS]`,
    ]),
    '',
    ...Object.entries(ALL).flatMap(([name, summary]) => explained(name, summary, WIDTH)),
    '',
    ...fitted([`npx ${KIT} COMMAND help: explains one command.`]),
  ].join('\n');

/** Handles `new`, the help, the version and unknown commands. */
const perform = (name: string, typed: readonly string[]): number => {
  const { words, asksFor, refusal } = readFlags(name === 'new' ? typed : [], {});
  if (asksFor === 'version' || /^(?:-v|(?:--)?version)$/i.test(name)) {
    print(VERSION);
    return EXIT.ok;
  }
  const isHelp = /^(?:-h|-\?|(?:--)?help)$/i;
  if (asksFor === 'help' || isHelp.test(name) || isHelp.test(words[0] ?? '')) {
    print(help());
    return EXIT.ok;
  }
  if (refusal !== undefined) throw new Fault('usage', refusal);
  if (name === 'new') return newCourse(words);
  const meant = nearest(name.replace(/^-+/, ''), [...Object.keys(ALL), 'version', 'help']);
  const hint = meant ? `did you mean "${meant}"?` : `try ${Object.keys(ALL).join(', ')}`;
  throw new Fault('usage', `no command "${name}"; ${hint}`);
};

const [first = 'help', ...rest] = process.argv.slice(process.argv[2] === '--' ? 3 : 2);
/** `help lab` is `lab help`. */
const isAbout = first === 'help' && Object.hasOwn(COMMANDS, rest[0] ?? '');
const [name, ...typed] = isAbout ? [rest[0]!, first] : [first, ...rest];

endWithNpm(name);
enterWorkingFolder();
setSourceMapsSupport(true, { nodeModules: true });
// Each program reads its own words.
process.argv.splice(2, Infinity, ...(['grade', 'lab'].includes(name) ? typed : [name, ...typed]));
if (name === 'lab') {
  await import('#labs/cli.ts');
} else if (name === 'grade') {
  await import('../class/cli.ts');
} else if (Object.hasOwn(COMMANDS, name)) {
  await import('#reference/main.ts');
} else {
  try {
    process.exitCode = perform(name, typed);
  } catch (error) {
    process.exitCode = reportFailure(error, false);
  }
}
