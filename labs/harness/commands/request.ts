/** What `npm run lab ...` was told, in words: the lab, what to do with it, and how. */
import { Fault } from '#contracts/faults.ts';
import { envelope, wantsJson } from '#reference/terminal/envelope.ts';
import { nearest, readWords, type ParsedArgs, type OptionSpec } from '#reference/terminal/words.ts';
import { LABS, PHASES, findLab, type Lab, type Phase } from '#labs/catalog.ts';

/** Every word of the command. */
export const optionSpec: OptionSpec = {
  watch: { summary: 'grades again at every save, the red check first' },
  hint: { summary: 'shows the next of three hints; `hint 07.4`: for that check' },
  case: {
    summary:
      'shows the questions for answers.ts; `case 07.14 ann`: all events of one node in that case',
  },
  diff: {
    summary:
      'compares your files with the stub; after a pass or give-up with the solution, if this kit has it',
  },
  reset: { summary: 'puts the stub back, and keeps a copy of your files for undo' },
  undo: { summary: 'takes back the last reset, or the last undo' },
  'give-up': {
    summary: 'lets diff show the solution, if this kit has it; the map then shows "gave up"',
  },
  debug: { summary: 'grades under the Node.js inspector, without time limits' },
  versus: { summary: 'runs your layer next to the reference, up to the first difference' },
  graft: { summary: 'runs a real node with your layer in it, among reference nodes' },
  gate: {
    value: 'NUMBER',
    summary: 'grades all labs up to the end of a phase, then one node with those layers',
  },
  capstone: {
    summary: 'runs a node made of your layers among reference nodes: simulated, then over QUIC',
  },
  replay: { value: 'TOKEN', summary: 'shows a failing run again, step by step' },
  play: {
    summary:
      'runs your nodes in the browser, where you decide about each message; `replay TOKEN play`: starts with that run',
  },
  html: { summary: 'shows the failing run as a picture in the browser; also with `replay TOKEN`' },
  to: { value: 'FILE', summary: 'with `html`: writes the page to this file' },
  text: { summary: 'prints the failing run as lines of text' },
  mermaid: { summary: 'prints the failing run as a Mermaid diagram' },
  of: { value: 'PATH', summary: 'grades that folder instead, or `solution`, or `reference`' },
  as: { value: 'NAME', summary: 'asks the questions of that student of your class' },
  with: {
    value: 'mine',
    summary: 'also uses your other layers; `capstone with gossip,ledger`: exactly these layers',
  },
  without: { value: 'LAYERS', summary: 'with `capstone`: uses the reference for these layers' },
  seed: {
    value: 'TEXT',
    summary: 'tries other random inputs; the questions for answers.ts stay the same',
  },
  name: { value: 'NAME', summary: 'sets your name in a class; your questions depend on it' },
  json: { summary: 'prints the result as JSON' },
  envelope,
  help: { summary: 'these lines' },
};

/** A run as a picture: a page, lines of text, a mermaid diagram. */
const FORMS = ['html', 'text', 'mermaid'] as const;
export type Form = (typeof FORMS)[number];

/** What there is to do; `grade` and `map` are what is done when no other is named. */
export type Action =
  | 'map'
  | 'grade'
  | 'watch'
  | 'hint'
  | 'case'
  | 'diff'
  | 'reset'
  | 'undo'
  | 'give-up'
  | 'debug'
  | 'versus'
  | 'graft'
  | 'gate'
  | 'capstone'
  | 'replay'
  | 'play'
  | 'name'
  | 'help';

/** The words that go with each action. `envelope` goes wherever `json` does. */
const GO_WITH: { readonly [Name in Action]: readonly string[] } = {
  map: ['json'],
  grade: ['of', 'as', 'with', 'seed', 'json', ...FORMS, 'to'],
  watch: ['of', 'as', 'with', 'seed'],
  hint: [],
  case: ['of', 'as', 'html', 'to'],
  diff: ['of'],
  reset: [],
  undo: [],
  'give-up': [],
  debug: ['of', 'as', 'with', 'seed', 'json'],
  versus: ['of', 'seed'],
  graft: ['of', 'with'],
  gate: ['of', 'as', 'json'],
  capstone: ['of', 'with', 'without', 'seed', 'json'],
  replay: ['of', 'as', 'json', 'play', ...FORMS, 'to'],
  play: ['of'],
  name: [],
  help: [],
};

