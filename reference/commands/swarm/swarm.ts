/** The entry point of `npm run swarm`: parses the arguments, and runs the form (the kind of run) that they select. */
import { Fault } from '#contracts/faults.ts';
import { ALGORITHMS } from '#reference/swarm/consensus/catalog.ts';
import { EXIT } from '../../terminal/exit.ts';
import { explained, fitted } from '../../terminal/fitted.ts';
import {
  describeWords,
  readWords,
  withoutIdle,
  type ParsedArgs,
  type OptionSpec,
} from '../../terminal/words.ts';
import { auditing, checking } from './audit.ts';
import { advise } from './consensus/advise.ts';
import { algorithm } from './consensus/algorithm.ts';
import { compare } from './consensus/compare.ts';
import type { SwarmForm } from './form.ts';
import { checkNamedFiles } from './outputs.ts';
import { spreading } from './spreading.ts';
import { world } from './world/world.ts';

/** The forms, in the order of the help. If the words of two forms are typed, the later form is selected. */
const FORMS: readonly SwarmForm[] = [
  spreading,
  world,
  algorithm,
  compare,
  advise,
  auditing,
  checking,
];

/** Every word of the command. Each one may also be a value, as in `svg compare`. */
export const optionSpec: OptionSpec = Object.fromEntries(
  FORMS.toReversed().flatMap((form) =>
    Object.entries(form.optionSpec).map(([word, meaning]) => [
      word,
      form === spreading ? meaning : { ...meaning, mayBeValue: true },
    ]),
  ),
);

/** What each exit code of the command means. */
const EXITS: { readonly [code: number]: string } = {
  [EXIT.ok]: 'all correct agents hold the same state, or the canary was caught',
  [EXIT.failed]:
    'correct agents accepted different states or a forged one, a canary was missed, or a proof was refused',
  [EXIT.environment]: 'a file cannot be read or written',
  [EXIT.stalled]: 'no wrong state was accepted, but not all correct agents decided',
  [EXIT.usage]: 'usage error, or an impossible setting',
  [EXIT.interrupted]: 'stopped by Ctrl-C',
};

const helpOf = ({ summary, optionSpec, borrowed, examples }: SwarmForm): string[] => [
  ...fitted([summary]),
  '',
  ...describeWords(optionSpec),
  ...(borrowed.length > 0 ? fitted([`  also: ${borrowed.join(', ')}`]) : []),
  '',
  ...Object.entries(examples).flatMap(([typed, shows]) => explained(typed, shows, 55)),
  '',
];

const help = (): string =>
  [
    ...FORMS.flatMap(helpOf),
    'Exit codes:',
    ...Object.entries(EXITS).flatMap(([code, meaning]) => explained(code, meaning, 3)),
  ].join('\n');

const accepts = ({ optionSpec, borrowed }: SwarmForm, word: string): boolean =>
  Object.hasOwn(optionSpec, word) || borrowed.includes(word);

/**
 * The words that have an effect in a form. Throws Fault `usage` for a word that selects another form, or names a file
 * that would not be written.
 */
const wordsFor = (form: SwarmForm, typed: ParsedArgs): ParsedArgs => {
  let args = typed;
  for (const stray of [...typed.values.keys()].filter((word) => !accepts(form, word))) {
    const needed = FORMS.filter((other) => accepts(other, stray)).map(({ word }) => `"${word}"`);
    const where =
      form.word === undefined ? `without ${needed.join(' or ')}` : `with "${form.word}"`;
    if (optionSpec[stray]!.value === 'FILE' || FORMS.some(({ word }) => word === stray)) {
      throw new Fault('usage', `"${stray}" cannot be used ${where}`);
    }
    args = withoutIdle(args, [stray], where);
  }
  return args;
};

/** `help` counts anywhere, as in `compare help`, except as the name of a file. */
const asksForHelp = (typed: readonly string[]): boolean =>
  typed.some((word, at) => word === 'help' && optionSpec[typed[at - 1] ?? '']?.value !== 'FILE');

/** Runs the command; gives its exit code. */
export const swarm = async (typed: readonly string[]): Promise<number> => {
  if (asksForHelp(typed)) {
    console.log(help());
    return EXIT.ok;
  }
  const args = readWords(typed, optionSpec, 1);
  const [name] = args.rest;
  if (ALGORITHMS.some((each) => each === name)) {
    throw new Fault('usage', `to run ${name}, type "algorithm ${name}"`);
  }
  const form = FORMS.findLast(({ word }) => word === undefined || args.values.has(word))!;
  const used = wordsFor(form, args);
  checkNamedFiles(used);
  return form.run(used);
};
