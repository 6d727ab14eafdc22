/** Reads the words after `npm run lab` into a request, by the tables of `grammar.ts`, or refuses them with a reason. */
import { Fault } from '#contracts/faults.ts';
import { wantsJson } from '#reference/terminal/envelope.ts';
import { quoted } from '#reference/terminal/text.ts';
import {
  listed,
  nearest,
  readWords,
  withoutIdle,
  withoutValueMark,
  wordsBesides,
  type ParsedArgs,
} from '#reference/terminal/words.ts';
import {
  allLabs,
  findLab,
  LABS,
  ownNumberOf,
  PHASES,
  type Lab,
  type Phase,
} from '#labs/catalog.ts';
import { labOf } from '../context/lab-name.ts';
import { ACTIONS, FORMS, optionSpec, type LabAction, type PictureForm } from './grammar.ts';

export interface LabRequest {
  readonly action: Exclude<LabAction, 'case'>;
  readonly lab: Lab | undefined;
  /** The reason why this lab was chosen, if none was typed. */
  readonly whyLab?: string;
  /** The one check that is meant. */
  readonly check: string | undefined;
  /** The node whose events are wanted. */
  readonly who: string | undefined;
  readonly of: string | undefined;
  /** The student whose questions are asked. */
  readonly as: string | undefined;
  /** The name that this learner has in a class. */
  readonly name: string | undefined;
  readonly seed: string | undefined;
  readonly token: string | undefined;
  /** How a run is drawn, if that is wanted. */
  readonly form: PictureForm | undefined;
  /** Where the page is written. */
  readonly to: string | undefined;
  /** Whether `play` was typed. With `replay`, the learner continues the token's run by hand. */
  readonly isPlayed: boolean;
  /** The tests run again at every save. */
  readonly isWatched: boolean;
  /** The nodes of the capstone run on after its report. */
  readonly isStaying: boolean;
  /** The phase whose gate is wanted. */
  readonly phase: Phase | undefined;
  readonly json: boolean;
  /** Whether the long verdict is wanted, or with `hint`, the general hints of a check. */
  readonly all: boolean;
  readonly withMine: boolean;
  /** The layers that the capstone is about, if they were named. */
  readonly only: readonly Lab[] | undefined;
  /** The layers that the capstone leaves to the reference. */
  readonly without: readonly Lab[];
  /** What follows `graft`, which reads its own words. */
  readonly words: readonly string[];
}

/** Labs for a command that needs one and names none. */
export interface LabDefaults {
  /** The lab on the screen of `watch`, if the command was typed there. */
  readonly watched?: Lab | undefined;
  /** The lab that the learner worked on last. */
  last(): Lab | undefined;
  /** The lab with which the learner's course begins. */
  first(): Lab;
}

const NEW_LEARNER: LabDefaults = { last: () => undefined, first: () => LABS[0]! };

type Values = ParsedArgs['values'];

/** The actions that are words of the command, in the order of the help. */
const TYPED_ACTIONS = Object.keys(optionSpec).filter((word): word is LabAction =>
  Object.hasOwn(ACTIONS, word),
);

const usage = (message: string): Fault => new Fault('usage', message);

const labNamed = (name: string): Lab => {
  const lab = labOf(name);
  if (lab) return lab;
  const meant = nearest(name, [...Object.keys(optionSpec), ...allLabs().map((lab) => lab.name)]);
  const known = allLabs()
    .map(({ number }) => number)
    .join(', ');
  throw usage(
    meant !== undefined && !/^\d+$/.test(name)
      ? `unknown lab or option "${name}"; did you mean "${meant}"?`
      : `this kit has no lab "${name}"; it has ${known}`,
  );
};

/** Labs by their layers or numbers: `gossip,05`. */
const labsNamed = (word: string, names: string): readonly Lab[] =>
  listed(names).map((name) => {
    const lab = labOf(name);
    if (lab && LABS.includes(lab)) return lab;
    throw usage(`${word}: "${name}" is not one of ${LABS.map(({ layer }) => layer).join(', ')}`);
  });

const phaseNamed = (name: string): Phase => {
  const withGate = PHASES.filter(({ gate }) => gate !== undefined);
  const phase = withGate.find(({ number }) => String(number) === name.replace(/^0/, ''));
  if (phase) return phase;
  const known = withGate.map(({ number, name }) => `${number} (${name})`).join(', ');
  throw usage(`this kit has no gate "${name}"; it has ${known}`);
};