const ACTIONS = Object.keys(optionSpec).filter((word): word is Action =>
  Object.hasOwn(GO_WITH, word),
);

export interface Request {
  readonly action: Action;
  readonly lab: Lab | undefined;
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
  readonly form: Form | undefined;
  /** Where the page is written. */
  readonly to: string | undefined;
  /** The run of a token is played on. */
  readonly isPlayed: boolean;
  /** The phase whose gate is wanted. */
  readonly phase: Phase | undefined;
  readonly json: boolean;
  readonly withMine: boolean;
  /** The layers that the capstone is about, if they were named. */
  readonly only: readonly Lab[] | undefined;
  /** The layers that the capstone leaves to the reference. */
  readonly without: readonly Lab[];
  /** What follows `graft`, which reads its own words. */
  readonly words: readonly string[];
}

const usage = (message: string): Fault => new Fault('usage', message);

/** By its number, its name, or the layer that it builds. */
export const labOf = (name: string): Lab | undefined =>
  findLab(name) ?? LABS.find(({ layer }) => layer === name);

const labNamed = (name: string): Lab => {
  const lab = labOf(name);
  if (lab) return lab;
  const meant = nearest(name, [...Object.keys(optionSpec), ...LABS.map((lab) => lab.name)]);
  const known = LABS.map(({ number }) => number).join(', ');
  throw usage(
    meant !== undefined && !/^\d+$/.test(name)
      ? `"${name}" means nothing here; did you mean "${meant}"?`
      : `this kit has no lab "${name}"; it has ${known}`,
  );
};

/** `graft` passes on what follows it, but for `of PATH` and `with mine`. */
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

/** People forget the quotes around `Anna Kovacs`: the name goes on to the next word of the command, or to a lab. */
const joinNames = (typed: readonly string[]): readonly string[] => {
  const at = typed.findIndex((word) => word === 'as' || word === 'name') + 1;
  if (at === 0) return typed;
  const isOther = (word: string): boolean =>
    Object.hasOwn(optionSpec, word) || /^\d{1,2}(?:\.\d+)?$/.test(word);
  const end = typed.findIndex((word, place) => place > at && isOther(word));
  const name = typed.slice(at, end === -1 ? undefined : end);
  return name.length < 2 ? typed : typed.toSpliced(at, name.length, name.join(' '));
};

const actionOf = ({ values, rest }: ParsedArgs): Action => {
  const said = ACTIONS.filter((word) => values.has(word));
  if (said.includes('help')) return 'help';
  if (said.join() === 'replay,play') return 'replay';
  if (said.length > 1)
    throw usage(`"${said[0]}" and "${said[1]}" are two commands: type only one of them`);
  return said[0] ?? (rest.length === 0 ? 'map' : 'grade');
};

const phaseNamed = (name: string): Phase => {
  const withGate = PHASES.filter(({ gate }) => gate !== undefined);
  const phase = withGate.find(({ number }) => String(number) === name.replace(/^0/, ''));
  if (phase) return phase;
  const known = withGate.map(({ number, name }) => `${number} (${name})`).join(', ');
  throw usage(`this kit has no gate "${name}"; it has ${known}`);
};

/** Labs by their layers or numbers: `gossip,05`. */
const labsNamed = (word: string, names: string): readonly Lab[] =>
  names.split(',').map((name) => {
    const lab = labOf(name);
    if (lab) return lab;
    throw usage(`${word}: "${name}" is not one of ${LABS.map(({ layer }) => layer).join(', ')}`);
  });

/** What to type in place of a word that the capstone does not have. */
const capstoneHelp = (word: string, values: ParsedArgs['values']): string => {
  const list = values.get('with') ?? values.get('without');
  if (list?.endsWith(',')) return `write the layers without spaces: ${list}${word}`;
  const meant = nearest(word, GO_WITH.capstone);
  if (meant !== undefined) return `"${word}" means nothing here; did you mean "${meant}"?`;
  const layer = findLab(word)?.layer ?? word;
  return `the capstone is about several layers: type capstone with ${layer}`;
};