/** Splits off the words after `graft`, which reads them itself, except for `of PATH` and `with mine`. */
const splitGraft = (typed: readonly string[]): readonly [readonly string[], readonly string[]] => {
  const at = typed.indexOf('graft');
  if (at === -1) return [typed, []];
  const rest = typed.slice(at + 1);
  const own = ['of', 'with'].flatMap((word) => {
    const place = rest.indexOf(word);
    return place === -1 ? [] : rest.splice(place, 2);
  });
  return [[...typed.slice(0, at + 1), ...own], rest];
};

/**
 * Joins a name such as `Anna Kovacs` that was typed without quotes. The name ends at the next word of the command, or
 * at the number of a lab or check.
 */
const joinNames = (typed: readonly string[]): readonly string[] => {
  const at = typed.findIndex((word) => word === 'as' || word === 'name') + 1;
  if (at === 0) return typed;
  // These words are newer than `as` and `name`, so a script may have them as a part of a name.
  const isOther = (word: string): boolean =>
    (!['read', 'test', 'all', 'stay'].includes(word) && Object.hasOwn(optionSpec, word)) ||
    /^\d{1,2}(?:\.\d+)?$/.test(word);
  const end = typed.findIndex((word, place) => place > at && isOther(word));
  const name = typed.slice(at, end === -1 ? undefined : end);
  return name.length < 2 ? typed : typed.toSpliced(at, name.length, name.join(' '));
};

const isCheck = (word: string): boolean => /^\d{1,2}\.\d+$/.test(word);

/** `7.4` is `07.4`, as `7` is `07`. */
const checkId = (word: string): string => (word.indexOf('.') === 1 ? `0${word}` : word);

/** How many operands are read: a lab, a check if one is typed, or as many as a typed action allows. */
const operandsMaxOf = (typed: readonly string[]): number => {
  const actions = TYPED_ACTIONS.filter((action) => typed.includes(action));
  const allowed = actions.map((action) => ACTIONS[action].operandsMax ?? 0);
  return Math.max(typed.some(isCheck) ? 2 : 1, ...allowed);
};

const actionOf = ({ values, rest }: ParsedArgs): LabAction => {
  const typed = TYPED_ACTIONS.filter((word) => values.has(word));
  if (typed.includes('help')) return 'help';
  if (typed.join() === 'replay,play') return 'replay';
  if (typed.join() === 'watch,test') return 'test';
  if (typed.length > 1)
    throw usage(`"${typed[0]}" and "${typed[1]}" are two commands: type only one of them`);
  const isMap =
    rest.length === 0 && [...values.keys()].every((word) => ['json', 'envelope'].includes(word));
  return typed[0] ?? (isMap ? 'map' : 'grade');
};

/** What to type in place of a word that the capstone does not have. */
const capstoneHelp = (word: string, values: Values): string => {
  const list = values.get('with') ?? values.get('without');
  if (list?.endsWith(',')) return `write the layers without spaces: ${list}${word}`;
  const meant = nearest(word, ACTIONS.capstone.words);
  if (meant !== undefined) return `unknown option "${word}"; did you mean "${meant}"?`;
  const layer = findLab(word)?.layer ?? word;
  return `the capstone is about several layers: type capstone with ${layer}`;
};

/** The lab that the operands name, or else the lab of the check. */
const labIn = (
  action: LabAction,
  [name, extra]: readonly string[],
  check: string | undefined,
): Lab | undefined => {
  if (name === undefined) return check === undefined ? undefined : labNamed(check.slice(0, 2));
  if (extra !== undefined) {
    if (isCheck(extra)) throw usage(`"${action}" is not about one check: leave out ${extra}`);
    const number = ownNumberOf(findLab(name) ?? LABS[0]!);
    throw usage(`"${extra}" is not a check: a check looks like ${number}.4`);
  }
  const lab = labNamed(name);
  if (check !== undefined && !check.startsWith(`${ownNumberOf(lab)}.`)) {
    throw usage(`check ${check} does not belong to lab ${lab.number}`);
  }
  return lab;
};

/** The check may stand anywhere among the operands. Of the others, the first is the lab and the second the node. */
const readOperands = (
  action: LabAction,
  { values, rest }: ParsedArgs,
): Pick<LabRequest, 'lab' | 'check' | 'who'> => {
  if (action === 'capstone' && rest.length > 0) throw usage(capstoneHelp(rest[0]!, values));
  const { takes } = ACTIONS[action];
  const typedCheck = takes.includes('check?') ? rest.find(isCheck) : undefined;
  if (typedCheck === undefined) {
    return { lab: labIn(action, rest, undefined), check: undefined, who: undefined };
  }
  const check = checkId(typedCheck);
  const names = rest.filter((word) => word !== typedCheck);
  const [who] = takes.includes('node?') ? names.splice(1, 1) : [];
  return { lab: labIn(action, names, check), check, who };
};