/** What can be done to one check. */
const OF_ONE_CHECK: readonly Action[] = ['grade', 'watch', 'hint', 'case', 'debug'];

/** `7.4` is `07.4`, as `7` is `07`. */
const CHECK = /^\d{1,2}\.\d+$/;

/** Reads what was typed after `npm run lab`. Throws Fault `usage`. */
export const readRequest = (typed: readonly string[]): Request => {
  const [before, words] = splitGraft(typed);
  const own = joinNames(before);
  const isOfTwo = own.includes('capstone') || own.some((word) => CHECK.test(word));
  const restMax = own.includes('case') ? 3 : isOfTwo ? 2 : 1;
  const args = readWords(own, optionSpec, restMax);
  const { values, rest } = args;
  const action = actionOf(args);
  const typedCheck = OF_ONE_CHECK.includes(action)
    ? rest.find((word) => CHECK.test(word))
    : undefined;
  const check = typedCheck?.padStart(typedCheck.length + 2 - typedCheck.indexOf('.'), '0');
  const names = rest.filter((word) => word !== typedCheck);
  if (action === 'capstone' && names.length > 0) throw usage(capstoneHelp(names[0]!, values));
  const who = action === 'case' && check !== undefined ? names.splice(1, 1)[0] : undefined;
  if (names.length > 1) {
    if (CHECK.test(names[1]!))
      throw usage(`"${action}" is not about one check: leave out ${names[1]}`);
    const number = findLab(names[0]!)?.number ?? LABS[0]!.number;
    throw usage(`"${names[1]}" is not a check: a check looks like ${number}.4`);
  }
  const name = names[0] ?? check?.slice(0, 2);
  const lab = name === undefined ? undefined : labNamed(name);
  if (check !== undefined && lab && !check.startsWith(`${lab.number}.`)) {
    throw usage(`check ${check} does not belong to lab ${lab.number}`);
  }
  const unfit = [...values.keys()].find(
    (word) => word !== action && !GO_WITH[action].includes(word === 'envelope' ? 'json' : word),
  );
  if (unfit !== undefined && action !== 'help') {
    if (action === 'map') throw usage(`"${unfit}" needs a lab: type ${LABS[0]!.number} ${unfit}`);
    throw usage(`"${unfit}" does not go with "${action}"`);
  }
  if (lab && action === 'name') throw usage('your name is the same in all labs: leave out the lab');
  if (lab && action === 'gate') throw usage('a gate is about all labs so far: leave out the lab');
  if (
    lab === undefined &&
    !['map', 'gate', 'capstone', 'replay', 'name', 'help'].includes(action)
  ) {
    throw usage(`"${action}" needs a lab: type ${LABS[0]!.number} ${action}`);
  }
  const json = values.has('json') ? 'json' : 'envelope';
  const [form, ...otherForms] = [...FORMS, json, 'play'].filter((word) => values.has(word));
  if (otherForms.length > 0) throw usage(`use "${form}" or "${otherForms[0]}", not both`);
  if (values.has('to') && form !== 'html')
    throw usage('"to" names the file of a page: type html to FILE');
  const mine = values.get('with');
  const without = values.get('without');
  const isCapstone = action === 'capstone';
  if (!isCapstone && mine !== undefined && mine !== 'mine') {
    throw usage(`with: expected mine, got ${mine}`);
  }
  if (mine !== undefined && without !== undefined) throw usage('use "with" or "without", not both');
  return {
    action,
    lab,
    check,
    who,
    of: values.get('of'),
    as: values.get('as'),
    name: values.get('name'),
    seed: values.get('seed'),
    token: values.get('replay'),
    form: FORMS.find((each) => each === form),
    to: values.get('to'),
    isPlayed: values.has('play'),
    phase: values.has('gate') ? phaseNamed(values.get('gate')!) : undefined,
    json: wantsJson(args),
    withMine: mine === 'mine',
    // `capstone with mine` is what the capstone does anyway.
    only: isCapstone && mine !== undefined && mine !== 'mine' ? labsNamed('with', mine) : undefined,
    without: without === undefined ? [] : labsNamed('without', without),
    words,
  };
};