/** Words that choose what is run. An action that runs nothing of that kind can do without them. */
const CHOOSING = ['of', 'as', 'with', 'without', 'seed'];

/** Actions that write the learner's own files or progress, whatever the words say. */
const WRITING: readonly LabAction[] = ['reset', 'undo', 'give-up', 'name'];

/** The words that the action takes. Others get a warning or are refused. */
const wordsFor = (action: LabAction, lab: Lab | undefined, args: ParsedArgs): Values => {
  const { words, whyNoLab } = ACTIONS[action];
  const idle = wordsBesides(args, [
    action,
    ...words,
    ...(words.includes('json') ? ['envelope'] : []),
  ]);
  if (idle.includes('stay')) throw usage('"stay" goes only with the capstone: type capstone stay');
  for (const word of idle) {
    if (WRITING.includes(action) || !CHOOSING.includes(word)) {
      throw usage(`"${word}" does not go with "${action}"`);
    }
  }
  if (lab && whyNoLab !== undefined) throw usage(`${whyNoLab}: leave out the lab`);
  return withoutIdle(args, idle, `with "${action}"`).values;
};

/** The lab of a command that names none. An action that replaces files or opens the solution only proposes it. */
const impliedLab = (
  action: LabAction,
  values: Values,
  typed: readonly string[],
  defaults: LabDefaults,
): Partial<Pick<LabRequest, 'lab' | 'whyLab'>> => {
  const { takes, words } = ACTIONS[action];
  const { watched } = defaults;
  const isOneTested = action === 'test' && words.some((word) => values.has(word));
  const isAboutScreen = watched && (action === 'test' || action === 'read');
  if (!takes.includes('lab') && !isOneTested && !isAboutScreen) return {};
  const last = watched ?? defaults.last();
  if (last && !WRITING.includes(action)) {
    return { lab: last, whyLab: watched ? 'watch shows it' : 'you worked on it last' };
  }
  const lab = last ?? defaults.first();
  if (action === 'watch' && !values.has('of')) return { lab, whyLab: 'the course begins with it' };
  const command = [
    `npm run lab ${lab.number}`,
    ...typed.map((word) => quoted(withoutValueMark(word))),
  ].join(' ');
  const which = watched ? 'this one' : last ? 'your last one' : 'the first one';
  throw usage(
    `"${action === 'grade' ? typed[0] : action}" needs a lab. For ${which}, type: ${command}`,
  );
};

/** Refuses two kinds of output at once, and a file for any output but a page. */
const readForm = (values: Values): PictureForm | undefined => {
  const outputs = [...FORMS, values.has('json') ? 'json' : 'envelope', 'play', 'stay'];
  const [output, other] = outputs.filter((word) => values.has(word));
  if (other !== undefined) throw usage(`use "${output}" or "${other}", not both`);
  if (values.has('to') && output !== 'html') {
    throw usage('"to" names the file of a page: type html to FILE');
  }
  return FORMS.find((form) => form === output);
};

/** The list of layers after `with`, which only the capstone takes. `with mine` is no list. */
const layersAfterWith = (action: LabAction, values: Values): string | undefined => {
  const value = values.get('with');
  if (value === undefined) return undefined;
  if (value !== 'mine' && action !== 'capstone') throw usage(`with: expected mine, got ${value}`);
  if (values.has('without')) throw usage('use "with" or "without", not both');
  return value === 'mine' ? undefined : value;
};

/** Reads what was typed after `npm run lab`. Throws Fault `usage`. */
export const readRequest = (typed: readonly string[], defaults = NEW_LEARNER): LabRequest => {
  const [beforeGraft, words] = splitGraft(typed);
  const own = joinNames(beforeGraft);
  const args = readWords(own, optionSpec, operandsMaxOf(own));
  const action = actionOf(args);
  const operands = readOperands(action, args);
  const values = wordsFor(action, operands.lab, args);
  const form = readForm(values);
  const only = layersAfterWith(action, values);
  const [gate, without] = [values.get('gate'), values.get('without')];
  return {
    action: action === 'case' ? 'questions' : action,
    ...operands,
    ...(!operands.lab && impliedLab(action, values, typed, defaults)),
    of: values.get('of'),
    as: values.get('as'),
    name: values.get('name'),
    seed: values.get('seed'),
    token: values.get('replay'),
    form,
    to: values.get('to'),
    isPlayed: values.has('play'),
    isWatched: values.has('watch'),
    isStaying: values.has('stay'),
    phase: gate === undefined ? undefined : phaseNamed(gate),
    json: wantsJson(args),
    all: values.has('all'),
    withMine: values.get('with') === 'mine',
    only: only === undefined ? undefined : labsNamed('with', only),
    without: without === undefined ? [] : labsNamed('without', without),
    words,
  };
};
